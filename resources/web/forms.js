// Fields, forms and the dialogs that hold them.
import {button, h, heading, setText} from './dom.js';

/** Input attributes for names, paths and values, which keyboards and browsers must not correct, complete or remember. */
export const verbatim = {autocomplete: 'off', autocapitalize: 'off', autocorrect: 'off', spellcheck: 'false'};

let lastId = 0;

export function newId() {
  return `id${++lastId}`;
}

/**
 * @param {string} label
 * @param {HTMLElement} control
 * @param {string | HTMLElement} [hint]
 */
export function field(label, control, hint) {
  control.id = newId();
  const below = hint && h('div', {class: 'hint', id: newId()}, hint);
  if (below) control.setAttribute('aria-describedby', below.id);
  return h('div', {class: 'field'}, h('label', {for: control.id}, label), control, below);
}

export const reasonHint = 'Shown to approvers, in the audit trail and, for a change, to your team. Don\'t include secrets.';

/**
 * Creates a field that stays in view below a dialog's long list.
 * @param {Parameters<typeof field>} parts
 */
export const pinnedField = (...parts) => h('div', {class: 'pinned'}, field(...parts));

/**
 * Creates a radio group. The first option is selected unless `first` names another.
 * @param {string} name The group's label for screen readers.
 * @param {Record<string, string>} labels The options' labels, keyed by value.
 * @param {string | null} [first]
 */
export function choices(name, labels, first) {
  const group = newId();
  const inputs = Object.keys(labels).map((value) => h('input', {type: 'radio', name: group, value}));
  (inputs.find(({value}) => value === first) ?? inputs[0]).checked = true;
  return {
    element: h('div', {'class': 'choices', 'role': 'radiogroup', 'aria-label': name},
      ...inputs.map((input) => h('label', {class: 'choice'}, input, labels[input.value]))),
    read: () => inputs.find((input) => input.checked)?.value ?? '',
    /** @param {string} value */
    choose(value) {
      for (const input of inputs) input.checked = input.value === value;
      inputs[0].dispatchEvent(new Event('input', {bubbles: true}));
    },
  };
}

/** An input error that the user must correct in a specific field. */
export class Slip extends Error {
  /**
   * @param {HTMLElement} control
   * @param {string} message
   */
  constructor(control, message) {
    super(message);
    this.control = control;
  }
}

/** The user must read the dialog again before confirming. The message appears in amber at the top, where they start reading. */
export class NeedsReview extends Error {}

/** The user cancelled a step that an action needs. There is no error to show. */
export class Cancelled extends Error {}

/** @param {unknown} error */
export function messageOf(error) {
  return error instanceof Error ? error.message : String(error);
}

/** @returns {HTMLElement} A container for an error message, which screen readers announce. */
export function faultLine() {
  return h('p', {class: 'note bad', role: 'alert'});
}

/**
 * Returns a function that runs an action and shows its error. Calls are ignored while an action is running, such as the second tap of a double tap.
 * @param {HTMLElement} fault
 * @param {HTMLElement} area Marked as busy while the action runs.
 */
export function runner(fault, area) {
  const home = fault.parentElement;
  const below = fault.nextSibling;
  return async (/** @type {() => unknown} */ action) => {
    if (area.classList.contains('busy')) return;
    area.classList.add('busy');
    setText(fault, '');
    for (const control of area.querySelectorAll('[aria-invalid]')) control.removeAttribute('aria-invalid');
    try {
      await action();
    } catch (error) {
      // Show a field's error next to that field. In a long form, it must appear where the focus goes.
      const place = error instanceof Slip && error.control.closest('.field');
      if (place) place.append(fault);
      else if (error instanceof NeedsReview) home?.prepend(fault);
      else if (fault.parentElement !== home) home?.insertBefore(fault, below);
      fault.classList.toggle('warning', error instanceof NeedsReview);
      fault.classList.toggle('bad', !(error instanceof NeedsReview));
      setText(fault, messageOf(error));
      if (error instanceof Slip) {
        error.control.setAttribute('aria-invalid', 'true');
        error.control.closest('details')?.setAttribute('open', '');
        error.control.focus();
      }
      fault.scrollIntoView({block: 'nearest'});
    } finally {
      area.classList.remove('busy');
    }
  };
}

/**
 * @typedef {object} FormParts
 * @property {Child[]} [fields]
 * @property {string} submit The label of the button.
 * @property {boolean} [isDangerous]
 * @property {Child[]} [others] Further buttons.
 * @property {() => unknown} action Its error is shown at its field, or above the buttons.
 */

/** @param {FormParts} parts */
export function form({fields = [], submit, isDangerous = false, others = [], action}) {
  const fault = faultLine();
  const element = h('form', {novalidate: true}, h('div', {class: 'fields'}, ...fields, fault),
    h('div', {class: 'buttons'}, ...others, h('button', {class: isDangerous ? 'danger' : 'primary'}, submit)));
  const run = runner(fault, element);
  element.addEventListener('submit', (event) => {
    event.preventDefault();
    run(action);
  });
  element.addEventListener('keydown', (event) => {
    if (event.key !== 'Enter') return;
    // Ignore key repeats, so that an Enter that is still held down from opening a dialog doesn't confirm it.
    if (event.repeat) event.preventDefault();
    else if (event.ctrlKey || event.metaKey) element.requestSubmit();
  });
  return element;
}

/**
 * Makes a dialog ignore taps and confirming keys for a moment after it opens, and again whenever its text changes. Otherwise, the second half of a
 * double tap would confirm something that nobody has read. The dialog has the class `settled` while it accepts them.
 * @param {HTMLDialogElement} dialog
 */
function pauseAfterChanges(dialog) {
  let text = dialog.textContent;
  let timer = 0;
  /** @type {Event | undefined} */
  let lastInput;
  function pause() {
    dialog.classList.remove('settled');
    clearTimeout(timer);
    timer = setTimeout(() => dialog.classList.add('settled'), 600);
  }
  new MutationObserver(() => {
    // A change made while the user's own input is being handled is no surprise, such as a new count after they select a request.
    const isExpected = lastInput && lastInput.eventPhase !== Event.NONE;
    if (dialog.textContent !== text && !isExpected) pause();
    text = dialog.textContent;
  }).observe(dialog, {subtree: true, childList: true, characterData: true});
  for (const type of ['click', 'input', 'change']) dialog.addEventListener(type, (event) => lastInput = event, true);
  // Enter and Space on a button also arrive as a click.
  for (const type of ['click', 'submit']) {
    dialog.addEventListener(type, (event) => {
      if (dialog.classList.contains('settled')) return;
      event.preventDefault();
      event.stopPropagation();
    }, true);
  }
  pause();
}

/**
 * Shows a form in a dialog, which stays open if the action fails. If `cancel` is empty, the dialog has only one button.
 * @param {Omit<FormParts, 'others' | 'action'> & {title: string, cancel?: string, action?: () => unknown}} parts
 * @returns {Promise<boolean>} Whether the action succeeded.
 */
export function ask({title, cancel = 'Cancel', action, ...parts}) {
  return new Promise((resolve) => {
    const top = heading(title);
    top.id = newId();
    const dialog = h('dialog', {'class': 'question', 'aria-labelledby': top.id}, top);
    const end = (/** @type {boolean} */ isDone) => {
      dialog.close();
      dialog.remove();
      resolve(isDone);
    };
    // The dialog can't be cancelled while a call to the server is in flight.
    const giveUp = () => dialog.querySelector('.busy') || end(false);
    dialog.append(form({...parts, others: [cancel && button(cancel, giveUp)], action: async () => {
      await action?.();
      end(true);
    }}));
    dialog.addEventListener('cancel', (event) => dialog.querySelector('.busy') && event.preventDefault());
    dialog.addEventListener('close', () => end(false));
    pauseAfterChanges(dialog);
    top.addEventListener('keydown', (event) => {
      const confirms = event.key === 'Enter' && !event.repeat && (!parts.isDangerous || event.ctrlKey || event.metaKey);
      if (confirms) dialog.querySelector('form')?.requestSubmit();
    });
    document.body.append(dialog);
    dialog.showModal();
    /** @type {HTMLElement | null} */ (dialog.querySelector('[required]') ?? top)?.focus();
  });
}

export function closeDialogs() {
  for (const dialog of document.querySelectorAll('dialog.question')) /** @type {HTMLDialogElement} */ (dialog).close();
}

// On iOS, the keyboard covers the page instead of shrinking it. Track the visible height, so that dialogs fit in the remaining space.
window.visualViewport?.addEventListener('resize', () => {
  const {height, scale} = /** @type {VisualViewport} */ (window.visualViewport);
  document.documentElement.style.setProperty('--visible', `${height * scale}px`);
});
