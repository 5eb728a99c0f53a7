// The page for one secret: its keys, who must approve, its open requests, its history and its location. The only values it shows are plain ones.
import {get, isProblem, poster} from './api.js';
import {requestDelete} from './delete_dialog.js';
import {button, fill, h, heading, setText, tag, update} from './dom.js';
import {faultLine, runner} from './forms.js';
import {plainValue} from './key_changes.js';
import {lockedSecretText, lockedTag} from './locked.js';
import {maxListSize, row, section, withSummary} from './request_rows.js';
import {fact} from './request_facts.js';
import {withLocalTimes} from './request_text.js';
import {addressOf, reloadPage, reloadSoon} from './router.js';
import {rotate, setDue, switchWatch} from './secret_dialogs.js';
import {secretHistory} from './secret_history.js';
import {comparisonPath, environmentText, secretTags} from './secret_text.js';
import {holds, me} from './session.js';
import {ago, exact} from './time.js';
import {setTitle} from './title.js';
import {undoDeletion} from './undo.js';
import {counted, databaseUserType, storeText, visible} from './words.js';

/** The number of keys shown initially. More would push the history out of view. */
const fewKeys = 8;

/**
 * Returns the secret's details, or undefined if it doesn't exist or the user can't see it.
 * @param {string} id The ID from the URL.
 * @param {boolean} [asksAgent] Whether to ask an agent for the key names, which the server records in the audit trail.
 * @returns {Promise<SecretDetails | undefined>}
 */
export async function findSecret(id, asksAgent = false) {
  if (!/^[0-9a-f-]{36}$/i.test(id) || !holds('secret.list')) return undefined;
  return (asksAgent ? poster()(`secrets/${id}/refresh`) : get(`secrets/${id}/details`))
    .catch((error) => isProblem(error, 'not_found', 'invalid_id') ? undefined : Promise.reject(error));
}

/**
 * @param {SecretDetails} secret
 * @param {() => unknown} acknowledge
 */
function remarks({state, changed_outside_at: outside, is_locked: isLocked, may_edit: mayEdit}, acknowledge) {
  return [isLocked && h('p', {class: 'remark accent'}, lockedSecretText),
    state === 'missing' && h('p', {class: 'remark warning'}, 'An agent looked for this secret but did not find it.'),
    state === 'unknown' && h('p', {class: 'remark accent'}, 'This secret has only been mentioned in a request. No agent has found it yet.'),
    outside && h('p', {class: 'remark bad'}, `A change outside Secret Broker was detected on ${exact(outside)}. `,
      mayEdit ? button('Mark as expected', acknowledge, {class: 'quiet'}) : 'Changing every key clears this warning.')];
}

/**
 * @param {SecretDetails} secret
 * @param {(label: string, dialog: typeof setDue) => Child} edit
 */
function facts(secret, edit) {
  return [
    fact('Store', storeText(secret.location)),
    fact('Environment', environmentText(secret)),
    fact('Last change', withLocalTimes(secret.changed_text ?? '')
      || secret.changed_at && `${exact(secret.changed_at)} (${ago(secret.changed_at)})`),
    fact('Due date', h('p', {}, withLocalTimes(secret.due_text || 'None')), edit('Set due date…', setDue)),
    fact('Outside changes', !secret.outside_changes && h('p', {}, 'Ignored'),
      secret.watch_note ? h('p', {}, secret.watch_note)
        : edit(secret.outside_changes ? 'Ignore changes…' : 'Monitor changes…', switchWatch)),
  ];
}

/** @param {SecretDetails} secret */
function rules({change_approval_text: change, read_approval_text: read}) {
  const lines = change === read ? {'Requests need': change} : {'Changes need': change, 'Reads need': read};
  return Object.entries(lines).map(([what, text]) => h('p', {class: 'hint'}, `${what}: ${withLocalTimes(text)}`));
}

/** @param {SecretDetails} secret */
const takesRequests = (secret) => secret.may_request && !secret.is_locked;
/** @param {SecretDetails} secret */
const isDatabaseRole = (secret) => secret.location.provider_type === databaseUserType;

/**
 * @param {SecretDetails} secret
 * @param {SecretDetails['keys'][number]} key
 */
function keyItem(secret, {name, last_set_at: time, value, value_text: text}) {
  const link = (/** @type {string} */ verb) => takesRequests(secret) && !isDatabaseRole(secret) && h('a', {'class': 'button quiet',
    'data-key': `${verb} ${name}`, 'aria-label': `${verb} ${visible(name)}`,
    'href': addressOf(`new?${new URLSearchParams({secret: secret.id, action: verb.toLowerCase(), key: name})}`)}, verb);
  return h('li', {}, h('span', {}, h('code', {}, visible(name)), time && h('span', {class: 'hint', title: exact(time)}, ` set ${ago(time)}`)),
    link('Change'), link('Read'), text && (value ? h('p', {}, plainValue(text)) : h('p', {class: 'hint'}, text)));
}

/**
 * @param {string} id The ID from the URL.
 * @returns {Page}
 */
export function secretPage(id) {
  /** @type {SecretDetails} */
  let secret;
  /** @type {Promise<unknown> | undefined} */
  let asking;
  let showsAllKeys = false;
  let isClosed = false;
  let lastLoad = 0;
  const title = heading('Secret');
  const tags = h('p', {class: 'tags'});
  const notes = h('div', {class: 'remarks'});
  const factList = h('dl', {class: 'card facts of-secret'});
  const keyCard = h('section', {class: 'card'});
  const open = section('Open requests');
  const running = section('Active access');
  const past = secretHistory(id);
  const fault = faultLine();
  const body = h('div', {class: 'request', hidden: true}, notes, fault, keyCard, open.element, running.element,
    h('div', {class: 'columns'}, past.element, factList));
  const actions = h('div', {class: 'buttons'});
  const run = runner(fault, notes);
  const post = poster();
  const acknowledge = () => run(() => post(`secrets/${secret.id}/acknowledge`, {changed_outside_at: secret.changed_outside_at}).finally(reloadPage));

  function drawKeys() {
    const shown = showsAllKeys ? secret.keys : secret.keys.slice(0, fewKeys);
    const toggle = () => {
      showsAllKeys = !showsAllKeys;
      drawKeys();
    };
    const compare = !isDatabaseRole(secret) &&
      h('a', {'href': addressOf(comparisonPath({left: secret.secret_name})), 'data-key': 'compare'}, 'Compare');
    update(keyCard, h('div', {class: 'title keys-title'}, h('h2', {}, 'Keys'), compare),
      shown.length > 0 && h('ul', {class: 'secret-keys'}, ...shown.map((key) => keyItem(secret, key))),
      // If the user can undo a deletion, `keys_text` explains how to do that with sbctl.
      h('p', {class: 'hint'}, withLocalTimes(secret.delete_request_id && secret.deleted_text || secret.keys_text)),
      secret.keys.length > fewKeys && button(showsAllKeys ? 'Show fewer keys' : `Show all ${counted(secret.keys.length, 'key')}`, toggle, {class: 'quiet'}),
      ...rules(secret));
  }

  /** @param {AccessRequest[]} requests */
  function draw(requests) {
    const name = visible(secret.secret_name);
    body.hidden = false;
    setTitle(name);
    setText(title, name);
    fill(tags, secret.environment_type === 'prod' && tag('Production', 'production'), lockedTag(secret.is_locked), ...secretTags(secret));
    update(notes, ...remarks(secret, acknowledge));
    update(factList, ...facts(secret, (label, dialog) => secret.may_edit && button(label, () => dialog(secret).then(reloadPage), {class: 'quiet'})));
    drawKeys();
    for (const part of [open, running]) {
      const rows = requests.filter((each) => Boolean(each.access_is_running) === (part === running)).map((each) => row(each));
      part.element.hidden = rows.length === 0;
      update(part.list, ...rows);
    }
    const form = addressOf(`new?secret=${secret.id}`);
    if (takesRequests(secret) && isDatabaseRole(secret)) {
      update(actions, h('a', {'class': 'button primary', 'href': `${form}&action=read`, 'data-key': 'read'}, 'Request a database user'));
      return;
    }
    update(actions, ...takesRequests(secret) ? [secret.state === 'present' && button('Delete…', () => requestDelete(secret)),
      secret.delete_request_id && button('Undo deletion…', () => undoDeletion(secret)),
      h('a', {'class': 'button', 'href': `${form}&action=read`, 'data-key': 'read'}, 'Read'),
      button('Rotate…', () => rotate(secret)), h('a', {'class': 'button primary', 'href': form, 'data-key': 'change'}, 'Change')] : []);
  }

  async function refresh() {
    const load = ++lastLoad;
    // Only ask the agent once, or a page left open would have the secret read every minute. Other loads wait for that call, because they wouldn't
    // otherwise learn that an agent is being asked.
    asking = asking ?? findSecret(id, true).catch((error) => {
      asking = undefined;
      throw error;
    });
    await asking;
    const found = await findSecret(id);
    const [requests] = found ? await Promise.all([get('requests', {...withSummary, secret_id: found.id, open: 'true', limit: String(maxListSize)}),
      past.load(found)]) : [];
    if (isClosed || load !== lastLoad) return;
    if (!found) {
      body.hidden = true;
      setText(title, 'Secret not found');
      fill(tags, `Either it does not exist, or ${me().email} does not have permission to view it.`);
      fill(actions);
      return;
    }
    secret = found;
    draw(requests);
    if (secret.is_refreshing) reloadSoon();
  }

  return {title: 'Secret', content: [h('div', {class: 'title'}, title, tags), body], actions, refresh, close: () => isClosed = true};
}
