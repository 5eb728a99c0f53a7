// Texts that describe what an undo does. They mirror shared/api/change_text.cpp.
import {visible} from './words.js';

export const restoreEffect = 'Restoring brings back the deleted secret and its values.';

/**
 * Returns the sentence that follows an undo's effect, unless a warning says the opposite.
 * @param {string[]} warnings
 */
export const secrecyText = (warnings) => warnings.includes('exposes_hidden_value') ? '' : ' No one sees the hidden values.';

/** @param {string} [versionBefore] The secret's version before the change that is being undone. */
export function undoEffect(versionBefore) {
  if (!versionBefore || versionBefore === '0') {
    return 'The change created the secret, so undoing it removes its keys. The secret itself is kept.';
  }
  return `Undoing reverts the keys to their values in version ${visible(versionBefore)} and removes any keys that the change added.`;
}

/**
 * Describes the effect of a restore, or of an undo whose key list doesn't already show it. Returns a falsy value for other requests.
 * @param {AccessRequest} request
 */
export function undoText({restores_secret: restores, undone, key_changes: changes, warnings}) {
  const effect = restores ? restoreEffect : !changes?.keys.length && undone && undoEffect(undone.version_before);
  return effect && effect + secrecyText(warnings);
}
