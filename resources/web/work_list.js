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
  /** @type {Set<string>} */
  const ticked = new Set();
  const all = h('input', {type: 'checkbox'});
  const selectAll = h('label', {class: 'choice', hidden: true}, all, 'Select all with no pending change');
  const list = h('ul', {class: 'rows secrets work'});
  const sections = h('div', {class: 'groups'});
  const lists = h('div', {}, sections, list);
  const untouched = () => tasks.filter((task) => !task.changeWaits);
  const chosen = () => tasks.filter(({id}) => ticked.has(id));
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
    update(actions, count > 0 && button(`Change ${which}…`, openForm, {'class': 'primary', 'data-key': 'change'}));
  }

  /**
   * @param {string[]} ids
   * @param {boolean} isOn
   */
  function setTicks(ids, isOn) {
    for (const id of ids) ticked[isOn ? 'add' : 'delete'](id);
    drawTicks();
  }

  all.addEventListener('change', () => setTicks(untouched().map(({id}) => id), all.checked));
  lists.addEventListener('change', ({target}) => target instanceof HTMLInputElement && setTicks([target.value], target.checked));

  /** @param {Task} task */
  const tickFor = ({id, name}) => h('label', {class: 'choice'}, h('input', {'type': 'checkbox', 'value': id, 'data-key': `tick ${id}`}),
    h('span', {class: 'unseen'}, `Select ${name}`));

  return {
    element: h('div', {class: 'work-list'}, selectAll, lists),
    /**
     * @param {Task[]} now The rows to show. Rows that aren't shown are never included in the change, even if they were selected.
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
