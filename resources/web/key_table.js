// The keys of a request as a table: what happens to each key, where its value comes from, and when it was last set.
import {h} from './dom.js';
import {keyState, keySummary, keyTone} from './key_changes.js';
import {createsDatabaseUser, supplierText} from './request_text.js';
import {ago, exact} from './time.js';
import {findingMarks, problemsOf} from './value_checks.js';
import {alphabetText, isDefaultAlphabet, nameText, visible} from './words.js';

/**
 * @param {AccessRequest} request
 * @param {string} key
 */
export function askedHint(request, key) {
  const asked = request.asked_values?.find((each) => each.key_name === key);
  const missing = request.status === 'pending' ? 'waiting for' : 'not entered by';
  return asked && `${asked.entered_at ? 'entered by' : missing} ${supplierText(asked)}`;
}

/** @param {{length: number, alphabet?: string}} value */
const randomText = ({length, alphabet}) =>
  `${length} characters${isDefaultAlphabet(alphabet) ? '' : ` from ${alphabetText(alphabet)}`}`;

/**
 * Describes the secret's last update, leaving out what the rows already show.
 * @param {AccessRequest} request
 */
function lastUpdateText(request) {
  const {last_change_at: at, last_change_by: by} = request.history ?? {};
  if (!at) return '';
  const isInTable = request.key_changes?.keys.some(({last_set_at: setAt}) => setAt && Date.parse(setAt) >= Date.parse(at));
  if (isInTable && (!by || by === request.requester_name)) return '';
  return `Secret last updated via Secret Broker${isInTable ? '' : ` ${ago(at)}`}${by ? ` by ${nameText(by)}` : ''}.`;
}

/**
 * @param {AccessRequest} request
 * @param {string} key
 * @param {KeyChange | undefined} change
 * @param {string | undefined} source
 */
function keyRow(request, key, change, source) {
  const setAt = change?.last_set_at;
  // If the key has a last-set time, skip its note, which would only repeat that time.
  const note = setAt ? undefined : change?.note;
  const marks = findingMarks(request, key);
  return h('tr', {class: change?.is_suspicious ? `suspicious ${keyTone(change)}` : problemsOf(request, key).length > 0 && 'problem warning'},
    h('th', {scope: 'row'}, h('code', {}, visible(key))),
    h('td', {}, request.removed_keys?.includes(key) && change?.state !== 'removed' && !change?.value_text && h('strong', {}, 'remove'),
      ...keyState(change && {...change, note}), ...marks, source && h('span', {class: 'hint'}, note || marks.length > 0 ? ' · ' : ' ', source)),
    h('td', {class: 'hint'}, setAt && h('time', {datetime: setAt, title: `Last set by a request on ${exact(setAt)}`}, `last set ${ago(setAt)}`)));
}

/**
 * Builds the table. Suspicious keys and value problems come first, because a long table scrolls. The summary names the unchanged keys.
 * @param {AccessRequest} request
 */
export function keyTable(request) {
  if (createsDatabaseUser(request)) return false;
  const generated = new Map(Object.entries(request.generated_values ?? {}));
  const changes = new Map(request.key_changes?.keys.map((each) => [each.key_name, each]));
  const isSuspicious = (/** @type {string} */ key) => Boolean(changes.get(key)?.is_suspicious) || problemsOf(request, key).length > 0;
  const shown = request.target_keys.filter((key) => isSuspicious(key) || !changes.get(key)?.is_unchanged);
  const rows = shown.sort((one, other) => Number(isSuspicious(other)) - Number(isSuspicious(one))).map((key) => {
    const random = generated.get(key);
    return keyRow(request, key, changes.get(key), random ? `random, ${randomText(random)}` : askedHint(request, key));
  });
  const footer = [request.value_checks?.summary_text, keySummary(request.key_changes), lastUpdateText(request)].filter(Boolean).join(' ');
  return Boolean(rows.length > 0 || footer) && h('div', {class: 'key-table'},
    rows.length > 0 && h('table', {'aria-label': 'Keys'}, h('tbody', {}, ...rows)), footer && h('p', {class: 'hint'}, footer));
}
