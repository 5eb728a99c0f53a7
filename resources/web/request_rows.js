// Requests as rows of two lines. The person and the secret are never cut; the reason may be.
import {h, tag} from './dom.js';
import {isOwn, requesterName, secretText, statusTag, summaryTags} from './request_text.js';
import {addressOf} from './router.js';
import {memberTag} from './sets.js';
import {exact, shortAge, timeLeft} from './time.js';
import {counted} from './words.js';

/** The most that the API returns at once. */
export const maxListSize = 1000;
/** For the query of each list that gives rows. */
export const withSummary = {with_summary: 'true'};

/**
 * @typedef {object} RowParts
 * @property {string} path Where the row leads.
 * @property {AccessRequest} request Gives the person, the reason and the age.
 * @property {string} action
 * @property {string} place
 * @property {Child[]} tags
 * @property {boolean} [isCurrent]
 */

/** @param {AccessRequest} request */
function votes({status, approve_count: given, required_approvals: needed, quorum, set}) {
  const title = `${given} of ${needed} approvals${quorum?.waits_for ? `, waiting for ${quorum.waits_for}` : ''}`;
  // The row of a set also counts secrets.
  const text = `${given} of ${set ? counted(needed, 'approval') : needed}`;
  return status === 'pending' && needed > 0 && h('span', {'role': 'img', 'aria-label': title, title}, text);
}

/** @param {RowParts} parts */
export function rowLink({path, request, action, place, tags, isCurrent = false}) {
  const {values_expire_at: end, created_at: start} = request;
  return h('a', {'class': 'row', 'href': addressOf(path), 'data-key': path, 'aria-current': isCurrent && 'true'},
    h('span', {class: 'what'}, !isOwn(request) && h('span', {class: 'person', title: request.requester_email}, requesterName(request)),
      !isOwn(request) && ' · ', h('span', {class: 'action'}, action), ' ', h('strong', {}, place)),
    h('span', {class: 'when'}, votes(request), ' ', h('time', {datetime: start, title: exact(start)}, end ? `${timeLeft(end)} left` : shortAge(start))),
    h('span', {class: 'second'}, h('span', {class: 'why', dir: 'auto'}, request.justification), h('span', {class: 'tags'}, ...tags)));
}

/**
 * @param {AccessRequest} request
 * @param {boolean} [isCurrent]
 * @param {boolean} [awaitsReply] The user requested it, and has yet to answer a comment.
 */
export function row(request, isCurrent, awaitsReply) {
  const tags = request.summary.tags.filter(({code}) => !awaitsReply || code !== 'comment');
  return h('li', {}, rowLink({path: `requests/${request.id}`, request, action: request.summary.action, place: secretText(request), isCurrent,
    tags: [awaitsReply && tag('needs reply', 'warning'), ...summaryTags({...request, summary: {...request.summary, tags}}),
      statusTag(request), request.set && memberTag(request.set)]}));
}

/** @param {string} title */
export function section(title) {
  const list = h('ul', {class: 'rows'});
  return {list, element: h('section', {hidden: true}, h('h2', {}, title), list)};
}
