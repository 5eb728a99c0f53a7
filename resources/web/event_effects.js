// What an event of the server can have changed, so that the pages load nothing else. console/session/event_effects.cpp has the same rules.

/** @param {RequestEvent} event True for a step of a job, a value or a rollout. Only the page and the notice of its request show it. */
export function isStep({type, actor}) {
  if (type === 'wrap.retrieve') return actor.startsWith('agent:');
  return /^(job\.|wrap\.|request\.gitops)/.test(type) && type !== 'wrap.expire';
}

/**
 * Other requests for the same secret count too, because they can cause warnings.
 * @param {RequestEvent} event
 * @param {AccessRequest} request
 */
export function mayChangeRequest(event, request) {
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
