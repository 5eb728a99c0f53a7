// A secret's history: who changed and read it, and any outside changes.
import {get} from './api.js';
import {button, h, update} from './dom.js';
import {choices, faultLine, runner} from './forms.js';
import {prose} from './links.js';
import {maxListSize} from './request_rows.js';
import {withLocalTimes} from './request_text.js';
import {addressOf, reloadPage} from './router.js';
import {ago, exact} from './time.js';
import {undoEntry} from './undo.js';
import {nameText, visible} from './words.js';

const step = 50;

/** @type {Record<string, Tone | undefined>} */
const tones = {changed: 'good', undone: 'good', read: 'accent'};

/** @param {string} id The secret's ID. */
export function secretHistory(id) {
  const filter = choices('Filter history', {all: 'All', patch: 'Changes', read: 'Reads'});
  const list = h('ol', {class: 'thread'});
  const below = h('div', {class: 'below'});
  const fault = faultLine();
  const element = h('section', {class: 'card history'}, h('div', {class: 'title'}, h('h2', {}, 'History'), filter.element), fault, list, below);
  const run = runner(fault, element);
  let limit = step;
  let lastLoad = 0;
  filter.element.addEventListener('change', reloadPage);

  function showOlder() {
    limit = Math.min(limit + step, maxListSize);
    reloadPage();
  }

  /** @param {HistoryEntry} entry */
  function item(entry) {
    const link = (/** @type {string | undefined} */ request, /** @type {string} */ label) =>
      request ? h('a', {'href': addressOf(`requests/${request}`), 'data-key': `${entry.id} ${request}`}, label) : label;
    const askForUndo = () => run(() => undoEntry(entry));
    const undoneBy = entry.undo?.requester_name ? ` by ${nameText(entry.undo.requester_name)}` : '';
    const details = [`${exact(entry.at)} (${ago(entry.at)})`, entry.requester_email, visible(entry.approval_text ?? '')];
    const isOver = entry.undo || entry.kind === 'changed_outside' && entry.later_text;
    return h('li', {class: isOver ? 'muted' : tones[entry.kind] ?? 'bad'},
      h('span', {id: `entry-${entry.id}`}, link(entry.may_open_request ? entry.request_id : undefined, visible(entry.text))),
      entry.later_text && h('span', {}, withLocalTimes(entry.later_text)),
      h('span', {class: 'hint'}, details.filter(Boolean).join(' · ')),
      entry.justification && prose(entry.justification),
      entry.undo && h('strong', {}, link(entry.undo.request_id, `Undone on ${exact(entry.undo.at)}${undoneBy}`)),
      entry.may_undo && button(entry.request_set_id ? 'Undo set…' : 'Undo…', askForUndo,
        {'class': 'quiet', 'data-key': `undo ${entry.id}`, 'aria-describedby': `entry-${entry.id}`}));
  }

  /**
   * Loads the history. Locked secrets get no Undo buttons, because these pages can't sign requests.
   * @param {SecretDetails} secret
   */
  async function load({is_locked: isLocked, history_note: note}) {
    const number = ++lastLoad;
    const type = filter.read();
    /** @type {HistoryEntry[]} */
    const entries = await get(`secrets/${id}/history`, {limit: String(limit), ...type !== 'all' && {type}});
    if (number !== lastLoad) return;
    update(list, ...entries.map((entry) => item({...entry, may_undo: entry.may_undo && !isLocked})));
    update(below, entries.length === limit && limit < maxListSize && button('Show older entries', showOlder),
      h('p', {class: 'hint'}, entries.length === 0 && 'No entries. ',
        entries.length === maxListSize && `Showing the latest ${maxListSize} entries. Use sbctl to see older ones. `, note));
  }

  return {element, load};
}
