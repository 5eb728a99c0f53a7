// Locked secrets. These pages are served by the server, so they must never sign requests or see values.
import {h, setText, tag} from './dom.js';

const programs = 'sbctl or the console';

/** The same text as in shared/lock/order_text.h. */
export const uncheckedText = 'The server reports this as executed. Only the requester\'s machine can verify that.';
export const lockedSecretText =
  `This secret is locked. Use ${programs} to read or change it, or to undo a change. Don't enter values here.`;

/** @param {unknown} isLocked */
export const lockedTag = (isLocked) => Boolean(isLocked) && tag('Locked', 'accent');

/** @param {AccessRequest} request */
export const isUnchecked = (request) => Boolean(request.order) && request.type === 'patch' && request.status === 'executed';

/**
 * Returns a copy of a signed request with the actions that need a signature turned off. Other requests are returned unchanged.
 * @param {AccessRequest} request
 */
export function forBrowsers(request) {
  return request.order ? {...request, may_decide: false, may_use_emergency: false, may_correct: false, may_undo: false} : request;
}

/** @param {AccessRequest} request The request as the server sent it, before `forBrowsers`. */
export function lockRemark(request) {
  const steps = [request.may_decide ? 'approve it' : request.may_use_emergency && 'give emergency approval',
    request.may_correct && 'correct it', request.may_undo && 'undo it'].filter(Boolean);
  return Boolean(request.order) && h('p', {class: 'remark accent'}, 'This secret is locked. ',
    steps.length > 0 ? `The request needs a signature: use ${programs} to ${steps.join(' or ')}.`
      : request.values_expire_at ? `The requester can reveal the values with ${programs}, on the machine that signed the request.`
        : `Requests for it must be signed with ${programs}.`);
}

/**
 * Shows a note in the form if its secret is locked, and hides the value fields.
 * @param {() => object | undefined} target
 * @param {HTMLElement} values
 */
export function formLock(target, values) {
  const element = h('p', {class: 'note bad', role: 'status'});
  /** @type {Set<string>} The targets known to be locked. We remember them, so that a failed preview doesn't make one look unlocked. */
  const locked = new Set();
  const isLocked = () => locked.has(JSON.stringify(target()));
  return {
    element,
    isLocked,
    /** @param {RequestPreview} [preview] */
    show(preview) {
      if (preview?.is_locked) locked.add(JSON.stringify(target()));
      setText(element, isLocked() ? lockedSecretText : '');
      values.hidden = isLocked();
    },
  };
}
