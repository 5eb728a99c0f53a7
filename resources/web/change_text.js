// What an undo does. From shared/api/change_text.cpp.
import {visible} from './words.js';

/** @param {string} [versionBefore] That of the undone change. */
export function undoEffect(versionBefore) {
  if (!versionBefore || versionBefore === '0') return 'The change has created the secret, so its keys are removed. The secret stays.';
  return `The keys get their values of version ${visible(versionBefore)} back. Keys that the change has added are removed. Nobody sees the values.`;
}
