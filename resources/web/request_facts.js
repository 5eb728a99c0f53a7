// The parts of a request's page that only show something.
import {accessText} from './access.js';
import {undoText} from './change_text.js';
import {h, tag} from './dom.js';
import {keyState, keySummary} from './key_changes.js';
import {prose} from './links.js';
import {actionText, missedTimeText, supplierText, warningRemarks} from './request_text.js';
import {exact, planned, timeLeft} from './time.js';
import {alphabetText, personText, storeText, visible} from './words.js';

/**
 * @param {string} name
 * @param {...Child} content Without any, there is no fact.
 */
export function fact(name, ...content) {
  return content.some(Boolean) && h('div', {}, h('dt', {}, name), h('dd', {}, ...content));
}

/**
 * @param {AccessRequest} request
 * @param {string} key
 */
function askedHint(request, key) {
  const asked = request.asked_values?.find((each) => each.key_name === key);
  const missing = request.status === 'pending' ? 'waits for' : 'not entered by';
  return asked && `${asked.entered_at ? 'entered by' : missing} ${supplierText(asked)}`;
}

/** @param {{length: number, alphabet?: string}} value */
export const randomText = ({length, alphabet}) => `${length} characters of ${alphabetText(alphabet)}`;

/** @param {AccessRequest} request Returns its keys for one line. Only a change without warnings needs no more. */
export function shortKeys(request) {
  const generated = Object.keys(request.generated_values ?? {});
  const isNew = (/** @type {string} */ key) => request.key_changes?.keys.some((each) => each.key_name === key && each.state === 'new');
  return request.target_keys.map((key) => h('span', {}, ' ', h('code', {}, visible(key)), ' ', isNew(key) && tag('new', 'accent'),
    h('span', {class: 'hint'}, generated.includes(key) ? ' random' : ` ${askedHint(request, key) ?? ''}`)));
}

/** @param {AccessRequest} request Suspicious keys come first, because many keys scroll. */
function keyList(request) {
  const generated = new Map(Object.entries(request.generated_values ?? {}));
  const changes = new Map(request.key_changes?.keys.map((each) => [each.key_name, each]));
  const isSuspicious = (/** @type {string} */ key) => Boolean(changes.get(key)?.is_suspicious);
  const keys = [...request.target_keys].sort((one, other) => Number(isSuspicious(other)) - Number(isSuspicious(one)));
  const source = (/** @type {string} */ key) => {
    const random = generated.get(key);
    const text = random ? `random, ${randomText(random)}` : askedHint(request, key);
    return text && h('span', {class: 'hint'}, changes.get(key)?.note ? ' · ' : ' ', text);
  };
  const item = (/** @type {string} */ key) => h('li', {class: isSuspicious(key) && 'suspicious'}, h('code', {}, visible(key)),
    request.removed_keys?.includes(key) && changes.get(key)?.state !== 'removed' && h('strong', {}, ' remove'),
    ...keyState(changes.get(key)), source(key));
  return [keys.length > 0 && h('ul', {class: changes.size > 0 ? 'key-list changes' : 'key-list'}, ...keys.map(item)),
    request.key_changes && h('p', {class: 'hint'}, keySummary(request.key_changes))];
}

/** @param {AccessRequest} request */
export function warningsToDecide(request) {
  return [Boolean(missedTimeText(request)) && h('p', {class: 'remark accent'}, missedTimeText(request)), ...warningRemarks(request)];
}

/** @param {AccessRequest} request */
export const dueNote = ({due_at: due}) => due && h('p', {}, `With this change, the secret is due on ${exact(due)}.`);

/**
 * What every dialog shows that approves a request, with a vote or without. Warnings come first, because many keys scroll.
 * @param {AccessRequest} request
 * @param {string} [aboveKeys]
 */
export function factsToDecide(request, aboveKeys = request.target_keys.length > 0 ? 'Keys' : '') {
  return [...warningsToDecide(request),
    Boolean(aboveKeys || request.key_changes) && h('div', {}, aboveKeys && h('p', {}, aboveKeys), ...keyList(request)),
    dueNote(request),
    request.undoes_id && h('p', {}, undoText(request))];
}

/** @param {AccessRequest} request What it does, for whom and why. */
export function change(request) {
  return [
    fact(actionText(request), ...keyList(request)),
    fact('Undo', undoText(request)),
    fact('Access', accessText(request)),
    fact('Not before', request.not_before && planned(request.not_before)),
    fact('Due date of the secret', request.due_at && exact(request.due_at)),
    // Some people can give themselves the name of a colleague, so the address is never behind “Details”.
    fact(`Reason of ${personText(request.requester_name, request.requester_email)}`, request.justification ? prose(request.justification) : 'None'),
    fact('Ticket', visible(request.ticket ?? '')),
    fact('Pipeline', visible(request.pipeline_text ?? '')),
  ];
}

/**
 * @param {AccessRequest} request
 * @param {string} project Its name.
 * @param {TimelineEvent[]} events
 */
export function details(request, project, events) {
  const steps = events.filter((event) => !event.text).map(({type, status, at}) => h('li', {}, `${exact(at)} `, h('code', {}, type), ` ${status}`));
  return [
    fact('Store', storeText(request.location)),
    fact('Environment', [project, request.target_scope.environment].filter(Boolean).join('/')),
    fact('Requested', exact(request.created_at)),
    fact('Expires', ['pending', 'approved'].includes(request.status) && `In ${timeLeft(request.expires_at)}`),
    fact('ID', h('code', {}, request.id)),
    fact('Technical steps', steps.length > 0 && h('ul', {}, ...steps)),
  ];
}
