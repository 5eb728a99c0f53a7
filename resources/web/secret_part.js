// One secret in the form for several secrets: its keys and values, and its request.
import {Problem, isUnclear, poster} from './api.js';
import {button, fill, h, setText} from './dom.js';
import {Cancelled, ask, faultLine, messageOf, newId} from './forms.js';
import {keyRows} from './key_rows.js';
import {lockedSecretText} from './locked.js';
import {bodyOf, keysToCheck, targetOf} from './new_page.js';
import {follow} from './notices.js';
import {nowhere} from './place_fields.js';
import {previewer} from './preview.js';
import {progressText, warningRemarks} from './request_text.js';
import {addressOf} from './router.js';
import {keyModeOf} from './single_values.js';
import {isValueRefusal, problemsIn} from './value_checks.js';
import {typesWithValueKey, visible} from './words.js';

/** @typedef {'open' | 'sent' | 'left out'} PartState */
/** @typedef {Pick<Draft, 'keys' | 'justification'>} Entries */

export const valuesAreLost = 'The values you entered will be lost.';

/**
 * @param {SecretDetails} secret
 * @param {DraftKey[]} firstKeys
 * @param {{pause: number, changed: () => void}} page
 */
export function secretPart({secret_name: secretName, location: where, project_name: project, environment}, firstKeys, {pause, changed}) {
  const name = visible(secretName);
  const target = {ref: where.effective_ref,
    place: {...nowhere, provider: where.provider_type, cluster: where.cluster_name ?? '', mount: where.kv_mount ?? ''}};
  let post = poster();
  /** @type {PartState} */
  let state = 'open';
  let demand = '';
  // True once a response was lost, so the request may exist. A later error says nothing about that earlier call.
  let mayExist = false;
  let hasFailed = false;
  let hasBegun = firstKeys.length > 0;
  const keys = keyRows(firstKeys, () => preview.check());
  const preview = previewer(() => ({target: targetOf(target), keys: {type: 'patch', ...keysToCheck(keys.peek(), true)}}), showPreview, pause);
  const fault = faultLine();
  const title = h('h2', {id: newId(), tabindex: -1}, name);
  const leave = button('Leave out', async () => {
    const fields = [h('p', {}, valuesAreLost)];
    if (keys.hasValues() && !await ask({title: `Leave out ${name}?`, fields, submit: 'Leave out', isDangerous: true})) return;
    leaveOut('');
    title.focus();
  }, {'class': 'quiet', 'aria-label': `Leave out ${name}`});
  const body = h('div', {class: 'remarks', oninput: preview.check, onchange: preview.check}, keys.element, preview.element, fault);

  /** @param {RequestPreview} [found] */
  function showPreview(found) {
    if (state !== 'open') return;
    if (found?.is_locked) {
      leaveOut(lockedSecretText);
      return;
    }
    keys.show(found, keyModeOf(where.provider_type, found));
    demand = found?.justification_hint ?? demand;
    changed();
    // If the secret has exactly one key, prefill it. A single value's key is implied instead, except for malformed JSON, which the user must
    // explicitly choose to replace.
    if (hasBegun || found?.secret_keys.length !== 1 || keys.peek().length > 0 || found.secret_form !== 'keys') return;
    hasBegun = true;
    keys.take(found.secret_keys[0]);
  }

  /**
   * @param {PartState} last
   * @param {...Child} result Shown in place of the value fields.
   */
  function end(last, ...result) {
    state = last;
    preview.close();
    leave.remove();
    keys.clear();
    // Drop the old poster, because it keeps the body of a failed call, including the values.
    post = poster();
    fill(body, ...result);
    changed();
  }

  /** @param {string} why */
  function leaveOut(why) {
    end('left out', h('p', {class: `remark ${why ? 'accent' : 'muted'}`}, `Skipped. ${why}`),
      mayExist && h('p', {class: 'remark warning'}, 'A request for it may already exist. Check under “Mine”.'));
  }

  /**
   * Shows the error on this secret, and rethrows it if the remaining secrets would fail too.
   * @param {unknown} error
   * @param {boolean} mayHaveCreated
   */
  function explain(error, mayHaveCreated) {
    if (error instanceof Cancelled || error instanceof Problem && error.names('/justification')) throw error;
    mayExist = mayExist || mayHaveCreated;
    setText(fault, [mayExist && 'This request may or may not have been created.',
      mayHaveCreated && 'Resubmitting it unchanged will not create a duplicate.', messageOf(error)].filter(Boolean).join(' '));
    if (isUnclear(error)) throw error;
  }

  /** @param {AccessRequest} request */
  function showSent(request) {
    follow(request, !request.set);
    hasFailed = request.status === 'failed';
    const link = h('a', {href: addressOf(`requests/${request.id}`)}, hasFailed ? 'Show request' : 'Request created.');
    end('sent', hasFailed ? h('p', {class: 'remark bad'}, progressText(request), ' ', link) : h('p', {}, link, ' ', progressText(request)),
      ...warningRemarks(request));
  }

  const bodyFor = (/** @type {Entries} */ entered) => bodyOf({type: 'patch', ...target, ...entered});

  return {
    name,
    /** Identifies the secret's store and environment, which all members of a set must share. */
    home: JSON.stringify([where.provider_type, where.cluster_name, project, environment]),
    element: h('div', {'class': 'part', 'role': 'group', 'aria-labelledby': title.id}, h('div', {class: 'title'}, title, leave), body),
    target: targetOf(target),
    keys,
    preview,
    state: () => state,
    demand: () => demand,
    mayExist: () => mayExist,
    /** True if the request was created, but failed immediately. */
    hasFailed: () => hasFailed,
    /** In some stores, the right keys for a change depend on what the secret holds. */
    needsFreshPreview: typesWithValueKey.includes(where.provider_type),
    showSent,
    bodyFor,
    /**
     * Shows the result of checking the request. Returns the problems with its values, or undefined if the server would refuse it.
     * @param {Entries} entered
     * @param {unknown} [error]
     */
    showCheck(entered, error) {
      if (!error) return [];
      if (isValueRefusal(error)) return problemsIn(error, entered.keys, name);
      explain(error, false);
      return undefined;
    },
    clearError: () => setText(fault, ''),
    /** @param {Entries} entered */
    async send(entered) {
      try {
        showSent(await post('requests', bodyFor(entered)));
      } catch (error) {
        explain(error, isUnclear(error));
      }
    },
  };
}
