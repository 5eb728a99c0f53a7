// The keys of the console. A control names its own in aria-keyshortcuts, so a key does only what the page offers.
import {h} from './dom.js';
import {ask} from './forms.js';
import {stepInList} from './inbox.js';
import {currentLayout} from './router.js';

/** Dictation types letters, too. */
const switchedOff = 'sb.shortcuts-off';

const meanings = [
  ['J, K', 'Open the next or previous request (or use ↓ and ↑ in the list)'],
  ['A, R, C', 'Approve, reject or comment'],
  ['Shift+A, Shift+R', 'Approve or reject a set or all similar requests'],
  ['E', 'Give or review an emergency approval'],
  ['Enter', 'Confirm an approval'],
  ['Ctrl+Enter', 'Submit a form'],
  ['S', 'Open the request\'s secret'],
  ['N', 'Create a request'],
  ['/ or Ctrl+K', 'Search, or paste a request link'],
  ['1 to 5', 'Switch tabs'],
  ['?', 'Show this list'],
];

export function showShortcuts() {
  const isOn = h('input', {type: 'checkbox', checked: !localStorage.getItem(switchedOff)});
  isOn.addEventListener('change', () => isOn.checked ? localStorage.removeItem(switchedOff) : localStorage.setItem(switchedOff, '1'));
  return ask({title: 'Keyboard shortcuts', submit: 'Close', cancel: '', fields: [
    h('dl', {class: 'shortcuts'}, ...meanings.flatMap(([keys, meaning]) => [h('dt', {}, h('kbd', {}, keys)), h('dd', {}, meaning)])),
    h('label', {class: 'choice'}, isOn, 'Enable single-key shortcuts in this browser')]});
}

/** @param {KeyboardEvent} event Returns its key as aria-keyshortcuts spells it, or nothing if it belongs to a field or the browser. */
function keyOf({key, target, ctrlKey, metaKey, altKey, shiftKey}) {
  // A form has texts that a stray key must not lose.
  if (altKey || document.querySelector('dialog[open], main form')) return '';
  if (ctrlKey || metaKey) return key === 'k' ? '/' : '';
  if (!(target instanceof Element) || target.matches('input, textarea, select')) return '';
  if (key === 'ArrowDown' || key === 'ArrowUp') return target.closest('#inbox') ? {ArrowDown: 'J', ArrowUp: 'K'}[key] : '';
  if (localStorage.getItem(switchedOff)) return '';
  return /^[a-z]$/i.test(key) ? (shiftKey ? 'Shift+' : '') + key.toUpperCase() : key;
}

/** @param {KeyboardEvent} event */
export function followShortcut(event) {
  const key = keyOf(event);
  if ((key === 'J' || key === 'K') && currentLayout()) {
    event.preventDefault();
    stepInList(key === 'J' ? 1 : -1);
    return;
  }
  const control = /** @type {HTMLElement[]} */ ([...document.querySelectorAll('[aria-keyshortcuts]')])
    .find((each) => each.getAttribute('aria-keyshortcuts')?.split(' ').includes(key) && each.getClientRects().length > 0);
  if (event.repeat || !control && key !== '?') return;
  // The letter would land in the field that gets the focus.
  event.preventDefault();
  if (!control) showShortcuts();
  else if (control instanceof HTMLInputElement) control.focus();
  else control.click();
}
