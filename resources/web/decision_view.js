// Shows a decision's preview. The server decides what it contains, and in which order.
import {arrange, button, h, setText, tag, update} from './dom.js';
import {keyTable} from './key_table.js';
import {prose} from './links.js';
import {memberLine, sharedTags, subjectLine, userText} from './request_facts.js';
import {isProduction, levelTags, levelTone, secretText, withLocalTimes} from './request_text.js';
import {visible} from './words.js';

/** @param {DecisionConcern} concern */
export function concernRemark({kind, level, code, text, quote, subject, is_new: isNew}) {
  return h('div', {class: `remark ${code === 'deletes_secret' ? 'bad' : levelTone(level)}${kind === 'comment' ? ' comment' : ''}`},
    subject && h('strong', {}, visible(subject)),
    h('p', {}, isNew && tag('New', 'accent'), ' ', withLocalTimes(text)), quote && userText(prose(quote)));
}

/** @param {DecisionDetail} detail */
const detailRow = ({label, text, subject}) =>
  h('div', {}, h('dt', {}, label), h('dd', {}, subject && h('p', {class: 'hint'}, visible(subject)), userText(prose(withLocalTimes(text)))));

/**
 * Returns the list item for one of several requests. It is reused between previews, so that it keeps its checkbox and the focus.
 * @param {boolean} hasChoice
 */
function listItem(hasChoice) {
  const tick = h('input', {type: 'checkbox', checked: true});
  const line = h('span');
  const below = h('p', {class: 'hint'});
  const element = h('li', {}, hasChoice ? h('label', {class: 'choice'}, tick, line) : h('p', {class: 'choice'}, line), below);
  return {element, tick, line, below};
}

/**
 * @param {DecisionAction} action
 * @param {boolean} isSingle
 * @param {() => void} changed Called whenever the selection may have changed.
 */
export function decisionView(action, isSingle, changed) {
  const showsKeys = action !== 'reject' && action !== 'withdraw';
  /** @type {DecisionPreview} */
  let shown;
  /** @type {Map<string, ReturnType<typeof listItem>>} By request ID. */
  const rows = new Map();
  let hasSeenValues = false;
  const top = h('div', {class: 'remarks'});
  const concerns = h('div', {'class': 'remarks', 'aria-live': 'polite'});
  const details = h('dl', {class: 'decision-details'});
  const effect = h('p', {role: 'status'});
  const list = isSingle ? h('div', {'class': 'remarks', 'aria-live': 'polite'}) : h('ul', {class: 'items'});
  const notes = h('div', {class: 'remarks hint'});
  const tickOf = (/** @type {DecisionItem} */ item) => rows.get(item.request.id)?.tick;
  const requests = () => shown.items.map(({request}) => request);
  const decidable = () => shown.items.filter((item) => !item.why_not);
  const selected = () => decidable().filter((item) => isSingle || shown.is_all_or_none || tickOf(item)?.checked);
  const concernsOf = (/** @type {DecisionItem} */ item) => shown.concerns.filter((each) => each.request_ids.includes(item.request.id));
  // One button selects these, because someone who has read a warning that 50 requests share shouldn't need 50 clicks.
  const withSharedWarningsOnly = () => decidable().filter((item) => item.needs_opt_in && !selected().includes(item) &&
    concernsOf(item).every((each) => each.kind === 'warning' && each.request_ids.length > 1));
  const selectShared = button('', () => {
    for (const {request} of withSharedWarningsOnly()) /** @type {ReturnType<typeof listItem>} */ (rows.get(request.id)).tick.checked = true;
    drawSelection();
    list.querySelector('input')?.focus();
  }, {class: 'select-shared'});
  // The keys and the list come last, because they can be long.
  const element = h('div', {class: 'decision'}, top, concerns, details, effect, selectShared, list, notes);
  list.addEventListener('change', drawSelection);

  function drawSelection() {
    const isPartial = selected().length < decidable().length;
    setText(effect, withLocalTimes(isPartial && shown.partial_effect_text || shown.effect_text));
    selectShared.hidden = withSharedWarningsOnly().length < 2;
    setText(selectShared, `Select the ${withSharedWarningsOnly().length} with these warnings`);
    changed();
  }

  /**
   * @param {DecisionItem} item
   * @param {boolean} hasChanged False if the preview only repeats what is already shown.
   */
  function drawItem(item, hasChanged) {
    const {request, why_not: whyNot, needs_opt_in: needsOptIn, has_update: hasUpdate} = item;
    const isFirstDraw = !rows.has(request.id);
    const row = rows.get(request.id) ?? listItem(!shown.is_all_or_none);
    rows.set(request.id, row);
    // Clear the checkbox only once for each concern, because the user may select the request again.
    if (whyNot || (isFirstDraw ? needsOptIn || hasUpdate : needsOptIn && hasUpdate && hasChanged)) row.tick.checked = false;
    row.tick.disabled = Boolean(whyNot);
    row.element.classList.toggle('listed', Boolean(whyNot));
    update(row.line, h('strong', {}, secretText(request)), ...showsKeys ? memberLine(request, requests()) : []);
    setText(row.below, withLocalTimes(whyNot ?? ''));
    return row.element;
  }

  /** Names the worst request, unless the first concern does. On a phone, other concerns can push the whole list out of view. */
  function worstLine() {
    const [worst] = shown.items;
    const own = concernsOf(worst).filter((each) => each.subject && each.level !== 'info');
    return own.length > 0 && !own.includes(shown.concerns[0]) &&
      h('p', {class: 'worst'}, 'Check first: ', h('strong', {}, secretText(worst.request)), ...memberLine(worst.request, requests(), {withValues: false}));
  }

  /** True if the last plain value has been in view, and so the user can't have missed that there are more. */
  function checkValuesSeen() {
    const last = [...list.querySelectorAll('.plain-value')].pop();
    const scroller = element.closest('.fields');
    if (!last || !scroller) return true;
    const pinnedTop = scroller.querySelector('.pinned')?.getBoundingClientRect().top ?? Infinity;
    hasSeenValues = hasSeenValues || last.getBoundingClientRect().bottom <= Math.min(scroller.getBoundingClientRect().bottom, pinnedTop);
    return hasSeenValues;
  }

  return {
    element,
    checkValuesSeen,
    selected: () => selected().map(({request}) => request),
    /** @param {DecisionPreview} preview */
    draw(preview) {
      const hasChanged = preview.token !== shown?.token;
      const [{request}] = preview.items;
      shown = preview;
      if (hasChanged) hasSeenValues = false;
      if (isSingle) update(top, subjectLine(request));
      else update(top, h('p', {}, visible(preview.sentence), ...levelTags(sharedTags(requests())).flatMap((each) => [' ', each])), worstLine());
      update(concerns, ...preview.concerns.map(concernRemark));
      update(details, ...preview.details.map(detailRow));
      effect.className = `note ${action === 'emergency' ? 'bad' : action === 'approve' && isProduction(request) ? 'production' : 'neutral'}`;
      if (isSingle) update(list, showsKeys && keyTable(request));
      else arrange(list, preview.items.map((item) => drawItem(item, hasChanged)));
      list.setAttribute('aria-busy', String(preview.is_refreshing));
      // For one request, the key table already says which values were checked, and whether the keys are known.
      const texts = isSingle ? [] : [...preview.notes, preview.is_refreshing && 'Waiting for an agent to look up the keys.'];
      update(notes, ...texts.map((text) => text && h('p', {}, withLocalTimes(text))));
      drawSelection();
    },
  };
}
