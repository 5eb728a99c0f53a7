// Submits the secrets of a form as one set, and withdraws it if any of them fails.
import {get, isUnclear, poster} from './api.js';
import {messageOf} from './forms.js';
import {me} from './session.js';
import {isSetOpen} from './sets.js';

/** @typedef {{name: string, send: (link: {set_size: number} | {set_id: string}) => Promise<AccessRequest>}} Member */

/**
 * Withdraws a set. Throws unless it has ended with nothing written.
 * @param {string} id The set's ID.
 */
async function withdraw(id) {
  try {
    await poster()(`requests/${id}/cancel`, {actor_id: me().id});
  } catch (error) {
    /** @type {SetMember} */
    const {set} = await get(`requests/${id}`);
    if (isSetOpen(set) || set.counts.executed + set.counts.unknown > 0) throw error;
  }
}

/** @param {() => boolean} isAbandoned True once the user has left the form. */
export function setSubmitter(isAbandoned) {
  /** The ID of a set that could not be withdrawn yet. */
  let leftOver = '';

  /** Withdraws a partly submitted set. Runs before anything else is submitted, so that no secret gets two requests. */
  async function withdrawLeftOver() {
    if (!leftOver) return;
    await withdraw(leftOver).catch((error) => Promise.reject(
      new Error(`Part or all of the set was submitted, and it could not be withdrawn. Check it under “Mine”. ${messageOf(error)}`)));
    leftOver = '';
  }

  /**
   * @param {Member[]} members
   * @returns {Promise<AccessRequest[]>}
   */
  async function submit(members) {
    /** @type {AccessRequest[]} */
    const made = [];
    try {
      for (const {send} of members) {
        if (isAbandoned()) throw new Error('You left the form.');
        made.push(await send(made.length === 0 ? {set_size: members.length} : {set_id: made[0].id}));
      }
      return made;
    } catch (error) {
      leftOver = made[0]?.id ?? '';
      await withdrawLeftOver();
      const outcome = made.length > 0 ? 'The set was withdrawn, so nothing will be written.'
        : isUnclear(error) ? 'Nothing will be written. Resubmitting the form unchanged will not create a duplicate.' : 'Nothing was submitted.';
      throw new Error(`Could not submit ${members[made.length].name}. ${messageOf(error)} ${outcome}`, {cause: error});
    }
  }

  return {submit, withdrawLeftOver};
}
