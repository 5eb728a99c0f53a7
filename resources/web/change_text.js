// Texts that describe what an undo does. They mirror shared/api/change_text.cpp.
import {visible} from './words.js';

export const secrecyText = 'No one sees the values, except those of plain keys.';
export const restoreEffect = `Restoring brings back the deleted secret and its values. ${secrecyText}`;

/** @param {string} [versionBefore] The secret's version before the change that is being undone. */
export function undoEffect(versionBefore) {
  if (!versionBefore || versionBefore === '0') {
    return 'The change created the secret, so undoing it removes its keys. The secret itself is kept.';
  }
  return `Undoing reverts the keys to their values in version ${visible(versionBefore)} and removes any keys that the change added. ${secrecyText}`;
}

/**
 * Describes the effect of a restore, or of an undo whose key list doesn't already show it. Returns a falsy value for other requests.
 * @param {AccessRequest} request
 */
export function undoText({restores_secret: restores, undone, key_changes: changes}) {
  return restores ? restoreEffect : !changes?.keys.length && undone && undoEffect(undone.version_before);
}
