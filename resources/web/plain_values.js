// Secrets that hold one plain value instead of keys, such as most parameters.
import {h} from './dom.js';
import {Cancelled, ask} from './forms.js';
import {keySummary} from './key_changes.js';
import {warningText} from './request_text.js';
import {parameterType, valueKey} from './words.js';

/**
 * Returns what a change without a key means. `single`: the secret holds one value, so no other key is possible. `implied`: the plain value,
 * although keys are possible too. `keys`: nothing, so the user must name a key.
 * @param {string} provider
 * @param {RequestPreview} [preview]
 * @returns {KeyMode}
 */
export function keyModeOf(provider, preview) {
  // Malformed JSON counts as text, but replacing it would drop the keys inside.
  if (preview?.secret_form === 'keys' || preview?.warnings.includes('malformed_json')) return 'keys';
  if (preview?.secret_form) return 'single';
  return provider === parameterType ? 'implied' : 'keys';
}

/**
 * Returns what the user must confirm before a change is sent with these keys, or nothing.
 * @param {DraftKey[]} keys
 * @param {RequestPreview} [preview] For these keys.
 */
export function keyDoubt(keys, preview) {
  if (preview?.warnings.includes('creates_json')) return warningText(preview, 'creates_json');
  return keyModeOf('', preview) === 'single' && keys.some(({key}) => key !== valueKey) ? keySummary(preview?.key_changes) : '';
}

/** @param {{name: string, text: string}[]} secrets Each with the result of `keyDoubt`. Throws Cancelled unless the user wants these keys. */
export async function confirmKeys(secrets) {
  const fields = secrets.filter(({text}) => text).map(({name, text}) => h('p', {class: 'remark warning'}, h('strong', {}, name), ' ', text));
  if (fields.length > 0 && !await ask({title: 'Use these keys?', fields, submit: 'Use these keys', cancel: 'Go back'})) throw new Cancelled();
}
