// The dialogs of a secret's page.
import {put} from './api.js';
import {h} from './dom.js';
import {Slip, ask, choices} from './forms.js';
import {maxKeys} from './key_rows.js';
import {dueField} from './later_field.js';
import {navigate} from './router.js';
import {visible} from './words.js';

/**
 * Asks which keys to rotate, then opens the request form with random values for them.
 * @param {SecretDetails} secret
 */
export async function rotate(secret) {
  const ticks = secret.keys.map(({name, value_text: plainText}) =>
    h('input', {type: 'checkbox', value: name, checked: secret.keys.length === 1 && !plainText, disabled: Boolean(plainText)}));
  const chosen = () => ticks.filter((tick) => tick.checked).map((tick) => ['key', tick.value]);
  const fields =
    [h('p', {}, 'Once approved, random values will be written to the store. They will not be updated in any database or other system.'),
    ticks.length === 0 ? h('p', {}, 'This secret has no known keys. Enter the key names in the next step.')
      : h('fieldset', {}, h('legend', {}, 'Keys'), ...ticks.map((tick) => h('label', {class: 'choice'}, tick, h('code', {}, visible(tick.value)),
        tick.disabled && h('span', {class: 'hint'}, 'plain key'))))];
  const isChosen = await ask({title: 'Rotate keys', submit: 'Continue', fields, action: () => {
    if (ticks.length > 0 && chosen().length === 0) throw new Slip(ticks.find((tick) => !tick.disabled) ?? ticks[0], 'Choose at least one key.');
    if (chosen().length > maxKeys) throw new Error(`Too many keys (${chosen().length}). The limit is ${maxKeys} per request.`);
  }});
  if (isChosen) await navigate(`new?${new URLSearchParams([['secret', secret.id], ['action', 'rotate'], ...chosen()])}`);
}

/** @param {SecretDetails} secret */
export function setDue(secret) {
  const source = choices('When the secret is due', {own_date: 'On a date', rule: 'Set by its store or environment', never: 'Never'},
    ['store', 'age'].includes(secret.due_source) ? 'rule' : secret.due_source);
  const date = dueField(secret.due_at);
  const followSource = () => date.element.hidden = source.read() !== 'own_date';
  followSource();
  source.element.addEventListener('change', followSource);
  const fields = [h('p', {}, 'When a secret is due, it is flagged but keeps working.'), source.element, date.element];
  return ask({title: 'Set due date', submit: 'Save', fields, action: () => {
    const time = date.element.hidden ? undefined : date.read();
    if (!date.element.hidden && !time) throw new Slip(date.input, 'Enter a date.');
    return put(`secrets/${secret.id}/due`, {due_at: time, never_due: source.read() === 'never'});
  }});
}

/** @param {SecretDetails} secret */
export function switchWatch({id, outside_changes: isOn}) {
  const verb = isOn ? 'Ignore' : 'Monitor';
  const effect = isOn ? 'No one will be alerted when this secret changes without a request. Use this if another program rotates it.'
    : 'Reporting will resume for changes made to this secret without a request, if its environment is monitored.';
  return ask({title: `${verb} outside changes?`, submit: `${verb} changes`, fields: [h('p', {}, effect)],
    action: () => put(`secrets/${id}/watch`, {outside_changes: !isOn})});
}
