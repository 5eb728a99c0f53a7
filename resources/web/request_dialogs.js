// The dialogs that comment on a request, alert its emergency approvers or end its access. Each states the effect first.
import {get, isProblem, poster} from './api.js';
import {h} from './dom.js';
import {Slip, ask, field} from './forms.js';
import {subjectLine} from './request_facts.js';
import {createsDatabaseUser, isOwn, progressText, requesterName, warningText, withLocalTimes} from './request_text.js';

/**
 * @param {AccessRequest} request
 * @param {Omit<Parameters<typeof ask>[0], 'action'>} dialog
 * @param {(post: (verb: string, body?: object) => Promise<AccessRequest>) => Promise<unknown>} send
 */
function confirm(request, {fields = [], ...dialog}, send) {
  const post = poster();
  return ask({...dialog, fields: [subjectLine(request), ...fields], action: async () => {
    try {
      await send((verb, body) => post(`requests/${request.id}/${verb}`, body));
    } catch (error) {
      if (!isProblem(error, 'not_pending', 'not_found', 'forbidden')) throw error;
      const current = await get(`requests/${request.id}`).catch((other) => isProblem(other, 'not_found') ? undefined : Promise.reject(other));
      // If the request is gone, let the dialog close, and the page explains why. Otherwise, show the error here.
      if (current) throw error.code === 'not_pending' ? new Error(`This is no longer possible. ${progressText(current)}`) : error;
    }
  }});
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
