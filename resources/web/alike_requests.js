// Which requests can be decided with one confirmation: a set, or a batch of similar ones. shared/api/alike_requests.cpp has the same rules.
import {isProduction, warningLevel} from './request_text.js';
import {problemsOf} from './value_checks.js';
import {counted} from './words.js';

/**
 * Returns the page of the request's batch. It is the same for requests that may be decided together, and empty for any other request.
 * @param {AccessRequest} request
 */
export function alikePath(request) {
  const {project_id: project, environment, environment_type: type} = request.target_scope;
  const isPossible = request.status === 'pending' && request.may_decide && !request.set && !request.order && !request.deletes_secret &&
    project && environment && type && !isProduction(request);
  return isPossible ? `?${new URLSearchParams({alike: request.requester_id, project, environment})}` : '';
}

/** @param {AccessRequest} request Returns the page of the batch that is proposed for it, if any. Batches only have routine requests. */
export const batchPath = (request) => request.summary.is_routine ? alikePath(request) : '';

/**
 * Returns the requests of each row. A set or a batch takes the place of its first request.
 * @param {AccessRequest[]} requests
 * @param {boolean} withBatches
 */
export function inRows(requests, withBatches) {
  /** @type {Map<string, AccessRequest[]>} */
  const rows = new Map();
  for (const request of requests) {
    const key = request.set ? `set ${request.set.id}` : withBatches && batchPath(request) || request.id;
    if (!rows.get(key)?.push(request)) rows.set(key, [request]);
  }
  return [...rows.values()];
}

/** @param {AccessRequest[]} requests A set counts once, because it is one decision. */
export const countDecisions = (requests) => new Set(requests.map(({id, set}) => set?.id ?? id)).size;

/** @param {AccessRequest[]} batch Returns words such as “change 10 secrets”. */
export function actionOfBatch(batch) {
  return `change ${counted(new Set(batch.map(({summary}) => summary.place)).size, 'secret')}`;
}

/** @param {AccessRequest} request */
export const hasCommentOrProblem = (request) => Boolean(request.colleague_comments?.length) || problemsOf(request).length > 0;

/** @param {AccessRequest} request */
const hasSeriousWarning = (request) => request.warnings.some((code) => warningLevel(request, code) !== 'info');

/** @param {AccessRequest} request True if a confirmation of several requests lists it first. */
export const needsAttention = (request) => request.set ? hasCommentOrProblem(request) || hasSeriousWarning(request) : !request.summary.is_routine;

/** @param {AccessRequest} request In a set, a warning only has this effect in production or without an environment. */
export function startsUnselected(request) {
  const mayBeProduction = isProduction(request) || !request.target_scope.environment_type;
  return request.set && !mayBeProduction ? hasCommentOrProblem(request) : needsAttention(request);
}

/**
 * @param {RequestSet} set
 * @param {number} decidable The number of members on which the user can vote.
 */
export function otherApproversText(set, decidable) {
  const others = set.needs_approval - decidable;
  if (others <= 0) return '';
  return others === 1 ? '1 more needs another approver.' : `${others} more need other approvers.`;
}
