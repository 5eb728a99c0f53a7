// Shows requests as two-line rows. The requester and the secret are never truncated, but the reason may be.
import {h, tag} from './dom.js';
import {isOwn, requesterName, secretText, statusTag, summaryTags} from './request_text.js';
import {addressOf} from './router.js';
import {exact, shortAge, timeLeft} from './time.js';

/** The maximum number of items that the API returns at once. */
export const maxListSize = 1000;
/** Add this to the query of any list that is shown as rows. */
export const withSummary = {with_summary: 'true'};

/**
 * @typedef {object} RowParts
 * @property {string} path The page that the row links to.
 * @property {AccessRequest} request Provides the requester, the reason and the age.
 * @property {string} action
 * @property {string} place
 * @property {Child[]} tags
 * @property {boolean} [isCurrent]
 */

/** @param {AccessRequest} request */
function votes({status, approve_count: given, required_approvals: needed, quorum}) {
  const title = `${given} of ${needed} approvals${quorum?.waits_for ? `, waiting for ${quorum.waits_for}` : ''}`;
  return status === 'pending' && needed > 0 && h('span', {'role': 'img', 'aria-label': title, title}, `${given} of ${needed}`);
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
 * @param {boolean} [awaitsReply] True if this is the user's own request and they have yet to reply to a comment.
 */
export function row(request, isCurrent, awaitsReply) {
  const tags = request.summary.tags.filter(({code}) => !awaitsReply || code !== 'comment');
  return h('li', {}, rowLink({path: `requests/${request.id}`, request, action: request.summary.action, place: secretText(request), isCurrent,
    tags: [awaitsReply && tag('needs reply', 'warning'), ...summaryTags({...request, summary: {...request.summary, tags}}), statusTag(request)]}));
}

/** @param {string} title */
export function section(title) {
  const list = h('ul', {class: 'rows'});
  return {list, element: h('section', {hidden: true}, h('h2', {}, title), list)};
}
