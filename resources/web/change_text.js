// What an undo does. From shared/api/change_text.cpp.
import {visible} from './words.js';

export const restoreEffect = 'Restoring brings back the deleted secret and its values. No one sees the values.';

/** @param {string} [versionBefore] That of the undone change. */
export function undoEffect(versionBefore) {
  if (!versionBefore || versionBefore === '0') {
    return 'The change created the secret, so undoing it removes its keys. The secret itself is kept.';
  }
  return `Undoing reverts the keys to their values in version ${visible(versionBefore)} and removes any keys that the change added. ` +
    'No one sees the values.';
}

/** @param {AccessRequest} request Returns nothing unless it is an undo whose keys don't show what happens to them. */
export function undoText({restores_secret: restores, undone, key_changes: changes}) {
  return restores ? restoreEffect : !changes?.keys.length && undone && undoEffect(undone.version_before);
}
