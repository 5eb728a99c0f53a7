// Inbox rows that stand for several requests: a set, or a batch of similar ones.
import {actionOfBatch, alikePath} from './alike_requests.js';
import {button, h, tag} from './dom.js';
import {rowLink} from './request_rows.js';
import {isReadyToReveal, levelTags} from './request_text.js';
import {navigate} from './router.js';
import {inPageOrder} from './set_panel.js';
import {setTags} from './sets.js';

/**
 * Returns the members that no correction has replaced, or all of them if that would leave none.
 * @param {AccessRequest[]} members
 */
function currentOf(members) {
  const current = members.filter((each) => !each.corrected_by_id);
  return current.length > 0 ? current : members;
}

/**
 * Returns the path that a row links to. A set's row links to the member that most needs attention.
 * @param {AccessRequest[]} members The requests in one row.
 */
export function pathOf(members) {
  if (members.length > 1 && !members[0].set) return alikePath(members[0]);
  const oldestFirst = [...currentOf(members)].sort((one, other) => Date.parse(one.created_at) - Date.parse(other.created_at));
  return `requests/${inPageOrder(oldestFirst)[0].id}`;
}

/**
 * Builds the row for a set or batch. It shows every member's reason, but only shows the vote count if it is the same for all of them.
 * @param {AccessRequest[]} members
 * @param {Omit<import('./request_rows.js').RowParts, 'path' | 'request'>} parts
 */
function groupRow(members, parts) {
  const [first] = members;
  const path = pathOf(members);
  const haveSameVotes = members.every((each) => each.approve_count === first.approve_count && each.required_approvals === first.required_approvals);
  const request = {...first, justification: [...new Set(members.map((each) => each.justification))].join(' · '),
    required_approvals: haveSameVotes ? first.required_approvals : 0};
  const decidable = members.filter((each) => each.may_decide).length;
  return h('li', {class: decidable > 0 && 'set'}, rowLink({...parts, path, request}),
    decidable > 0 && button(`Approve ${decidable}…`, () => navigate(path, {state: 'approve'}), {'data-key': `approve ${path}`}));
}

/**
 * @param {AccessRequest[]} members
 * @param {{place: string, isCurrent: boolean, different: number}} parts `different` counts the similar requests that were left out.
 */
export function batchRow(members, {different, ...parts}) {
  return groupRow(members, {...parts, action: actionOfBatch(members),
    tags: [...levelTags(members.flatMap(({summary}) => summary.tags)), different > 0 && tag(`${different} to review individually`, 'plain')]});
}

/**
 * @param {RequestSet} set
 * @param {AccessRequest[]} listed Its members in this list.
 * @param {{place: string, isCurrent: boolean, awaitsReply: boolean}} parts
 */
export function setRow(set, listed, {awaitsReply, ...parts}) {
  const members = currentOf(listed);
  return groupRow(members, {...parts, action: set.action, tags: [...setTags(set, members), awaitsReply && tag('needs reply', 'warning'),
    members.some(isReadyToReveal) && tag('ready to reveal', 'accent'), tag('set', 'plain')]});
}
