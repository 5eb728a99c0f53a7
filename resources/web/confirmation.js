// What an approver sees before confirming, and the checks that keep them from approving past something they haven't seen.
import {get, getOnce, isProblem} from './api.js';
import {h, setText, update} from './dom.js';
import {NeedsReview} from './forms.js';
import {keysToDecide, reasonBlock, warningsToDecide} from './request_facts.js';
import {approvalEffect, warningLevel} from './request_text.js';
import {reloadPage} from './router.js';
import {problemsOf} from './value_checks.js';

/**
 * @param {AccessRequest} request
 * @param {string} code One of its warnings.
 */
const isAboutQueue = (request, code) => warningLevel(request, code) === 'info';

/** @param {AccessRequest} request */
export const commentIds = (request) => (request.colleague_comments ?? []).map(({id}) => id);

/**
 * Returns the fields of an approval that list what the user has seen, so that the server can refuse it if there is anything new.
 * @param {AccessRequest} seen
 * @param {string[]} [setComments] The IDs of the comments that were shown for its set.
 */
export const seenMembers = (seen, setComments = []) =>
  ({seen_warnings: seen.warnings, seen_comments: [...new Set([...commentIds(seen), ...setComments])]});

/**
 * Returns a message if there is a new warning, comment or value problem, and an empty string otherwise.
 * @param {AccessRequest} seen
 * @param {AccessRequest} current
 */
export function newConcernText(seen, current) {
  if (current.warnings.some((code) => !seen.warnings.includes(code) && !isAboutQueue(current, code))) return 'This request has a new warning.';
  if (commentIds(current).some((id) => !commentIds(seen).includes(id))) return 'This request has a new comment.';
  const isNew = (/** @type {ValueFinding} */ {key_name: key, code}) => !problemsOf(seen, key).some((each) => each.code === code);
  return problemsOf(current).some(isNew) ? 'A value in this request may be wrong.' : '';
}

/**
 * Returns why an approval must be confirmed again, or an empty string.
 * @param {AccessRequest} seen
 * @param {AccessRequest} current
 */
export function changeText(seen, current) {
  if (newConcernText(seen, current)) return newConcernText(seen, current);
  if (current.approve_count !== seen.approve_count) return 'The approvals have changed.';
  // The effect text also mentions the queue, but a change in the queue is no reason to ask again.
  const [queueBefore, queueNow] = [seen, current].map((request) => request.warnings.filter((code) => isAboutQueue(request, code)).join());
  return queueBefore === queueNow && approvalEffect(current) !== approvalEffect(seen) ? 'The effect of your approval has changed.' : '';
}

export const reviewAgainText = (/** @type {string} */ change) => `${change || 'This request has changed.'} Review it, then approve again.`;

/**
 * Returns `current`, but if someone else has voted, keeps the count and effect that the user has read. The user learns about the change when they
 * confirm.
 * @param {AccessRequest} seen
 * @param {AccessRequest} current
 * @returns {AccessRequest}
 */
export function withSeenEffect(seen, current) {
  if (current.status === seen.status && current.approve_count === seen.approve_count) return current;
  return {...current, approve_count: seen.approve_count, approval_effect: seen.approval_effect, progress_text: seen.progress_text};
}

/**
 * Shows a request's warnings, effect and keys in a dialog, and keeps them current. Not every warning comes with an event, and the page may be five
 * minutes old, so we reload the request when the dialog opens, while an agent is being asked for the keys, and when the user confirms.
 * @param {AccessRequest} first
 * @param {object} approval
 * @param {Tone | 'production'} approval.tone
 * @param {(request: AccessRequest) => string} approval.effectOf
 * @param {(request: AccessRequest) => boolean | undefined} approval.isAllowed
 */
export function liveFacts(first, {tone, effectOf, isAllowed}) {
  const concerns = h('div', {'class': 'remarks', 'aria-live': 'polite'});
  const effect = h('p', {class: `note ${tone}`});
  const keys = h('div', {'class': 'remarks', 'aria-live': 'polite'});
  let shown = first;
  // What the user is known to have seen. Background reloads don't count, because they can draw a warning out of view or just before a click.
  let seen = first;
  let timer = 0;

  /** @param {AccessRequest} request */
  function show(request) {
    const isRefreshing = Boolean(request.key_changes?.is_refreshing);
    shown = request;
    update(concerns, reasonBlock(request), ...warningsToDecide(request));
    setText(effect, effectOf(request));
    update(keys, ...keysToDecide(request));
    keys.setAttribute('aria-busy', String(isRefreshing));
    clearTimeout(timer);
    if (isRefreshing) timer = setTimeout(() => keys.isConnected && reloadQuietly(), 1000);
  }

  async function reloadQuietly() {
    const before = shown;
    /** @type {AccessRequest} If loading fails, the dialog keeps what it has. Confirming then reports the error. */
    const current = await get(`requests/${first.id}`).catch((error) => {
      if (isProblem(error, 'not_found')) reloadPage();
      return before;
    });
    if (shown === before) show(withSeenEffect(before, current));
  }

  /**
   * Sends the approval, unless the request has changed since the user saw it.
   * @param {(seen: AccessRequest) => Promise<AccessRequest>} send
   */
  async function approve(send) {
    /** @type {AccessRequest} */
    let current;
    let message = '';
    try {
      current = await getOnce(`requests/${first.id}`);
      // Send the approval even if it is no longer allowed. The server then explains why, or replays a response that was lost.
      if (!isAllowed(current) || !changeText(seen, current)) return await send(seen);
    } catch (error) {
      if (!isProblem(error, 'precondition_failed', 'signed_in_again')) throw error;
      if (error.code === 'signed_in_again') message = error.message;
      current = await get(`requests/${first.id}`);
    }
    if (!message) message = reviewAgainText(changeText(seen, current));
    seen = current;
    show(current);
    throw new NeedsReview(message);
  }

  show(first);
  // While an agent is being asked for the keys, the request is reloaded continuously anyway.
  if (!first.key_changes?.is_refreshing) reloadQuietly();
  // The keys come last, because a long table scrolls.
  return {elements: [concerns, effect, keys], approve};
}
