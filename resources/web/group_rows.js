// Inbox rows that stand for several requests: a set, or similar ones.
import {accessLeft} from './access.js';
import {button, h, tag} from './dom.js';
import {rowLink} from './request_rows.js';
import {isReadyToReveal, levelTags, statusTag} from './request_text.js';
import {navigate} from './router.js';
import {setStatusTag} from './sets.js';
import {counted, visible} from './words.js';

/**
 * Returns the key that similar requests share, or undefined for a request that has its own row.
 * @param {AccessRequest} request
 */
export const rowKeyOf = ({summary}) => summary.is_routine ? summary.similarity_key : undefined;

/**
 * Groups similar requests into rows. Each row appears at the position of its first request.
 * @param {AccessRequest[]} requests
 */
export function inRows(requests) {
  /** @type {Map<string, AccessRequest[]>} */
  const rows = new Map();
  for (const request of requests) {
    const key = rowKeyOf(request) ?? request.id;
    if (!rows.get(key)?.push(request)) rows.set(key, [request]);
  }
  return [...rows.values()];
}

/**
 * Returns the path of the page that lists the request together with similar ones.
 * @param {AccessRequest} request
 */
export const similarPath = ({requester_id: requester, target_scope: scope}) =>
  `?${new URLSearchParams({similar: requester, project: scope.project_id, environment: scope.environment})}`;

/** @param {AccessRequest[]} requests The requests in one row. */
export const pathOf = (requests) => requests.length > 1 ? similarPath(requests[0]) : `requests/${requests[0].id}`;

/**
 * Returns a phrase such as “change 10 secrets”.
 * @param {AccessRequest[]} requests
 */
export const similarAction = (requests) => `change ${counted(new Set(requests.map(({summary}) => summary.place)).size, 'secret')}`;

/**
 * @param {import('./request_rows.js').RowParts} parts
 * @param {string} label The label of the button that approves the whole row.
 */
const groupRow = ({path, request, ...parts}, label) => h('li', {class: request.may_decide && 'set'}, rowLink({...parts, path, request}),
  request.may_decide && button(label, () => navigate(path, {state: 'approve'}), {'data-key': `approve ${path}`}));

/**
 * Builds the row for similar requests. It shows every reason, but only shows the vote count if it is the same for all of them.
 * @param {AccessRequest[]} requests
 * @param {{place: string, isCurrent: boolean, different: number}} parts `different` counts the similar requests that were left out.
 */
export function similarRow(requests, {different, ...parts}) {
  const [first] = requests;
  const haveSameVotes = requests.every((each) => each.approve_count === first.approve_count && each.required_approvals === first.required_approvals);
  const request = {...first, justification: [...new Set(requests.map((each) => each.justification))].join(' · '),
    required_approvals: haveSameVotes ? first.required_approvals : 0};
  const tags = [...levelTags(requests.flatMap(({summary}) => summary.tags)), different > 0 && tag(`${different} to review individually`, 'neutral')];
  return groupRow({...parts, path: pathOf(requests), request, action: similarAction(requests), tags}, `Approve ${requests.length}…`);
}

/**
 * @param {SetMember} entry The member that represents the set in a list. Its summary describes the whole set.
 * @param {{isCurrent: boolean, awaitsReply: boolean}} parts
 */
export function setRow(entry, {isCurrent, awaitsReply}) {
  const {summary} = entry;
  const hasValues = isReadyToReveal(entry) || Boolean(accessLeft(entry));
  const tags = [...levelTags(summary.tags), !(hasValues && entry.set.status === 'executed') && setStatusTag(entry.set, [entry]),
    hasValues && statusTag(entry), awaitsReply && tag('needs reply', 'warning'), tag('set', 'neutral')];
  // Hide the vote count, which is only that of one member.
  return groupRow({path: pathOf([entry]), request: {...entry, required_approvals: 0}, action: summary.action, place: visible(summary.place), tags, isCurrent},
    'Approve set…');
}
