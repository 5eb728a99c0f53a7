// Secrets that hold a single value instead of keys, such as most parameters.
import {h} from './dom.js';
import {Cancelled, ask} from './forms.js';
import {keySummary} from './key_changes.js';
import {warningText} from './request_text.js';
import {parameterType, valueKey} from './words.js';

/**
 * Returns how to interpret a change that names no key:
 * - `single`: the secret holds one value, so no other key is possible.
 * - `implied`: it means a single value, although keys are possible too.
 * - `keys`: it is invalid, so the user must name a key.
 * @param {string} provider
 * @param {RequestPreview} [preview]
 * @returns {KeyMode}
 */
export function keyModeOf(provider, preview) {
  // Malformed JSON is reported as text, but require a key anyway, because replacing it would drop the keys inside.
  if (preview?.secret_form === 'keys' || preview?.warnings.includes('malformed_json')) return 'keys';
  if (preview?.secret_form) return 'single';
  return provider === parameterType ? 'implied' : 'keys';
}

/**
 * Returns the warning that the user must confirm before a change with these keys is sent, or an empty string.
 * @param {DraftKey[]} keys
 * @param {RequestPreview} [preview] The preview for these keys.
 */
export function keyDoubt(keys, preview) {
  if (preview?.warnings.includes('creates_json')) return warningText(preview, 'creates_json');
  return keyModeOf('', preview) === 'single' && keys.some(({key}) => key !== valueKey) ? keySummary(preview?.key_changes) : '';
}

/**
 * Asks the user to confirm any doubtful keys, and throws Cancelled if they decline.
 * @param {{name: string, text: string}[]} secrets `text` is the result of `keyDoubt`.
 */
export async function confirmKeys(secrets) {
  const fields = secrets.filter(({text}) => text).map(({name, text}) => h('p', {class: 'remark warning'}, h('strong', {}, name), ' ', text));
  if (fields.length > 0 && !await ask({title: 'Use these keys?', fields, submit: 'Use these keys', cancel: 'Go back'})) throw new Cancelled();
}
