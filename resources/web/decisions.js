// The dialogs that approve, reject and withdraw a request, or comment on it. Each states the effect first.
import {accessTag} from './access.js';
import {get, isProblem, poster} from './api.js';
import {h, setText, update} from './dom.js';
import {Slip, ask, field} from './forms.js';
import {prose} from './links.js';
import {factsToDecide} from './request_facts.js';
import {actionText, approvalEffect, deletesOrRestores, isOwn, isProduction, laterTag, productionTag, progressText, requesterName,
  secretText, withLocalTimes} from './request_text.js';
import {me} from './session.js';
import {personText} from './words.js';

/** @param {AccessRequest} request */
function subject(request) {
  return h('p', {}, `${actionText(request)} of `, h('strong', {}, secretText(request)), ' ',
    productionTag(request), ' ', laterTag(request), accessTag(request));
}

/**
 * @param {AccessRequest} request
 * @param {Omit<Parameters<typeof ask>[0], 'action'>} dialog
 * @param {(post: (verb: string, body?: object) => Promise<AccessRequest>) => Promise<AccessRequest>} decide
 * @returns {Promise<AccessRequest | undefined>} The request afterwards, unless the person has cancelled.
 */
async function confirm(request, {fields = [], ...dialog}, decide) {
  const post = poster();
  let decided;
  await ask({...dialog, fields: [subject(request), ...fields], action: async () => {
    try {
      decided = await decide((verb, body) => post(`requests/${request.id}/${verb}`, body));
    } catch (error) {
      if (!isProblem(error, 'not_pending')) throw error;
      throw new Error(`This is no longer possible. ${progressText(await get(`requests/${request.id}`))}`);
    }
  }});
  return decided;
}

/**
 * Not every warning comes with an event, and the page may be five minutes old. So the dialog reloads the request: immediately, and then
 * while an agent is being asked for the keys.
 * @param {AccessRequest} first
 * @param {HTMLElement} effect
 * @param {(request: AccessRequest) => string | false} effectOf False leaves the effect as it is.
 */
function liveFacts(first, effect, effectOf) {
  const element = h('div', {'class': 'remarks', 'aria-live': 'polite'});
  // While an agent is asked for the keys, the page loads all the time.
  let isFresh = Boolean(first.key_changes?.is_refreshing);
  /** @param {AccessRequest} request */
  function show(request) {
    const isRefreshing = Boolean(request.key_changes?.is_refreshing);
    update(element, ...factsToDecide(request));
    setText(effect, effectOf(request) || (effect.textContent ?? ''));
    element.setAttribute('aria-busy', String(isRefreshing));
    if (isRefreshing) setTimeout(() => element.isConnected && reloadQuietly(request), 1000);
  }
  async function reload() {
    show(await get(`requests/${first.id}`));
    isFresh = true;
  }
  // If loading fails, the dialog keeps showing what it already has.
  const reloadQuietly = (/** @type {AccessRequest} */ known) => reload().catch(() => show(known));
  show(first);
  if (!isFresh) reloadQuietly(first);
  return {
    element,
    /** Throws if the person has confirmed facts that were out of date. */
    async check() {
      if (isFresh) return;
      const shownText = () => `${effect.textContent} ${element.textContent}`;
      const before = shownText();
      await reload();
      if (shownText() !== before) throw new Error('The request has changed meanwhile. Read the facts above, then approve again.');
    },
  };
}

/** @param {AccessRequest} request */
export function approve(request) {
  let shown = request;
  const effect = h('p', {class: `note ${isProduction(request) ? 'production' : 'plain'}`}, approvalEffect(shown));
  const comment = h('textarea', {name: 'comment', rows: 2, maxlength: 4000});
  // The vote itself tells of other approvals.
  const facts = liveFacts(request, effect, (now) => now.may_decide && now.approve_count === shown.approve_count && approvalEffect(now));
  const fields = [effect, facts.element, field('Comment', comment, 'Optional. The requester sees it.')];
  const words = request.deletes_secret ? {title: 'Approve this delete?', submit: 'Approve delete', isDangerous: true}
    : {title: 'Approve this request?', submit: 'Approve'};
  return confirm(request, {...words, fields}, async (post) => {
    await facts.check();
    try {
      // With the count, nobody gives the last approval without knowing it.
      return await post('approve', {approver_id: me().id, comment: comment.value.trim(), approve_count: shown.approve_count,
        deletes_secret: request.deletes_secret});
    } catch (error) {
      if (!isProblem(error, 'precondition_failed')) throw error;
      shown = await get(`requests/${request.id}`);
      setText(effect, approvalEffect(shown));
      throw new Error('The approvals have changed meanwhile. Read the effect above, then approve again.');
    }
  });
}

/** @param {AccessRequest} request */
export function reject(request) {
  const reason = h('textarea', {name: 'reason', rows: 2, maxlength: 4000, required: true});
  const fields = [field('Reason', reason, `One rejection ends the request. ${requesterName(request)} sees your reason.`)];
  return confirm(request, {title: 'Reject this request?', submit: 'Reject', isDangerous: true, fields}, (post) => {
    if (!reason.value.trim()) throw new Slip(reason, 'Enter a reason.');
    return post('reject', {approver_id: me().id, reason: reason.value.trim()});
  });
}

/** @param {AccessRequest} request */
export function withdraw(request) {
  const outcome = request.type === 'patch' ? 'Its values are deleted, and nothing is written.' : 'Nothing is revealed.';
  const effect = `The request ends${request.approve_count > 0 ? ', and its approvals no longer count' : ''}. ` +
    (deletesOrRestores(request) ? 'The secret stays as it is.' : outcome);
  return confirm(request, {title: 'Withdraw this request?', submit: 'Withdraw', isDangerous: true, fields: [h('p', {}, effect)]},
    (post) => post('cancel', {actor_id: me().id}));
}

/** @param {AccessRequest} request */
export function endAccess(request) {
  const effect = `${isOwn(request) ? 'You' : requesterName(request)} can no longer reveal the values without a new request. ` +
    'Values that are not revealed yet are deleted.';
  return confirm(request, {title: 'End this access?', submit: 'End access', isDangerous: true, fields: [h('p', {}, effect)]},
    (post) => post('end-access'));
}

/** @param {AccessRequest} request */
export async function addComment(request) {
  const text = h('textarea', {name: 'text', rows: 3, maxlength: 4000, required: true});
  const colleague = isOwn(request) && request.asked_values?.some((each) => each.email)
    ? 'So does a colleague who is asked for a value and has commented. ' : '';
  const hint = `This is no vote. Everyone who can see the request reads it. ${colleague}You cannot change it. Do not put a value here.`;
  await confirm(request, {title: 'Comment on this request', submit: 'Add comment', fields: [field('Comment', text, hint)]}, (post) => {
    if (!text.value.trim()) throw new Slip(text, 'Enter a comment.');
    return post('comments', {text: text.value.trim()});
  });
}

/** @param {AccessRequest} request */
export function callEmergency(request) {
  const effect = `${withLocalTimes(request.reminders?.emergency_text ?? '')} They get a message now. Use this only if the request cannot wait.`;
  return confirm(request, {title: 'Call for an emergency approval?', submit: 'Send message', fields: [h('p', {}, effect)]}, (post) => post('call-emergency'));
}

const noValue = 'Everyone who can see the request reads it. Do not put a value here.';

/** @param {AccessRequest} request */
export function approveInEmergency(request) {
  const reason = h('textarea', {name: 'reason', rows: 2, maxlength: 4000, required: true});
  const effect = h('p', {class: 'note bad'});
  const facts = liveFacts(request, effect, (now) => now.status === 'pending' &&
    `${progressText(now)} Your approval replaces all missing votes at once. All approvers are told, and one of them must review what you have done.`);
  const fields = [effect, facts.element, field('Reason', reason, noValue)];
  return confirm(request, {title: 'Approve in an emergency?', submit: 'Approve without votes', isDangerous: true, fields}, async (post) => {
    if (!reason.value.trim()) throw new Slip(reason, 'Enter why this cannot wait.');
    await facts.check();
    return post('emergency', {reason: reason.value.trim()});
  });
}

/** @param {AccessRequest} request */
export function closeReview(request) {
  const comment = h('textarea', {name: 'comment', rows: 2, maxlength: 4000, required: true});
  const {user_name: name, user_email: email, reason} = request.emergency ?? {};
  const fields = [h('p', {class: 'remark bad'}, `${personText(name, email)} approved without votes:`, prose(reason)),
    ...factsToDecide(request), h('p', {}, 'The review ends for all approvers. Nothing is undone.'), field('Comment', comment, noValue)];
  return confirm(request, {title: 'Close the review of this emergency?', submit: 'Close review', fields}, (post) => {
    if (!comment.value.trim()) throw new Slip(comment, 'Enter what you have found.');
    return post('review', {comment: comment.value.trim()});
  });
}
