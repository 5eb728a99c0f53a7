// What the pages say about a request that removes keys, replaces the whole secret or undoes a change. From shared/api/change_text.cpp.
import {counted, visible} from './words.js';

/** @param {AccessRequest} request Returns nothing if it only writes or reads values. */
export function changeText(request) {
  const removed = request.removed_keys?.length ?? 0;
  const others = request.target_keys.length - removed;
  if (request.undoes_id) return `Undo a change of ${counted(others, 'key')}`;
  if (request.target_provider_config?.wholeValue) return 'Replace the whole content';
  if (removed === 0) return '';
  return `${others > 0 ? `Write ${counted(others, 'value')} and remove` : 'Remove'} ${counted(removed, 'key')}`;
}

/** @param {string} [versionBefore] That of the undone change. */
export function undoEffect(versionBefore) {
  if (!versionBefore || versionBefore === '0') return 'The change has created the secret, so its keys are removed. The secret stays.';
  return `The keys get their values of version ${visible(versionBefore)} back. Keys that the change has added are removed. Nobody sees the values.`;
}
