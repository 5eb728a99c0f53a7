// Works out what a server event may have changed, so that pages reload only that. console/session/event_effects.cpp has the same rules.
import {secondsUntil} from './time.js';

/**
 * True for an intermediate step of a job, value or rollout. Such events only affect their request's own page and notice.
 * @param {RequestEvent} event
 */
export function isStep({type, actor, data}) {
  // A failed rollout doesn't count as a mere step, because it adds a tag in the list.
  if (type === 'request.gitops_observation_finished') return data.polling_state !== 'failed';
  if (type === 'wrap.retrieve') return actor.startsWith('agent:');
  return /^(job\.|wrap\.|request\.gitops)/.test(type) && type !== 'wrap.expire';
}

/**
 * True for agent activity that has no result yet.
 * @param {RequestEvent} event
 */
export const isAgentProgress = ({type}) => ['dek.issue', 'secret.inspect', 'job.enqueue', 'job.claim'].includes(type);

/**
 * True if a job that inspects one secret's keys has ended, which can change the warnings on that secret's requests.
 * @param {RequestEvent} event
 */
export const isInspectionResult = (event) => !event.request_id && Boolean(event.secret_id) && !isAgentProgress(event);

/**
 * True if the event is the user's own submission or vote, which made us follow the request. It needs no reload, because following a request already
 * loads it once. Self-approvals are excluded, because the requester may give them in another program.
 * @param {RequestEvent} event
 * @param {string} userId
 */
export function isOwnAction({type, actor, requester_id: requester}, userId) {
  return actor === `user:${userId}` && (type === 'request.submit' || type === 'request.approve' && requester !== userId);
}

/**
 * True if the event may have changed the request. Events on other requests for the same secret count too, because they can cause warnings, and so do
 * events on other members of its set.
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
 * @param {AccessRequest[]} rows The listed requests that are waiting for a decision or a review.
 */
export function mayChangeQueue(event, rows) {
  const followsTheDecision = event.type.startsWith('wrap.') || event.type === 'request.transition' && event.data.target === 'executed';
  // A set's row also stands for secrets that it doesn't name.
  return !isStep(event) && (!followsTheDecision || rows.some((row) => row.set && !event.type.startsWith('wrap.') || mayChangeRequest(event, row)));
}

/**
 * True if the event may add a request that the user can give emergency approval for.
 * @param {RequestEvent} event
 */
export const mayAddEmergency = ({type}) => ['request.submit', 'request.place', 'value.enter'].includes(type);

/**
 * True if the request may change without an event, or with only a late one. That is the case while it waits for an agent, or if one of its deadlines
 * has passed since it was loaded.
 * @param {AccessRequest} request
 */
export function changesUnheard(request) {
  const hasPassed = (/** @type {string | undefined} */ time) => time !== undefined && secondsUntil(time) <= 0;
  if (request.status === 'pending') return hasPassed(request.expires_at) || hasPassed(request.not_before);
  if (request.status === 'approved') return !request.not_before || hasPassed(request.not_before);
  return hasPassed(request.values_expire_at) || Boolean(request.access_is_running) && hasPassed(request.access_ends_at);
}
