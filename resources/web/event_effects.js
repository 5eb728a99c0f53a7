// What an event of the server can have changed, so that the pages load nothing else. console/session/event_effects.cpp has the same rules.
import {secondsUntil} from './time.js';

/** @param {RequestEvent} event True for a step of a job, a value or a rollout. Only the page and the notice of its request show it. */
export function isStep({type, actor, data}) {
  // A failed rollout gets a tag in the list.
  if (type === 'request.gitops_observation_finished') return data.polling_state !== 'failed';
  if (type === 'wrap.retrieve') return actor.startsWith('agent:');
  return /^(job\.|wrap\.|request\.gitops)/.test(type) && type !== 'wrap.expire';
}

/** @param {RequestEvent} event True for agent activity that has no result yet. */
export const isAgentProgress = ({type}) => ['dek.issue', 'secret.inspect', 'job.enqueue', 'job.claim'].includes(type);

/** @param {RequestEvent} event True if a job that inspects the keys of one secret has ended. That can change the warnings on its requests. */
export const isInspectionResult = (event) => !event.request_id && Boolean(event.secret_id) && !isAgentProgress(event);

/**
 * True for the submission or the vote for which the person follows a request. Whoever follows a request loads it once after that action.
 * A requester who approves their own request may do so in another program.
 * @param {RequestEvent} event
 * @param {string} userId
 */
export function isOwnAction({type, actor, requester_id: requester}, userId) {
  return actor === `user:${userId}` && (type === 'request.submit' || type === 'request.approve' && requester !== userId);
}

/**
 * Other requests for the same secret count too, because they can cause warnings. So do the other members of its set.
 * @param {RequestEvent} event
 * @param {AccessRequest} request
 */
export function mayChangeRequest(event, request) {
  if (isInspectionResult(event)) return event.secret_id === request.secret_id;
  if (event.set_id && event.set_id === request.set?.id && !isStep(event)) return true;
  return event.request_id === request.id || !isStep(event) && event.effective_ref === request.location.effective_ref;
}

/**
 * @param {RequestEvent} event
 * @param {AccessRequest[]} rows Of the lists of requests that wait for a decision or a review.
 */
export function mayChangeQueue(event, rows) {
  const followsTheDecision = event.type.startsWith('wrap.') || event.type === 'request.transition' && event.data.target === 'executed';
  return !isStep(event) && (!followsTheDecision || rows.some((row) => mayChangeRequest(event, row)));
}

/** @param {RequestEvent} event True if the person may be able to approve a further request in an emergency. */
export const mayAddEmergency = ({type}) => ['request.submit', 'request.place', 'value.enter'].includes(type);

/**
 * True if the request waits for an agent, or if one of its times has passed since it was loaded.
 * No event, or only a late one, tells what becomes of the request then.
 * @param {AccessRequest} request
 */
export function changesUnheard(request) {
  const hasPassed = (/** @type {string | undefined} */ time) => time !== undefined && secondsUntil(time) <= 0;
  if (request.status === 'pending') return hasPassed(request.expires_at) || hasPassed(request.not_before);
  if (request.status === 'approved') return !request.not_before || hasPassed(request.not_before);
  return hasPassed(request.values_expire_at) || Boolean(request.access_is_running) && hasPassed(request.access_ends_at);
}
