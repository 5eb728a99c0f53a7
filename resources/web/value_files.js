// Values that come from a file or go to one, byte for byte.
import {textOf} from './bytes.js';
import {h} from './dom.js';
import {messageOf} from './forms.js';
import {visible} from './words.js';

/** The server's size limit for one value, in KiB. */
const largestValue = 1024;

/**
 * Creates a button that asks for a file.
 * @param {(bytes: Uint8Array, name: string) => void} take Receives the content and the quoted file name. It may throw an error to show to the user.
 * @param {(message: string) => void} refuse
 * @param {number} [maxKiB] Larger files are refused without being read.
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
    // Reset the input, or the same file couldn't be chosen again.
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
 * Decodes UTF-8, or UTF-16 with a byte order mark, as PowerShell writes it. We don't guess other encodings, because a wrong guess would change
 * characters.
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
  // Keep the URL for a while, because some browsers only read it after prompting the user.
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}
