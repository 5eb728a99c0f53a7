// Sets: requests for several secrets that are decided together. docs/reference/sets.md has the rules.
import {inspect} from './api.js';
import {tag} from './dom.js';
import {projectName} from './project_names.js';
import {hasFailedRollout, reviewText, statusName, withLocalTimes} from './request_text.js';
import {visible} from './words.js';

/** From shared/api/request_set.h. One decision covers at most this many requests, too. */
export const maxSetSize = 50;

/**
 * Loads what a set's page shows. A preview has it all, with the most serious members first, even for a user who can't decide anything.
 * @param {SetMember} member
 * @returns {Promise<WholeSet>}
 */
export async function loadWholeSet({set, emergency}) {
  /** @type {DecisionPreview} */
  const {sentence, concerns, items} = await inspect('decisions/preview', {action: emergency ? 'review' : 'approve', request_ids: [set.id]});
  return {sentence, concerns, members: items.map(({request}) => /** @type {SetMember} */ (request)).filter((each) => !each.corrected_by_id)};
}

/** @param {RequestSet} set */
export const isSetOpen = ({status}) => status === 'pending' || status === 'approved';

/**
 * True if a member failed, or if the set ended with only some of its members executed. Only then does the server give it a special label.
 * @param {RequestSet} set
 */
export const hasSetFailed = (set) => Boolean(set.status_text);

/** @type {Record<string, Tone | undefined>} */
const tones = {pending: 'neutral', approved: 'accent', executed: 'good', rejected: 'bad'};

/**
 * @param {RequestSet} set
 * @param {AccessRequest[]} members The members that are loaded.
 * @returns {Tone}
 */
export function setTone(set, members) {
  if (hasSetFailed(set) || members.some((each) => reviewText(each) || each.rollout_failure)) return 'bad';
  return set.status === 'executed' && members.some((each) => each.undo) ? 'muted' : tones[set.status] ?? 'muted';
}

/**
 * Describes the set's progress. Also mentions an open emergency review, which is why `setTone` can be red for a set that was written.
 * @param {RequestSet} set
 * @param {AccessRequest[]} members The members that are loaded.
 */
export const setProgressText = (set, members) =>
  withLocalTimes(set.progress_text) + (members.some(reviewText) ? ' The emergency approval still needs to be reviewed.' : '');

/**
 * Returns a tag for the status of the whole set, unless it is simply waiting for votes.
 * @param {RequestSet} set
 * @param {AccessRequest[]} members The members that are loaded.
 */
export function setStatusTag(set, members) {
  if (set.status_text) return tag(set.status_text, 'bad');
  // A failed rollout and an open review have their own red tags.
  const isNeutral = set.status !== 'rejected' && members.some((each) => hasFailedRollout(each) || reviewText(each));
  return set.status !== 'pending' && tag(statusName(set.status), isNeutral ? 'neutral' : setTone(set, members));
}

/**
 * Returns the environment that similar requests or the members of a set share, or their store if they have none.
 * @param {AccessRequest} request Any one of the requests.
 */
export async function sharedPlace({target_scope: scope, location: where}) {
  const environment = [await projectName(scope.project_id), scope.environment].filter(Boolean).join('/');
  return visible(environment || where.cluster_name || 'the default store');
}
