// The server's checks for common mistakes in values: the findings that approvers see, and the confirmation shown to whoever enters a value.
import {isProblem, keyAt} from './api.js';
import {h} from './dom.js';
import {Cancelled, Slip, ask} from './forms.js';
import {valueKey, visible} from './words.js';

/** @typedef {{label: string, text: string, input?: HTMLElement}} ValueProblem */

/**
 * @param {AccessRequest} request
 * @param {string} [key] Defaults to all keys.
 */
const findingsOf = (request, key) => (request.value_checks?.findings ?? []).filter((each) => key === undefined || each.key_name === key);

/**
 * @param {AccessRequest} request
 * @param {string} [key] Defaults to all keys.
 */
export const problemsOf = (request, key) => findingsOf(request, key).filter(({level}) => level !== 'info');

/**
 * Returns the findings to show after a key's state. A value without findings gets no “OK” mark, because it may still be wrong.
 * @param {AccessRequest} request
 * @param {string} key
 */
export function findingMarks(request, key) {
  return findingsOf(request, key).flatMap(({level, text}, at) =>
    [at > 0 ? ' · ' : ' ', level === 'info' ? h('span', {class: 'hint'}, text) : h('strong', {class: 'finding warning'}, text)]);
}

/**
 * True if the server refused a body because of its value checks. The routes that take `check_values` have no other precondition.
 * @param {unknown} error
 * @returns {error is import('./api.js').Problem}
 */
export const isValueRefusal = (error) => isProblem(error, 'precondition_failed') && error.errors.length > 0;

/**
 * Returns the problems for which the server refused a body with `check_values`, and throws any other error.
 * @param {unknown} error
 * @param {DraftKey[]} keys The keys that were sent. The user has already confirmed the empty ones.
 * @param {string} [secret] The secret's name, if the form has several.
 * @returns {ValueProblem[]}
 */
export function problemsIn(error, keys, secret) {
  if (!isValueRefusal(error)) throw error;
  return error.errors.flatMap(({pointer, detail}) => {
    const key = keyAt(pointer) ?? keys[0].key;
    const sent = keys.find((each) => each.key === key);
    // Don't label a single value with its key, which the user never typed.
    const isSingle = keys.length === 1 && key === valueKey;
    return sent?.value === '' ? [] : [{label: [secret, !isSingle && visible(key)].filter(Boolean).join(' ') || 'Value', text: detail, input: sent?.input}];
  });
}

/**
 * Shows the problems. Unless the user wants to send the values anyway, marks their fields and throws an error for the first.
 * @param {ValueProblem[]} problems
 */
export async function confirmProblems(problems) {
  if (problems.length === 0) return;
  const isOne = new Set(problems.map(({label}) => label)).size === 1;
  const fields = [h('ul', {class: 'remarks'}, ...problems.map(({label, text}) => h('li', {class: 'remark warning'}, h('code', {}, label), ': ', text))),
    h('p', {}, `If you continue, approvers will see ${problems.length === 1 ? 'this result' : 'these results'}, but never a hidden value.`)];
  const title = isOne ? 'This value may be wrong' : 'These values may be wrong';
  if (await ask({title, fields, submit: 'Send anyway', cancel: 'Go back'})) return;
  for (const {input} of problems) input?.setAttribute('aria-invalid', 'true');
  const [{label, text, input}] = problems;
  throw input ? new Slip(input, `${label}: ${text}`) : new Cancelled();
}

/**
 * Returns a function that sends a body with `check_values`. If the server finds a problem, it asks the user, and then resends the body without the
 * check.
 * @param {(path: string, body: object) => Promise<any>} post
 */
export function checkingPoster(post) {
  // The body that the user has confirmed. If the response is lost, the retry must skip the check, which would change the Idempotency-Key and create a
  // duplicate.
  let confirmed = '';
  return async (/** @type {string} */ path, /** @type {object} */ body, /** @type {DraftKey[]} */ keys) => {
    const text = JSON.stringify([path, body]);
    if (text !== confirmed) {
      try {
        return await post(path, {...body, check_values: true});
      } catch (error) {
        await confirmProblems(problemsIn(error, keys));
      }
    }
    confirmed = text;
    const result = await post(path, body);
    // Clear our copy, because it contains the values.
    confirmed = '';
    return result;
  };
}
