// The field for one value, which is typed or loaded from a file.
import {textOf, toBase64} from './bytes.js';
import {button, h, setText} from './dom.js';
import {field, verbatim} from './forms.js';
import {fileButton, refuseEmpty} from './value_files.js';

/** The field grows with its value, up to this many lines. */
const maxRows = 4;

/** Returns a masked textarea. A password field would drop a certificate's line breaks, and browsers would offer to save its value. */
export function hiddenText(rows = 1) {
  return h('textarea', {...verbatim, name: 'value', class: 'secret masked', rows, wrap: 'off', translate: 'no'});
}

/**
 * Describes what the masking hides, such as line breaks and invisible characters.
 * @param {string} value
 */
function hintFor(value) {
  const lines = value.split('\n').length;
  return [lines > 1 && `${lines} lines.`, value !== value.trim() && 'Starts or ends with a space or line break.',
    /(?![\t\n\r])[\p{Cc}\p{Cf}]/u.test(value) && 'Contains invisible characters.'].filter(Boolean).join(' ');
}

/** @param {{value?: string, fault?: string, rows?: number, maxKiB?: number, mayBeEmpty?: boolean}} first */
export function valueField({value = '', fault, rows = 1, maxKiB, mayBeEmpty}) {
  const input = hiddenText(rows);
  input.value = value;
  const fitLines = () => input.rows = Math.max(rows, Math.min(input.value.split('\n').length, maxRows));
  fitLines();
  /** @type {Entered} Kept separately, because the field turns \r into \n, and an untouched value must keep its \r. */
  let entered = {value};
  const hint = h('span', {class: fault && 'fault', role: 'status'}, fault ?? hintFor(value));
  const toggle = button('Show', () => show(input.classList.contains('masked')), {class: 'quiet'});

  /** @param {boolean} isShown */
  function show(isShown) {
    input.classList.toggle('masked', !isShown);
    setText(toggle, isShown ? 'Hide' : 'Show');
  }

  /**
   * @param {Entered} next
   * @param {string} text
   */
  function hold(next, text, style = '') {
    entered = next;
    fitLines();
    toggle.hidden = next.base64 !== undefined;
    hint.className = style;
    setText(hint, text);
  }

  /** @type {Parameters<typeof fileButton>[0]} */
  const take = (bytes, name) => {
    if (!mayBeEmpty) refuseEmpty(bytes, name);
    input.value = '';
    hold({base64: toBase64(bytes)},
      `From ${name}, ${bytes.length.toLocaleString('en')} bytes. ${hintFor(textOf(bytes) ?? '')} Type to replace it.`, 'loaded');
  };
  // If a file is refused, also drop any earlier file, which would otherwise be sent without the user noticing.
  const refuse = (/** @type {string} */ message) => hold(entered.base64 === undefined ? entered : {}, message, 'fault');
  input.addEventListener('input', () => hold({value: input.value}, hintFor(input.value)));

  return {
    input,
    element: field('Value', input, hint),
    tools: h('span', {}, toggle, fileButton(take, refuse, maxKiB)),
    hide: () => show(false),
    isEmpty: () => !entered.value && !entered.base64,
    isFromFile: () => entered.base64 !== undefined,
    /** True if no value could be read from a pasted line or a file. */
    hasFault: () => hint.classList.contains('fault'),
    read: () => entered,
    clear() {
      input.value = '';
      hold({}, '');
    },
  };
}
