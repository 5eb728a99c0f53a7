// Values that come from a file or go to one, byte for byte.
import {textOf} from './bytes.js';
import {h} from './dom.js';
import {messageOf} from './forms.js';
import {visible} from './words.js';

/** The server's limit for one value. */
const largestValue = 1024;

/**
 * A button that asks for a file.
 * @param {(bytes: Uint8Array, name: string) => void} take The name is in quotes. It may throw an error for the person.
 * @param {(message: string) => void} refuse
 * @param {number} [maxKiB] A larger file is not read.
 */
export function fileButton(take, refuse, maxKiB = largestValue) {
  const input = h('input', {type: 'file', hidden: true});
  input.addEventListener('change', async () => {
    const file = input.files?.[0];
    if (!file) return;
    const name = `“${visible(file.name)}”`;
    try {
      if (file.size > maxKiB * 1024) throw new Error(`${name} is larger than ${maxKiB === largestValue ? '1 MiB' : `${maxKiB} KiB`}. Choose another file.`);
      take(new Uint8Array(await file.arrayBuffer()), name);
    } catch (error) {
      refuse(error instanceof DOMException ? `Could not read ${name}. ${error.message}` : messageOf(error));
    }
    // Otherwise, the same file could not be chosen again.
    input.value = '';
  });
  return h('span', {}, h('button', {'type': 'button', 'class': 'quiet', 'aria-label': 'Load file…', 'onclick': () => input.click()},
    h('span', {class: 'long'}, 'Load file…'), h('span', {class: 'short'}, 'File…')), input);
}

/**
 * @param {Uint8Array} bytes
 * @param {string} name
 */
export function refuseEmpty(bytes, name) {
  if (bytes.length === 0) throw new Error(`${name} is empty. Choose another file.`);
}

/**
 * Reads UTF-8, and UTF-16 with a byte order mark, as PowerShell writes it. A guess would change letters.
 * @param {Uint8Array} bytes
 * @param {string} name
 */
export function fileText(bytes, name) {
  refuseEmpty(bytes, name);
  const mark = bytes[0] * 256 + bytes[1];
  const text = textOf(bytes, mark === 0xfffe ? 'utf-16le' : mark === 0xfeff ? 'utf-16be' : 'utf-8');
  if (text === undefined) throw new Error(`${name} is not UTF-8 text. Save it as UTF-8.`);
  return text;
}

/**
 * @param {string} name
 * @param {Uint8Array} bytes
 */
export function download(name, bytes) {
  const href = URL.createObjectURL(new Blob([/** @type {BlobPart} */ (bytes)], {type: 'application/octet-stream'}));
  h('a', {href, download: name}).click();
  // Some browsers read it only after a question.
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}
