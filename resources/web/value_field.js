// The field for one value, which is typed or loaded from a file.
import {textOf, toBase64} from './bytes.js';
import {button, h, setText} from './dom.js';
import {field, verbatim} from './forms.js';
import {fileButton, refuseEmpty} from './value_files.js';

/** A password field would drop the line breaks of a certificate, and browsers would offer to save it. */
export function hiddenText(rows = 1) {
  return h('textarea', {...verbatim, name: 'value', class: 'secret masked', rows, wrap: 'off', translate: 'no'});
}

/** @param {string} value What the dots do not show. */
function hintFor(value) {
  const lines = value.split('\n').length;
  return [lines > 1 && `${lines} lines.`, value !== value.trim() && 'Starts or ends with a space or line break.',
    /(?![\t\n\r])[\p{Cc}\p{Cf}]/u.test(value) && 'Contains invisible characters.'].filter(Boolean).join(' ');
}

/** @param {{value?: string, fault?: string, rows?: number, maxKiB?: number, mayBeEmpty?: boolean}} first */
export function valueField({value = '', fault, rows, maxKiB, mayBeEmpty}) {
  const input = hiddenText(rows);
  input.value = value;
  /** @type {Entered} The field turns \r into \n. An untouched value keeps it. */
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
  // An earlier file would be sent unseen.
  const refuse = (/** @type {string} */ message) => hold(entered.base64 === undefined ? entered : {}, message, 'fault');
  input.addEventListener('input', () => hold({value: input.value}, hintFor(input.value)));

  return {
    input,
    element: field('Value', input, hint),
    tools: h('span', {}, toggle, fileButton(take, refuse, maxKiB)),
    hide: () => show(false),
    isEmpty: () => !entered.value && !entered.base64,
    isFromFile: () => entered.base64 !== undefined,
    /** A pasted line or a file has given no value. */
    hasFault: () => hint.classList.contains('fault'),
    read: () => entered,
    clear() {
      input.value = '';
      hold({}, '');
    },
  };
}
