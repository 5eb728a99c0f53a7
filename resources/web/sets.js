// Sets: requests for several secrets that are decided together. docs/reference/sets.md has the rules.
import {get} from './api.js';
import {tag} from './dom.js';
import {projectName} from './project_names.js';
import {hasFailedRollout, levelTags, requesterName, reviewText} from './request_text.js';
import {visible} from './words.js';

/** From shared/api/request_set.h. This is also the maximum size of a batch. */
export const maxSetSize = 50;

/**
 * Returns the current members that the user can see, oldest first, with everything that a confirmation shows.
 * @param {string} id The set's ID.
 * @returns {Promise<SetMember[]>}
 */
export async function loadMembers(id) {
  return (await get('requests', {set_id: id, with_summary: 'true', limit: String(maxSetSize)})).reverse();
}

/**
 * Like `loadMembers`, but also loads what each pending correction changed, which lists omit.
 * @param {string} id The set's ID.
 */
export async function loadMembersToDecide(id) {
  return Promise.all((await loadMembers(id)).map(async (each) =>
    each.corrects_id && each.status === 'pending' ? {...each, correction: (await get(`requests/${each.id}`)).correction} : each));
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
  const tone = members.some(hasFailedRollout) && !hasSetFailed(set) ? 'plain' : setTone(set, members);
  const tags = members.flatMap(({summary}) => summary.tags).filter(({text}) => text !== 'waiting for its set');
  return [...levelTags(tags), Boolean(statusText(set)) && tag(statusText(set), tone)];
}

/**
 * Returns the environment that the requests of a set or a batch share, or their store if they have none.
 * @param {AccessRequest} request Any one of the requests.
 */
export async function sharedPlace({target_scope: scope, location: where}) {
  const environment = [await projectName(scope.project_id), scope.environment].filter(Boolean).join('/');
  return visible(environment || where.cluster_name || 'the unnamed store');
}

/**
 * @param {SetMember} member
 * @param {string} place
 */
export function setSentence(member, place) {
  return `${requesterName(member)} ${member.set.counts.pending > 0 ? 'wants' : 'requested'} to ${member.set.action} in ${place}.`;
}
