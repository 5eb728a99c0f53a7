// The report of values that a person knows and that may still be in use, shown as a to-do list.
import {get, isProblem} from './api.js';
import {h, heading, setText, tag} from './dom.js';
import {Slip, field, form, verbatim} from './forms.js';
import {maxListSize} from './request_rows.js';
import {addressOf} from './router.js';
import {holds} from './session.js';
import {ago, exact} from './time.js';
import {counted, visible} from './words.js';
import {workList} from './work_list.js';

export const knownValuesPath = 'secrets?view=known-values';
export const mayReadKnownValues = () => holds('audit.read') && holds('request.read_all');

/**
 * @param {KnownValue} value
 * @returns {import('./work_list.js').Task}
 */
function taskOf(value) {
  const key = value.all_keys ? 'all keys' : visible(value.key);
  const path = holds('secret.list') ? `secrets/${value.secret_id}` : `requests/${value.request_id}`;
  const how = value.known_by === 'link' ? 'requested via link' : value.known_by;
  const link = h('a', {'class': 'row', 'href': addressOf(path), 'data-key': value.id},
    h('span', {class: 'what'}, h('strong', {}, visible(value.secret)), ' ', h('code', {}, key)),
    h('span', {class: 'tags'}, tag([value.state, value.note].filter(Boolean).join(': '), value.state === 'current' ? 'accent' : 'neutral'),
      value.open_change_id && tag('change pending', 'neutral')),
    h('span', {class: 'who'}, value.user),
    h('span', {class: 'when', title: exact(value.known_at)}, `${how} ${ago(value.known_at)}`));
  return {id: value.id, name: `${key} in ${visible(value.secret)}`, secretId: value.secret_id, key: value.all_keys ? undefined : value.key,
    changeWaits: Boolean(value.open_change_id), link};
}

/** @returns {Page} */
export function knownValuesPage() {
  const title = 'Known values';
  if (!mayReadKnownValues()) {
    return {title, content: [heading(title),
      h('p', {class: 'empty'}, 'This report requires a role that lets you read the audit trail and view all requests.')]};
  }
  const email = h('input', {...verbatim, name: 'email', inputmode: 'email', value: new URLSearchParams(location.search).get('email') ?? ''});
  const summary = h('p', {class: 'note neutral', role: 'status'});
  const gaps = h('p', {class: 'hint'});
  const actions = h('div', {class: 'buttons'});
  const work = workList(actions);

  async function load() {
    const address = email.value.trim();
    history.replaceState(null, '', addressOf(`${knownValuesPath}&${new URLSearchParams({email: address})}`));
    // Clear the old rows first, so that one person's rows never appear under another's email address.
    work.clear();
    work.show([]);
    for (const line of [summary, gaps]) setText(line, '');
    let hasMore = false;
    /** @type {{items: KnownValue[], summary: {text: string}, archive_note?: string}} */
    const report = await get('reports/known-values', {limit: String(maxListSize), ...address && {email: address}}, (headers) => hasMore = headers.has('Link'))
      .catch((error) => Promise.reject(isProblem(error, 'not_found') ? new Slip(email, error.message) : error));
    const inUse = report.items.filter(({state}) => state !== 'replaced');
    const replaced = report.items.length - inUse.length;
    setText(summary,
      [report.summary.text, report.archive_note, hasMore && 'This list is incomplete. Run “sbctl report known-values” to see all rows.']
      .filter(Boolean).join(' '));
    setText(gaps,
      `${replaced > 0 ? `${counted(replaced, 'replaced value')} not shown. ` : ''}Replacing a value does not revoke the old one. `
      + 'This report does not include reads made directly in a store, and does not link identical values.');
    work.show(inUse.map(taskOf));
  }

  const choice = form({submit: 'Show report', action: load,
    fields: [field('Email address', email, 'Optional. Leave empty for all disabled accounts.')]});
  choice.classList.add('report');
  // This page has no live updates, because running the report is recorded as an audit event.
  return {title, content: [heading(title), choice, summary, work.element, gaps], actions, opened: () => choice.requestSubmit()};
}
