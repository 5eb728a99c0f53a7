// What an undo does. From shared/api/change_text.cpp.
import {visible} from './words.js';

export const restoreEffect = 'The deleted secret comes back with its values. Nobody sees the values.';

/** @param {string} [versionBefore] That of the undone change. */
export function undoEffect(versionBefore) {
  if (!versionBefore || versionBefore === '0') return 'The change has created the secret, so its keys are removed. The secret stays.';
  return `The keys get their values of version ${visible(versionBefore)} back. Keys that the change has added are removed. Nobody sees the values.`;
}

/** @param {AccessRequest} request Returns nothing unless it is an undo. */
export const undoText = (request) => request.restores_secret ? restoreEffect : request.undone && undoEffect(request.undone.version_before);
