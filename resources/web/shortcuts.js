// Keyboard shortcuts, which match the console's. Each control declares its own in aria-keyshortcuts, so a key can only do what the page offers.
import {h} from './dom.js';
import {ask} from './forms.js';
import {stepInList} from './inbox.js';
import {currentLayout} from './router.js';

/** The localStorage key for turning single-key shortcuts off, which is needed because dictation software types letters too. */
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

/**
 * Returns the pressed key in aria-keyshortcuts notation, or an empty string if it belongs to a field or the browser.
 * @param {KeyboardEvent} event
 */
function keyOf({key, target, ctrlKey, metaKey, altKey, shiftKey}) {
  // Disable shortcuts while a form is shown, so that a stray key can't discard what the user has typed, and while a dialog is loading.
  if (altKey || document.querySelector('dialog[open], main form, #actions .busy')) return '';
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
  // Otherwise, the letter would be typed into the field that gets the focus.
  event.preventDefault();
  if (!control) showShortcuts();
  else if (control instanceof HTMLInputElement) control.focus();
  else control.click();
}
