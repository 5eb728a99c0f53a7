// Rows of secrets that the user can select, to change them with one form.
import {button, h, update} from './dom.js';
import {navigate} from './router.js';
import {holds} from './session.js';
import {maxSetSize} from './sets.js';
import {counted} from './words.js';

/** The most that approvers can decide with one confirmation. */
export const maxSecretsInForm = maxSetSize;

/**
 * @typedef {object} Task
 * @property {string} id
 * @property {string} name For screen readers.
 * @property {string} secretId
 * @property {string} [key] The key to prefill in the form.
 * @property {boolean} changeWaits
 * @property {HTMLElement} link
 */

/** @param {HTMLElement} actions The container for the button that opens the form. */
export function workList(actions) {
  const mayChange = holds('secret.request') && holds('secret.list');
  /** @type {Task[]} */
  let tasks = [];
  /** @type {Map<string, Task>} The selection, including rows that a search or filter now hides. */
  const ticked = new Map();
  const all = h('input', {type: 'checkbox'});
  const selectAll = h('label', {class: 'choice', hidden: true}, all, 'Select all with no pending change');
  const list = h('ul', {class: 'rows secrets work'});
  const sections = h('div', {class: 'groups'});
  const lists = h('div', {}, sections, list);
  const untouched = () => tasks.filter((task) => !task.changeWaits);
  const chosenElsewhere = () => [...ticked.values()].filter(({id}) => !tasks.some((task) => task.id === id));
  const chosen = () => [...chosenElsewhere(), ...tasks.filter(({id}) => ticked.has(id))];
  const chosenSecrets = () => [...new Set(chosen().map((task) => task.secretId))];

  function openForm() {
    const keysOf = (/** @type {string} */ id) => new Set(chosen().flatMap(({secretId, key}) => secretId === id && key ? [key] : []));
    const query = chosenSecrets().slice(0, maxSecretsInForm).flatMap((id) => [['secret', id], ...[...keysOf(id)].map((key) => ['key', key])]);
    return navigate(`new?${new URLSearchParams(query)}`);
  }

  function drawTicks() {
    for (const tick of lists.querySelectorAll('input')) tick.checked = ticked.has(tick.value);
    selectAll.hidden = !mayChange || untouched().length < 2;
    all.checked = untouched().every(({id}) => ticked.has(id));
    const count = chosenSecrets().length;
    const which = count > maxSecretsInForm ? `the first ${maxSecretsInForm} secrets` : counted(count, 'secret');
    const hidden = chosenElsewhere().length;
    update(actions, hidden > 0 && h('p', {class: 'hint'}, `${counted(hidden, 'selected secret')} not shown`),
      hidden > 0 && button('Clear selection', clear), count > 0 && button(`Change ${which}…`, openForm, {'class': 'primary', 'data-key': 'change'}));
  }

  function clear() {
    ticked.clear();
    drawTicks();
  }

  /**
   * @param {Task[]} some
   * @param {boolean} isOn
   */
  function setTicks(some, isOn) {
    for (const task of some) {
      if (isOn) ticked.set(task.id, task);
      else ticked.delete(task.id);
    }
    drawTicks();
  }

  all.addEventListener('change', () => setTicks(untouched(), all.checked));
  lists.addEventListener('change', ({target}) => target instanceof HTMLInputElement && setTicks(tasks.filter(({id}) => id === target.value), target.checked));

  /** @param {Task} task */
  const tickFor = ({id, name}) => h('label', {class: 'choice'}, h('input', {'type': 'checkbox', 'value': id, 'data-key': `tick ${id}`}),
    h('span', {class: 'unseen'}, `Select ${name}`));

  return {
    element: h('div', {class: 'work-list'}, selectAll, lists),
    clear,
    /**
     * @param {Task[]} now The rows to show. Others stay selected.
     * @param {(rows: HTMLElement[]) => HTMLElement[]} [group] Arranges the rows in sections, instead of one list.
     */
    show(now, group) {
      tasks = now;
      const rows = tasks.map((task) => h('li', {}, mayChange && tickFor(task), task.link));
      update(list, ...group ? [] : rows);
      update(sections, ...group?.(rows) ?? []);
      drawTicks();
    },
  };
}
