// The dialogs that approve, reject and withdraw a request, or comment on it. Each states the effect first.
import {accessTag} from './access.js';
import {get, isProblem, poster} from './api.js';
import {liveFacts, seenMembers} from './confirmation.js';
import {h} from './dom.js';
import {Slip, ask, field} from './forms.js';
import {prose} from './links.js';
import {keysToDecide, reasonBlock, warningsToDecide} from './request_facts.js';
import {approvalEffect, createsDatabaseUser, deletesOrRestores, isOwn, isProduction, laterTag, productionTag, progressText, requesterName,
  sentenceParts, warningText, withLocalTimes} from './request_text.js';
import {me} from './session.js';
import {personText} from './words.js';

/** @param {AccessRequest} request */
function subject(request) {
  return h('p', {}, ...sentenceParts(request, (name) => h('strong', {}, name)), ' ', productionTag(request), ' ', laterTag(request), accessTag(request));
}

/**
 * @param {AccessRequest} request
 * @param {Omit<Parameters<typeof ask>[0], 'action'> & {isDecision?: boolean}} dialog
 * @param {(post: (verb: string, body?: object) => Promise<AccessRequest>) => Promise<AccessRequest>} decide
 * @returns {Promise<AccessRequest | undefined>} The updated request, or undefined if the user cancelled or can no longer see it.
 */
async function confirm(request, {fields = [], isDecision, ...dialog}, decide) {
  const post = poster({isDecision});
  let decided;
  await ask({...dialog, fields: [subject(request), ...fields], action: async () => {
    try {
      decided = await decide((verb, body) => post(`requests/${request.id}/${verb}`, body));
    } catch (error) {
      if (!isProblem(error, 'not_pending', 'not_found', 'forbidden')) throw error;
      const current = await get(`requests/${request.id}`).catch((other) => isProblem(other, 'not_found') ? undefined : Promise.reject(other));
      // If the request is gone, let the dialog close, and the page explains why. Otherwise, show the error here.
      if (current) throw error.code === 'not_pending' ? new Error(`This is no longer possible. ${progressText(current)}`) : error;
    }
  }});
  return decided;
}

/** @param {AccessRequest} request */
export function approve(request) {
  const comment = h('textarea', {name: 'comment', rows: 2, maxlength: 4000});
  const facts = liveFacts(request, {tone: isProduction(request) ? 'production' : 'plain', effectOf: approvalEffect, isAllowed: (now) => now.may_decide});
  const fields = [...facts.elements, field('Comment', comment, 'Optional. Visible to anyone who can see this request.')];
  const words = request.deletes_secret ? {title: 'Approve this deletion?', submit: 'Approve deletion', isDangerous: true}
    : {title: 'Approve this request?', submit: 'Approve'};
  // Send the approval count that the user saw, so that nobody gives the last approval without knowing it.
  return confirm(request, {...words, fields, isDecision: true}, (post) => facts.approve((seen) => post('approve',
    {approver_id: me().id, comment: comment.value.trim(), approve_count: seen.approve_count, ...seenMembers(seen),
      deletes_secret: request.deletes_secret})));
}

/** @param {AccessRequest} request */
export function reject(request) {
  const reason = h('textarea', {name: 'reason', rows: 2, maxlength: 4000, required: true});
  const fields = [field('Reason', reason, `A single rejection closes the request. ${requesterName(request)} will see your reason.`)];
  return confirm(request, {title: 'Reject this request?', submit: 'Reject', isDangerous: true, fields, isDecision: true}, (post) => {
    if (!reason.value.trim()) throw new Slip(reason, 'Enter a reason.');
    return post('reject', {approver_id: me().id, reason: reason.value.trim()});
  });
}

/** @param {AccessRequest} request */
export function withdraw(request) {
  const outcome = request.type === 'patch' ? 'Its values will be deleted and nothing will be written.'
    : request.database_users?.some((user) => user.request_id === request.id) ? 'Its database user will be removed.' : 'Nothing will be revealed.';
  const effect = `The request will be closed${request.approve_count > 0 ? ' and its approvals will no longer count' : ''}. ` +
    (deletesOrRestores(request) ? 'The secret will not be changed.' : outcome);
  return confirm(request, {title: 'Withdraw this request?', submit: 'Withdraw', isDangerous: true, fields: [h('p', {}, effect)]},
    (post) => post('cancel', {actor_id: me().id}));
}

/** @param {AccessRequest} request */
export async function endAccess(request) {
  // For a repeat reveal, look up the original request, because ending access affects its whole set.
  /** @type {AccessRequest} */
  const {set} = request.set || !request.access_request_id ? request
    : await get(`requests/${request.access_request_id}`).catch((error) => isProblem(error, 'not_found') ? request : Promise.reject(error));
  const who = isOwn(request) ? 'You' : requesterName(request);
  const effect = createsDatabaseUser(request) ? `All database users from this access will be removed. ${who} will need a new request to get another.`
    : `${who} will no longer be able to reveal the values without a new request. Any values not yet revealed will be deleted.`;
  const scope = set ? `This ends access to all ${set.size} secrets in the set, except any that you lack permission for. ` : '';
  return confirm(request, {title: 'End this access?', submit: 'End access', isDangerous: true, fields: [h('p', {}, scope + effect)]},
    async (post) => {
      const ended = await post('end-access');
      if (ended.warnings.includes('access_remains')) throw new Error(warningText(ended, 'access_remains'));
      return ended;
    });
}

/** @param {AccessRequest} request */
export async function addComment(request) {
  const text = h('textarea', {name: 'text', rows: 3, maxlength: 4000, required: true});
  const colleague = isOwn(request) && request.asked_values?.some((each) => each.email)
    ? 'Any colleague who was asked for a value and has commented can also see it. ' : '';
  const hint = 'Commenting does not approve the request. Your comment is visible to anyone who can see this request. ' +
    `${colleague}Comments can't be edited. Don't include secrets.`;
  await confirm(request, {title: 'Comment on this request', submit: 'Add comment', fields: [field('Comment', text, hint)]}, (post) => {
    if (!text.value.trim()) throw new Slip(text, 'Enter a comment.');
    return post('comments', {text: text.value.trim()});
  });
}

/** @param {AccessRequest} request */
export function callEmergency(request) {
  const effect = `${withLocalTimes(request.reminders?.emergency_text ?? '')} They will be notified immediately. ` +
    'Use this only if the request cannot wait.';
  return confirm(request, {title: 'Request emergency approval?', submit: 'Send notification', fields: [h('p', {}, effect)]}, (post) =>
    post('call-emergency'));
}

export const noValue = 'Visible to anyone who can see this request. Don\'t include secrets.';
export const emergencyEffect = 'Your approval will take effect immediately, in place of the remaining votes. An approver must review it afterwards.';
export const emergencyWords = {title: 'Give emergency approval?', submit: 'Approve without votes', isDangerous: true};

/** @param {AccessRequest} request */
export function approveInEmergency(request) {
  const reason = h('textarea', {name: 'reason', rows: 2, maxlength: 4000, required: true});
  const facts = liveFacts(request, {tone: 'bad', isAllowed: (now) => now.may_use_emergency, effectOf: (now) => `${progressText(now)} ${emergencyEffect}`});
  const fields = [...facts.elements, field('Reason', reason, noValue)];
  return confirm(request, {...emergencyWords, fields, isDecision: true}, (post) => {
    if (!reason.value.trim()) throw new Slip(reason, 'Explain why this cannot wait.');
    return facts.approve((seen) => post('emergency', {reason: reason.value.trim(), ...seenMembers(seen)}));
  });
}

/** @param {AccessRequest} request */
export function emergencyRemark({emergency}) {
  const {user_name: name, user_email: email, reason} = emergency ?? {};
  return h('p', {class: 'remark bad'}, `${personText(name, email)} gave emergency approval without a vote:`, prose(reason));
}

/** @param {AccessRequest} request */
export function closeReview(request) {
  const comment = h('textarea', {name: 'comment', rows: 2, maxlength: 4000, required: true});
  const fields = [emergencyRemark(request), reasonBlock(request), ...warningsToDecide(request), ...keysToDecide(request),
    request.set && h('p', {}, 'This request is part of a set. Any other reviews in the set stay open.'),
    h('p', {}, 'This closes the review for all approvers. Nothing will be undone.'), field('Comment', comment, noValue)];
  return confirm(request, {title: 'Close this emergency review?', submit: 'Close review', fields}, (post) => {
    if (!comment.value.trim()) throw new Slip(comment, 'Describe what you found.');
    return post('review', {comment: comment.value.trim()});
  });
}
