// Compares two secrets or two folders. The server builds the rows, and only compares plain values.
import {get, getWhenReady, isProblem, poster} from './api.js';
import {button, fill, h, heading, setText, update} from './dom.js';
import {Slip, faultLine, field, form, messageOf, verbatim} from './forms.js';
import {plainValue} from './key_changes.js';
import {addressOf} from './router.js';
import {findSecret} from './secret_page.js';
import {comparisonPath} from './secret_text.js';
import {holds} from './session.js';
import {exact} from './time.js';
import {counted, visible} from './words.js';

/** The longest that the server holds a call, and so the time between two progress updates. */
const waitSeconds = 2;
/** The pause between two calls, in case the server responds without waiting. */
const pauseMs = 250;

/** @param {ComparisonRow} row */
const needsAttention = ({outcome}) => outcome !== 'same' && outcome !== 'hidden';

/** @param {ComparedKey} key */
const cell = ({state, text}) => h('td', {}, state === 'plain' ? plainValue(text) : h('span', {class: `hint ${state}`}, text));

/**
 * @param {Comparison} comparison
 * @param {ComparisonRow[]} rows
 */
function comparisonTable({left, right}, rows) {
  const titles = ['Key', left.title, right.title].map((title) => h('th', {scope: 'col'}, visible(title)));
  return h('table', {'class': 'comparison', 'aria-label': 'Comparison'}, h('thead', {}, h('tr', {}, ...titles)),
    h('tbody', {}, ...rows.map((row) => h('tr', {class: row.outcome},
      h('th', {scope: 'row'}, h('code', {}, visible(row.label))), cell(row.left), cell(row.right)))));
}

/**
 * Returns the names of the same secret in the project's other environments. A folder has none, and comparing reports an invalid name.
 * @param {string} name
 */
async function siblingsOf(name) {
  /** @type {ResolvedSecret | undefined} */
  const resolved = await get('secret-names', {secret_name: name})
    .catch((error) => isProblem(error, 'not_found', 'invalid_target', 'cluster_ambiguous') ? undefined : Promise.reject(error));
  const secret = await findSecret(resolved?.secret_id ?? '');
  const siblings = await Promise.all((secret?.siblings ?? []).map((id) => findSecret(id)));
  return siblings.flatMap((each) => each ? [each.secret_name] : []);
}

/** @returns {Page} */
export function comparisonPage() {
  const title = 'Compare environments';
  if (!holds('secret.list')) {
    return {title, content: [heading(title), h('p', {class: 'empty'}, 'You do not have permission to list secrets. Ask an administrator for a role.')]};
  }
  const query = new URLSearchParams(location.search);
  const [left, right] = ['left', 'right'].map((name) => h('input', {...verbatim, name, value: query.get(name) ?? ''}));
  const offers = h('div', {'class': 'key-offers siblings', 'role': 'group', 'aria-label': 'Other environments'});
  const fault = faultLine();
  const progress = h('p', {class: 'note neutral', role: 'status'});
  const result = h('div', {class: 'remarks'});
  /** Counts the comparisons, so that only the latest one draws. Leaving the page counts too. */
  let round = 0;

  /**
   * @param {Comparison} comparison
   * @param {string} since
   * @param {boolean} showsAll
   */
  function draw(comparison, since, showsAll) {
    const important = comparison.rows.filter(needsAttention);
    const rows = showsAll ? comparison.rows : important;
    const toggle = button(showsAll ? 'Show fewer keys' : `Show all ${counted(comparison.rows.length, 'key')}`,
      () => draw(comparison, since, !showsAll), {class: 'quiet'});
    update(result, rows.length > 0 && comparisonTable(comparison, rows), h('p', {role: 'status'}, comparison.summary_text),
      ...comparison.notes.map((note) => h('p', {class: 'remark warning'}, visible(note))),
      h('p', {class: 'links'}, important.length < comparison.rows.length && toggle), h('p', {class: 'hint'}, `Compared on ${exact(since)}.`));
  }

  /**
   * Asks the agents for the current values, and waits until they have responded.
   * @param {{left: string, right: string}} sides
   * @param {() => boolean} isCurrent
   */
  async function load(sides, isCurrent) {
    const {since} = await poster()('comparisons', sides);
    while (isCurrent()) {
      /** @type {Comparison} */
      const comparison = await getWhenReady('comparisons', {...sides, since}, waitSeconds);
      if (!isCurrent()) return;
      setText(progress, comparison.progress_text ?? '');
      if (!comparison.is_refreshing) return draw(comparison, since, false);
      await new Promise((resolve) => setTimeout(resolve, pauseMs));
    }
  }

  /** @param {unknown} error */
  function showError(error) {
    setText(progress, '');
    setText(fault, messageOf(error));
  }

  /** Doesn't wait for the result, so that the user can correct a name while a slow agent is still reading. */
  function compare() {
    const empty = [left, right].find((input) => !input.value.trim());
    if (empty) throw new Slip(empty, 'Enter a secret or folder.');
    const sides = {left: left.value.trim(), right: right.value.trim()};
    const current = ++round;
    history.replaceState(null, '', addressOf(comparisonPath(sides)));
    fill(result);
    setText(fault, '');
    setText(progress, 'Reading the current values…');
    load(sides, () => current === round).catch((error) => current === round && showError(error));
  }

  const choice = form({submit: 'Compare', action: compare, fields: [
    field('Secret or folder', left, 'A folder ends with a slash, such as shop/staging/.'),
    h('div', {}, field('Compare with', right), offers)]});
  choice.classList.add('sides');

  /** @param {string} name */
  function compareWith(name) {
    right.value = name;
    choice.requestSubmit();
  }

  async function offerSiblings() {
    const name = left.value.trim();
    const siblings = name ? await siblingsOf(name) : [];
    if (!choice.isConnected || name !== left.value.trim()) return;
    if (siblings.length === 1 && !right.value) compareWith(siblings[0]);
    const others = siblings.length === 1 && siblings[0] === right.value ? [] : siblings;
    update(offers, ...others.map((each) => button(visible(each), () => compareWith(each))));
  }
  left.addEventListener('change', () => offerSiblings().catch(showError));

  // This page has no live updates, because each comparison makes agents read every secret on both sides.
  return {title, content: [heading(title), choice, fault, progress, result], close: () => ++round, opened() {
    if (left.value && right.value) choice.requestSubmit();
    offerSiblings().catch(showError);
  }};
}
