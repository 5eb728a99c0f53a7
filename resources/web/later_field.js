// The “Not before” and due date fields, which use the user's local time.
import {h} from './dom.js';
import {Slip, field} from './forms.js';

/** @param {Date} time */
function localText(time) {
  return new Date(time.getTime() - time.getTimezoneOffset() * 60000).toISOString().slice(0, 16);
}

/** @param {string} [first] */
export function laterField(first) {
  const firstText = first ? localText(new Date(first)) : '';
  const input = h('input', {type: 'datetime-local', name: 'not-before', value: firstText});
  return {
    input,
    element: h('div', {class: 'for-values'},
      field('Not before', input, 'Optional, in your local time. Leave empty to write the values once approved.')),
    read() {
      // A partly entered time has an empty `value`, but must not be treated as no time at all.
      if (input.validity.badInput) throw new Slip(input, 'Enter both a date and a time, or clear both.');
      if (!input.value) return undefined;
      if (input.value === firstText) return first;
      const time = new Date(input.value);
      if (Number.isNaN(time.getTime()) || localText(time) !== input.value) {
        throw new Slip(input, 'This time does not exist in your time zone. Enter a different time.');
      }
      return time.toISOString();
    },
  };
}

/**
 * Creates the due date field. A secret is due from the start of that day.
 * @param {string | undefined} first
 * @param {string} [hint]
 */
export function dueField(first, hint) {
  const firstText = first ? localText(new Date(first)).slice(0, 10) : '';
  const input = h('input', {type: 'date', name: 'due', min: '2000-01-01', max: '9999-12-31', value: firstText});
  return {
    input,
    element: h('div', {class: 'for-values'}, field('Due date', input, hint)),
    read() {
      if (input.value === firstText && !input.validity.badInput) return first;
      if (!input.validity.valid) throw new Slip(input, 'Enter a day, a month and a four-digit year.');
      return input.value ? new Date(`${input.value}T00:00`).toISOString() : undefined;
    },
  };
}
