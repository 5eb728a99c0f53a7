// Which requests can be decided with one confirmation: a set, or a batch of similar ones. shared/api/alike_requests.cpp has the same rules.
import {isProduction, warningLevel} from './request_text.js';
import {problemsOf} from './value_checks.js';
import {counted} from './words.js';

/**
 * Returns the path of the page for the request's batch. Requests that may be decided together have the same path. Returns an empty string if the
 * request can't be in a batch.
 * @param {AccessRequest} request
 */
export function alikePath(request) {
  const {project_id: project, environment, environment_type: type} = request.target_scope;
  const isPossible = request.status === 'pending' && request.may_decide && !request.set && !request.order && !request.deletes_secret &&
    project && environment && type && !isProduction(request);
  return isPossible ? `?${new URLSearchParams({alike: request.requester_id, project, environment})}` : '';
}

/**
 * Returns the path of the batch that is suggested for the request, or an empty string. Only routine requests are suggested for batches.
 * @param {AccessRequest} request
 */
export const batchPath = (request) => request.summary.is_routine ? alikePath(request) : '';

/**
 * Groups the requests into rows. A set or a batch appears at the position of its first request.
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

/**
 * Counts the decisions to make. A set counts once, because it is a single decision.
 * @param {AccessRequest[]} requests
 */
export const countDecisions = (requests) => new Set(requests.map(({id, set}) => set?.id ?? id)).size;

/**
 * Returns a phrase such as “change 10 secrets”.
 * @param {AccessRequest[]} batch
 */
export function actionOfBatch(batch) {
  return `change ${counted(new Set(batch.map(({summary}) => summary.place)).size, 'secret')}`;
}

/** @param {AccessRequest} request */
export const hasCommentOrProblem = (request) => Boolean(request.colleague_comments?.length) || problemsOf(request).length > 0;

/** @param {AccessRequest} request */
const hasSeriousWarning = (request) => request.warnings.some((code) => warningLevel(request, code) !== 'info');

/**
 * True if the request should be listed first when confirming several requests.
 * @param {AccessRequest} request
 */
export const needsAttention = (request) => request.set ? hasCommentOrProblem(request) || hasSeriousWarning(request) : !request.summary.is_routine;

/**
 * True if the request starts out unselected in a confirmation. For a set member, a warning only counts if the request is in production or has no
 * environment.
 * @param {AccessRequest} request
 */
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
  return others === 1 ? '1 other request in this set needs someone else\'s approval.'
    : `${others} other requests in this set need someone else's approval.`;
}
