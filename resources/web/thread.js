// A request's thread: what has happened, as described by the server, followed by the approvals that are still missing.
import {h} from './dom.js';
import {prose} from './links.js';
import {timeAgo} from './request_facts.js';
import {isSetUnfinished, reviewText} from './request_text.js';
import {counted, nameText, withoutDirections} from './words.js';

/** @type {Record<string, Tone | undefined>} Keyed by audit action. */
const tones = {'request.approve': 'good', 'request.reject': 'bad', 'request.emergency': 'bad', 'request.comment': 'warning'};

/**
 * @param {TimelineEvent} event
 * @param {AccessRequest} request
 */
function happened({type, status, text = '', quote, at}, request) {
  const tone = status === 'success' ? tones[type] ?? 'muted' : 'bad';
  return h('li', {class: tone === 'good' && (reviewText(request) || isSetUnfinished(request)) ? 'muted' : tone},
    h('p', {}, withoutDirections(text), ' ', timeAgo(at)), quote && prose(quote));
}

/**
 * @param {string} text
 * @param {string} [hint]
 */
const missing = (text, hint) => h('li', {class: 'muted missing'}, h('p', {}, text), hint && h('p', {class: 'hint'}, hint));

/**
 * @param {string[]} names
 * @param {boolean} hasMore
 */
const whoCan = (names, hasMore) => names.length > 0 ? `Can approve: ${names.map(nameText).join(', ')}${hasMore ? ' and others' : ''}`
  : 'No one can approve.';

/** @param {AccessRequest} request */
function stillMissing({status, quorum, possible_approvers: possible, emergency, approve_count: given, required_approvals: needed}) {
  if (emergency && !emergency.reviewed_at) {
    const reviewers = (emergency.reviewers ?? []).map(nameText).join(', ');
    return [missing('Review pending',
      reviewers ? `Can be closed by: ${reviewers}`
        : 'No one can close it. Ask an administrator to make someone else an approver for this request.')];
  }
  if (status !== 'pending' || given >= needed) return [];
  if (!quorum) {
    const names = possible?.people.map((each) => each.display_name);
    return [missing(`Needs ${counted(needed - given, given > 0 ? 'more approval' : 'approval')}`, names && whoCan(names.slice(0, 8), names.length > 8))];
  }
  return quorum.groups.filter((group) => group.is_open).map((group) =>
    missing(`Needs ${counted(group.min_approvers, 'approval')}${group.role_name ? ` from “${nameText(group.role_name)}”` : ''}`,
      whoCan(group.approvers, group.has_more_approvers)));
}

/**
 * @param {AccessRequest} request
 * @param {TimelineEvent[]} events
 */
export function threadItems(request, events) {
  const comments = events.filter(({type}) => type === 'request.comment');
  const isColleagues = (/** @type {TimelineEvent} */ event) => request.colleague_comments?.some(({id}) => id === event.data?.comment_id);
  // Leave out the submission and each colleague's latest comment, which the page shows further up. Once a comment has a reply, keep it in the thread
  // for context.
  const isShownAbove = (/** @type {TimelineEvent} */ event) => event.type === 'request.submit' ||
    comments.includes(event) && comments.slice(comments.indexOf(event)).every(isColleagues);
  return [...events.filter((event) => event.text && !isShownAbove(event)).map((event) => happened(event, request)), ...stillMissing(request)];
}
