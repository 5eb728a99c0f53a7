// Sets: requests for several secrets that are decided together. docs/reference/sets.md has the rules.
import {get} from './api.js';
import {tag} from './dom.js';
import {projectName} from './project_names.js';
import {hasFailedRollout, isOwn, levelTags, requesterName, reviewText, withLocalTimes} from './request_text.js';
import {visible} from './words.js';

/** From shared/api/request_set.h. This is also the maximum size of a batch. */
export const maxSetSize = 50;

/**
 * Returns the current members that the user can see, oldest first, with everything that a confirmation shows.
 * @param {string} id The set's ID.
 * @returns {Promise<SetMember[]>}
 */
export async function loadMembers(id) {
  const query = {set_id: id, limit: String(maxSetSize)};
  /** @type {SetMember[]} */
  const members = (await get('requests', {...query, with_summary: 'true'})).reverse();
  // Lists omit the votes, so finding the user's own takes a second call.
  const mayHaveOwnVote = members.some((each) => each.status === 'pending' && !each.may_decide && !isOwn(each));
  /** @type {AccessRequest[]} */
  const voted = mayHaveOwnVote ? await get('requests', {...query, decided_by_me: 'true'}) : [];
  return members.map((each) => ({...each, hasOwnApproval: each.status === 'pending' && voted.some((other) => other.id === each.id)}));
}

/**
 * Like `loadMembers`, but also loads what lists omit: what a correction changed, and the votes on a member with comments.
 * @param {string} id The set's ID.
 */
export async function loadMembersToDecide(id) {
  return Promise.all((await loadMembers(id)).map(async (each) => {
    if (!(each.status === 'pending' || each.may_review) || !(each.corrects_id || each.colleague_comments?.length)) return each;
    const {correction, approvals} = await get(`requests/${each.id}`);
    return {...each, correction, approvals};
  }));
}

/**
 * True for a pending member of a set of changes. The last vote writes the whole set, so a comment on such a member is relevant to every vote.
 * @param {AccessRequest} request
 */
export const holdsBackSet = ({set, type, status}) => set !== undefined && type === 'patch' && status === 'pending';

/** @param {RequestSet} set */
export const isSetOpen = ({counts}) => counts.pending + counts.approved > 0;

/**
 * True if a member failed, or if the set ended with only some of its members executed.
 * @param {RequestSet} set
 */
export function hasSetFailed(set) {
  const {executed, failed, unknown} = set.counts;
  return failed + unknown > 0 || !isSetOpen(set) && executed > 0 && executed < set.size;
}

/**
 * @param {RequestSet} set
 * @param {AccessRequest[]} members The members that are loaded.
 * @returns {Tone}
 */
export function setTone(set, members) {
  if (hasSetFailed(set) || members.some((each) => reviewText(each) || each.rollout_failure)) return 'bad';
  if (isSetOpen(set)) return set.counts.pending > 0 ? 'plain' : 'accent';
  if (set.counts.executed === set.size) return members.some((each) => each.undo) ? 'muted' : 'good';
  return set.counts.rejected > 0 ? 'bad' : 'muted';
}

/**
 * Describes the set's progress. Also mentions an open emergency review, which is why `setTone` can be red for a set that was written.
 * @param {RequestSet} set
 * @param {AccessRequest[]} members The members that are loaded.
 */
export const setProgressText = (set, members) =>
  withLocalTimes(set.progress_text) + (members.some(reviewText) ? ' The emergency approval still needs to be reviewed.' : '');

/**
 * Returns the set's status, or an empty string while it is waiting for votes.
 * @param {RequestSet} set
 */
function statusText(set) {
  const {size, counts} = set;
  const submitted = Object.values(counts).reduce((sum, count) => sum + count);
  if (hasSetFailed(set)) return `${counts.executed} of ${size} executed`;
  if (counts.pending > 0) return submitted < size ? `${submitted} of ${size} submitted` : '';
  if (counts.approved > 0) return 'approved';
  if (counts.executed === size) return 'executed';
  return counts.rejected > 0 ? 'rejected' : counts.cancelled > 0 ? 'withdrawn' : 'expired';
}

/**
 * Returns a tag about the whole set for a row that shows only one member, whose own status could hide another member's failure.
 * @param {RequestSet} set
 */
export const memberTag = (set) => hasSetFailed(set) ? tag(`set: ${statusText(set)}`, 'bad') : tag(`set of ${set.size}`, 'plain');

/**
 * Returns the tags of all members, and the status of the whole set.
 * @param {RequestSet} set
 * @param {AccessRequest[]} members
 */
export function setTags(set, members) {
  const awaitsReview = members.some(reviewText);
  // A failed rollout and an open review have their own red tags.
  const isPlain = (members.some(hasFailedRollout) || awaitsReview && set.counts.rejected === 0) && !hasSetFailed(set);
  const tone = isPlain ? 'plain' : setTone(set, members);
  const tags = members.flatMap(({summary}) => summary.tags).filter(({text}) => text !== 'waiting for its set' && !(awaitsReview && text === 'emergency'));
  return [...levelTags(tags), Boolean(statusText(set)) && tag(statusText(set), tone)];
}

/**
 * Returns the environment that the requests of a set or a batch share, or their store if they have none.
 * @param {AccessRequest} request Any one of the requests.
 */
export async function sharedPlace({target_scope: scope, location: where}) {
  const environment = [await projectName(scope.project_id), scope.environment].filter(Boolean).join('/');
  return visible(environment || where.cluster_name || 'the default store');
}

/**
 * @param {SetMember} member
 * @param {string} place
 */
export function setSentence(member, place) {
  return `${requesterName(member)} ${member.set.counts.pending > 0 ? 'wants' : 'requested'} to ${member.set.action} in ${place}.`;
}
