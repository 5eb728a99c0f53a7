// Checks and submits whole sets. The server creates all members or none.
import {Problem, isUnclear, poster, problemFrom, sizeOf} from './api.js';

/** @typedef {{preview?: RequestPreview, undo_preview?: UndoPreview, problem?: Problem}} MemberCheck */

/**
 * @param {string} type
 * @param {object[]} requests The bodies that the members would have as single requests.
 */
function setBody(type, requests) {
  const body = {type, requests};
  // Check the size here, because the server would just close the connection, and the browser wouldn't say why.
  if (sizeOf(body) > 8 * 1024 * 1024) throw new Error('These values are too large for one set (the limit is about 6 MiB). Split them across several sets.');
  return body;
}

/**
 * Returns what the server finds for each member, without creating anything.
 * @param {Parameters<typeof setBody>} members
 * @returns {Promise<MemberCheck[]>}
 */
export async function checkSet(...members) {
  const checked = await poster()('request-sets/check', setBody(...members));
  return checked.members.map((/** @type {any} */ each) => ({...each, problem: each.problem && problemFrom(each.problem)}));
}

/**
 * Loads the previews of a set's changes with one call.
 * @type {import('./preview.js').PreviewLoader}
 */
export async function previewSet(questions) {
  const requests = questions.map(({target, keys: {target_keys: names, removed_keys: removed = []}}) =>
    ({...target, key_values: Object.fromEntries(names.map((name) => [name, removed.includes(name) ? {remove: true} : '']))}));
  // Ignore a malformed member here. Checking the whole form later shows the error at its secret.
  const checks = await checkSet('patch', requests).catch((error) => refusedMemberOf(error) ? [] : Promise.reject(error));
  return questions.map((_, at) => checks[at]?.preview);
}

/**
 * Returns the position of the member that the server refused, and the error that it would have caused as a single request.
 * @param {unknown} error
 */
export function refusedMemberOf(error) {
  if (!(error instanceof Problem)) return undefined;
  const at = /^\/requests\/(\d+)/.exec(error.errors[0]?.pointer ?? '')?.[1];
  if (at === undefined) return undefined;
  const prefix = `/requests/${at}`;
  const errors = error.errors.filter(({pointer}) => `${pointer}/`.startsWith(`${prefix}/`))
    .map(({pointer, detail}) => ({pointer: pointer.slice(prefix.length), detail}));
  return {at: Number(at), problem: new Problem(error.code, error.message, errors)};
}

/** Submits the set of one form. Resubmitting it unchanged reuses the Idempotency-Key. */
export function setSubmitter() {
  const post = poster();
  // True once a response was lost. A later error says nothing about that earlier call.
  let mayExist = false;
  return {
    /**
     * @param {Parameters<typeof setBody>} members
     * @returns {Promise<AccessRequest[]>}
     */
    async submit(...members) {
      try {
        return await post('request-sets', setBody(...members));
      } catch (error) {
        if (!isUnclear(error)) throw error;
        mayExist = true;
        throw new Error('The set may or may not have been submitted. Resubmitting it unchanged will not create a duplicate. ' +
          `${/** @type {Problem} */ (error).message}`, {cause: error});
      }
    },
    /** Returns the sentence that introduces a refusal. */
    outcomeText: () => mayExist ? 'Your earlier attempt may have created the set. Check under “Mine”.' : 'Nothing was submitted.',
  };
}
