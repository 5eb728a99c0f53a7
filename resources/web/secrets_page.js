// The secrets that the user may list: the ones that need attention, and all of them by project and environment.
import {get} from './api.js';
import {button, h, heading, setText, tag, update} from './dom.js';
import {choices, field, verbatim} from './forms.js';
import {knownValuesPath, mayReadKnownValues} from './known_values_page.js';
import {maxListSize} from './request_rows.js';
import {addressOf, reloadPage} from './router.js';
import {comparisonPath, environmentText, secretTags} from './secret_text.js';
import {holds} from './session.js';
import {ago, atLeastAgo} from './time.js';
import {counted, storeText, visible} from './words.js';
import {workList} from './work_list.js';

const step = 100;
/** How far ahead the “Due” filter looks. The server's tags and messages start mentioning a secret at the same point. */
const dueSoonSeconds = 30 * 86400;

/** @param {KnownSecret} secret */
const productionTag = (secret) => secret.environment_type === 'prod' && tag('Production', 'production');

/**
 * @param {KnownSecret} secret
 * @param {boolean} withEnvironment
 */
function rowLink(secret, withEnvironment) {
  const keys = secret.matching_keys?.map(visible).join(', ');
  return h('a', {'class': 'row', 'href': addressOf(`secrets/${secret.id}`), 'data-key': secret.id},
    h('span', {class: 'what'}, h('strong', {}, visible(secret.secret_name)), keys && h('span', {class: 'keys'}, 'Keys: ', h('code', {}, keys))),
    h('span', {class: 'tags'}, ...secretTags(secret)),
    withEnvironment && h('span', {class: 'who'}, environmentText(secret), ' ', productionTag(secret)),
    secret.changed_at && h('span', {class: 'when'}, `changed ${(secret.may_be_older ? atLeastAgo : ago)(secret.changed_at)}`));
}

/**
 * @param {KnownSecret[]} secrets Sorted by project and environment.
 * @param {HTMLElement[]} rows One for each secret.
 */
function groups(secrets, rows) {
  const keyOf = (/** @type {KnownSecret} */ secret) => `${secret.project_id} ${secret.environment}`;
  const keys = [...new Set(secrets.map(keyOf))];
  return keys.map((key) => {
    const members = secrets.filter((secret) => keyOf(secret) === key);
    const title = environmentText(members[0]) || keys.length > 1 && 'No project';
    return h('section', {}, title && h('h2', {}, title, ' ', productionTag(members[0])),
      h('ul', {class: 'rows secrets'}, ...rows.filter((_, at) => keyOf(secrets[at]) === key)));
  });
}

/**
 * @param {KnownSecret} secret
 * @param {boolean} withEnvironment
 * @returns {import('./work_list.js').Task}
 */
const taskOf = (secret, withEnvironment) => ({id: secret.id, name: visible(secret.secret_name), secretId: secret.id,
  changeWaits: Boolean(secret.change_waits), link: rowLink(secret, withEnvironment)});

/**
 * True if the user should start on the secrets page, as developers and auditors do. Users who were asked for a value stay on the start page, because
 * the email about it links there.
 */
export async function startsAtSecrets() {
  if (!holds('secret.request') && !holds('request.read_all') || !holds('secret.list') || holds('secret.approve')) return false;
  const [secrets, wanted] = await Promise.all([get('secrets', {limit: '1'}), get('wanted-values')]);
  return secrets.total > 0 && wanted.length === 0;
}

/** @returns {Promise<HTMLElement[]>} A warning for each store whose secrets may be missing from the list. */
async function storeWarnings() {
  /** @type {{provider_type: string, name: string, health?: string, health_text?: string}[]} */
  const stores = holds('agent.list') ? await get('stores', {limit: '1000'}) : [];
  return stores.filter(({health}) => health === 'failing' || health === 'unchecked').map((store) =>
    h('p', {class: 'remark warning'},
      `Secrets from store “${visible(store.name || storeText(store))}” may be missing. ${store.health_text}`));
}

/** @returns {Page} */
export function secretsPage() {
  const title = 'Secrets';
  const top = h('div', {class: 'title wide'}, heading(title), holds('secret.list') && h('a', {href: addressOf(comparisonPath({}))}, 'Compare'),
    mayReadKnownValues() && h('a', {href: addressOf(knownValuesPath)}, 'Known values'));
  if (!holds('secret.list')) {
    return {title,
      content: [top, h('p', {class: 'empty'}, 'You do not have permission to list secrets. Ask an administrator for a role.')]};
  }
  const first = new URLSearchParams(location.search);
  const search = h('input', {...verbatim, 'type': 'search', 'name': 'search', 'maxlength': 200, 'value': first.get('search') ?? '', 'aria-keyshortcuts': '/'});
  const filter = choices('Show', {all: 'All', due: 'Due', outside: 'Changed outside'}, first.get('show'));
  const controls = h('div', {class: 'search', role: 'search'}, field('Search by name or key', search), filter.element);
  const count = h('p', {class: 'hint', role: 'status'});
  const alarmsText = h('p', {role: 'status'});
  const showAlarm = (/** @type {string} */ label, /** @type {string} */ value) => button(label, () => {
    search.value = '';
    filter.choose(value);
  }, {class: 'quiet', hidden: true});
  const [showDue, showOutside] = [showAlarm('Show overdue', 'due'), showAlarm('Show outside changes', 'outside')];
  const alarms = h('div', {class: 'note warning alarms unseen'}, alarmsText, showDue, showOutside);
  const gaps = h('div', {class: 'remarks'});
  const actions = h('div', {class: 'buttons'});
  const work = workList(actions);
  const below = h('div', {class: 'below'});
  let limit = step;
  let lastLoad = 0;

  controls.addEventListener('input', () => {
    limit = step;
    // Keep the search in the URL, so that going back from a secret restores it.
    history.replaceState(null, '', `?${new URLSearchParams({search: search.value, show: filter.read()})}`);
    reloadPage();
  });

  function showMore() {
    limit = Math.min(limit + step, maxListSize);
    reloadPage();
  }

  async function refresh() {
    const load = ++lastLoad;
    const words = search.value.trim();
    const isDue = filter.read() === 'due';
    const query = {limit: String(limit), sort: isDue ? 'due' : 'project', ...words && {search: words, with_keys: 'true'},
      ...isDue && {due_before: new Date(Date.now() + dueSoonSeconds * 1000).toISOString()},
      ...filter.read() === 'outside' && {changed_outside: 'true'}};
    /** @type {[{items: KnownSecret[], total: number, note?: string},
        {text: string, overdue: number, changed_outside: number, watch_note: string}, HTMLElement[]]} */
    const [{items, total, note}, summary, warnings] = await Promise.all([get('secrets', query), get('secrets-summary'), storeWarnings()]);
    if (load !== lastLoad) return;
    const none = words || filter.read() !== 'all' ? 'No matching secrets.'
      : 'Agents have not found any secrets you can view. You can still create a request by entering a path.';
    setText(alarmsText, summary.text);
    alarms.classList.toggle('unseen', !summary.text);
    showDue.hidden = summary.overdue === 0;
    showOutside.hidden = summary.changed_outside === 0;
    setText(count, (total > items.length ? `${items.length} of ` : '') + counted(total, 'secret') + (note ? `. ${note}` : ''));
    update(gaps, ...warnings, filter.read() === 'outside' && h('p', {class: 'note'}, summary.watch_note));
    work.show(items.map((secret) => taskOf(secret, isDue)), isDue ? undefined : (rows) => groups(items, rows));
    update(below, total === 0 && h('p', {class: 'empty'}, none),
      total > items.length &&
        (limit < maxListSize ? button('Show more secrets', showMore) : h('p', {class: 'empty'}, 'Use search to find more secrets.')));
  }

  return {
    title,
    content: [top, alarms, controls, count, gaps, h('div', {}, work.element, below)],
    actions,
    // Don't focus the search on a phone, where the keyboard would cover the list.
    opened: () => matchMedia('(pointer: coarse)').matches || search.focus(),
    refresh,
  };
}
