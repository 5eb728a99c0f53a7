// The tabs and the list of requests. They persist across pages, because wide screens show the list next to the open request.
import {wantedValues} from './asked_values.js';
import {button, fill, h, heading, part, setText, update} from './dom.js';
import {isStep, mayAddEmergency, mayChangeQueue} from './event_effects.js';
import {verbatim} from './forms.js';
import {inRows, pathOf, rowKeyOf, setRow, similarRow} from './group_rows.js';
import {emptyText, tabLinks, views} from './inbox_views.js';
import {findAwaited, findOpen, findPast, getOpen, mayHave, rowId, unlessEmpty, waitingCache} from './open_lists.js';
import {maxListSize, row, section} from './request_rows.js';
import {isOwn} from './request_text.js';
import {addressOf, currentLayout, currentPath, navigate, reloadData} from './router.js';
import {holds, me} from './session.js';
import {sharedPlace} from './sets.js';
import {setTitle, setTitleCount} from './title.js';
import {counted} from './words.js';

const step = 50;
/** Matches the breakpoint in style.css. */
const wide = matchMedia('(min-width: 64rem)');

/** @type {View | undefined} */
let chosenView;
/** @type {AccessRequest[]} All waiting requests, regardless of the search. */
let allWaiting = [];
let counts = {waiting: 0, emergency: 0};
/** @type {Set<string>} IDs of the user's own requests and sets with values to reveal or a comment to reply to. */
let awaited = new Set();
/** @type {AccessRequest[] | undefined} All requests in “Waiting” and “Emergency”. Undefined while loading. */
let queued;
/** True if the last load only fetched the counts, because the page didn't show the list. */
let hasOnlyCounted = false;
/** @type {{requests: AccessRequest[], running: AccessRequest[], hasOlder: boolean} | undefined} Undefined until the view has loaded. */
let shown;
/** @type {Map<string, string>} The place of each row of similar requests, by the ID of its first request. */
let places = new Map();
let limit = step;
let lastLoad = 0;
let scrollTop = 0;
/** The index of the row that was opened last. After a decision, the next row moves up to this index. */
let position = -1;
/** @type {(() => void) | undefined} */
let whenLoaded;
/** @type {string | undefined} The ID of the set whose page is open. */
let openSet;

export const tabs = h('nav', {'aria-label': 'Pages'});
const search = h('input', {...verbatim, 'type': 'search', 'name': 'search', 'maxlength': 200, 'aria-label': 'Search requests', 'aria-keyshortcuts': '/',
  'placeholder': 'Search by secret, key, person or reason'});
const statusLine = h('p', {class: 'unseen', role: 'status'});
const wanted = wantedValues();
const running = section('Active access');
const list = h('ul', {class: 'rows'});
const below = h('div', {class: 'below'});

const view = () => chosenView ?? (holds('secret.approve') ? 'waiting' : 'mine');
const links = () => /** @type {HTMLAnchorElement[]} */ ([...part('inbox').querySelectorAll('a.row')]);
const currentLink = () => links().find((link) => link.hasAttribute('aria-current'));
const isListAlone = () => currentLayout() === 'list';
const drawTabs = () => update(tabs, ...tabLinks(view(), {...counts, mine: awaited.size}));

/**
 * @param {Record<'waiting' | 'emergency', ReturnType<typeof findOpen>>} all
 * @returns {Promise<typeof shown>}
 */
async function findShown(all) {
  const name = view();
  const words = search.value.trim();
  if (name === 'mine' || name === 'decided') return findPast(name === 'mine', limit, words ? {search: words} : {});
  return words ? findOpen(name, limit, {search: words}) : all[name];
}

/**
 * @param {AccessRequest[]} waiting
 * @param {AccessRequest[]} emergency
 */
function setQueues(waiting, emergency) {
  counts = {waiting: waiting.length, emergency: emergency.length};
  queued = [...waiting, ...emergency];
  setTitleCount(counts.waiting);
}

/** Loads only the counts on the tabs, for pages without the list. This skips the summaries, which are most of the server's work for a list. */
async function refreshCounts() {
  const [{items: waiting}, {items: emergency}, own] = await Promise.all([getOpen('waiting', limit), getOpen('emergency', limit), findAwaited()]);
  awaited = own;
  setQueues(waiting, emergency);
  drawTabs();
}

/** True if the page shows the list, but the list missed updates while another page was open. */
export const isListBehind = () => hasOnlyCounted && Boolean(currentLayout());

/**
 * Records an event, and returns whether the inbox must be refreshed.
 * @param {RequestEvent} [event] If omitted, anything may have changed.
 */
export function noteForInbox(event) {
  const mayChangeWaiting = waitingCache.noteEvent(event);
  if (!event || mayAddEmergency(event)) mayHave.emergency = true;
  if (!event) mayHave.wanted = true;
  if (!event || event.requester_id === me().id && !isStep(event)) {
    mayHave.mine = true;
    return true;
  }
  if (mayChangeWaiting) return true;
  const showsOnlyQueues = !currentLayout() || view() === 'waiting' || view() === 'emergency';
  return showsOnlyQueues && queued ? mayChangeQueue(event, queued) : !isStep(event);
}

export const listedRequests = () => [...allWaiting, ...shown?.requests ?? [], ...shown?.running ?? []];

export async function refreshInbox() {
  queued = undefined;
  hasOnlyCounted = !currentLayout();
  await (hasOnlyCounted ? refreshCounts() : refreshList());
}

async function refreshList() {
  const load = ++lastLoad;
  const all = {waiting: findOpen('waiting', limit), emergency: findOpen('emergency', limit)};
  const [{requests: waiting}, {requests: emergency}, found, own] = await Promise.all([all.waiting, all.emergency, findShown(all), findAwaited(),
    unlessEmpty('wanted', async () => ({items: await wanted.load(), hasMore: false}))]);
  /** @type {typeof places} */
  const names = new Map();
  // One at a time, so that each project is loaded only once.
  for (const [first] of rowsOf(found?.requests ?? []).filter((requests) => requests.length > 1)) names.set(first.id, await sharedPlace(first));
  if (load !== lastLoad) return;
  [allWaiting, shown, awaited, places] = [waiting, found, own, names];
  setQueues(waiting, emergency);
  drawInbox();
  whenLoaded?.();
}

/** @param {AccessRequest[]} members The requests in one row. */
const isOnPage = (members) => location.href === addressOf(pathOf(members)) ||
  members.some(({id, set}) => currentPath() === `requests/${id}` || set && set.id === openSet);

/**
 * Groups the requests into rows. Search results aren't grouped, so that nobody mistakes some of the similar requests for all of them.
 * @param {AccessRequest[]} requests
 */
const rowsOf = (requests) => view() === 'waiting' && !search.value.trim() ? inRows(requests) : requests.map((each) => [each]);
const groups = () => rowsOf(shown?.requests ?? []);

/** @param {AccessRequest[]} members */
function rowFor(members) {
  const [first] = members;
  const isCurrent = isOnPage(members);
  const awaitsReply = first.status === 'pending' && awaited.has(rowId(first));
  if (first.set) return setRow(/** @type {SetMember} */ (first), {isCurrent, awaitsReply});
  if (members.length === 1) return row(first, isCurrent, awaitsReply);
  const different = allWaiting.filter(({summary}) => summary.similarity_key === rowKeyOf(first)).length - members.length;
  return similarRow(members, {place: places.get(first.id) ?? '', isCurrent, different});
}

function showOlder() {
  limit = Math.min(limit + step, maxListSize);
  reloadData();
}

function noneText() {
  if (search.value.trim()) {
    return `${shown?.hasOlder ? 'None of the most recent requests' : 'No requests'} in “${views[view()].title}” match your search.`;
  }
  return emptyText(view(), counts.emergency);
}

export function drawInbox() {
  drawTabs();
  const empty = (/** @type {string} */ text) => h('p', {class: 'empty'}, text);
  const count = shown ? shown.requests.length + shown.running.length : -1;
  running.element.hidden = !shown?.running.length;
  update(running.list, ...(shown?.running ?? []).map((each) => rowFor([each])));
  update(list, ...groups().map(rowFor));
  update(below, count === 0 && empty(noneText()), shown?.hasOlder && (count < maxListSize && limit < maxListSize ? button('Show older requests', showOlder)
    : empty('Older requests are not shown. Use sbctl to list them all.')));
  if (shown) setText(statusLine, `${views[view()].title}: ${counted(count, 'request')}`);
  const current = currentLink();
  // Only scroll when the current row changes. Otherwise, every update would undo the user's scrolling.
  if (current && links().indexOf(current) !== position) current.scrollIntoView({block: 'nearest'});
  if (current) position = links().indexOf(current);
  if (isListAlone()) setTitle(views[view()].title);
}

/** @param {View} name */
function choose(name) {
  if (name === view()) return;
  ++lastLoad;
  [chosenView, shown, limit, position, scrollTop] = [name, undefined, step, -1, 0];
  drawInbox();
  reloadData();
}

/**
 * Switches to the list that contains the request. One that was opened by its URL may not be in the current list.
 * @param {AccessRequest} request
 */
export function showListOf(request) {
  openSet = request.set?.id;
  if (openSet) drawInbox();
  if (currentLink()) return;
  if (isOwn(request)) choose('mine');
  else if (request.may_decide || request.may_review) choose('waiting');
  else if (request.may_use_emergency) choose('emergency');
  else if (request.approvals?.some((vote) => vote.approver_id === me().id)) choose('decided');
}

/**
 * Sets the open page's listener, which runs after each load of the list.
 * @param {(() => void) | undefined} listener
 */
export function followInbox(listener) {
  whenLoaded = listener;
  if (!listener) openSet = undefined;
}

/**
 * Counts the waiting requests that share a row with this one, including itself.
 * @param {AccessRequest} request
 */
export const countSimilar = (request) => rowKeyOf(request) ? allWaiting.filter((each) => rowKeyOf(each) === rowKeyOf(request)).length : 0;

/** Returns a link from a decided request to the next waiting one, or back to the list. */
export function onwardLink() {
  const others = (view() === 'waiting' ? groups() : inRows(allWaiting))
    .filter((members) => members[0].set ? !isOnPage(members) : location.href !== addressOf(pathOf(members)));
  const next = others[view() === 'waiting' ? position : 0] ?? others[0];
  return h('a', {'class': 'button primary', 'data-key': 'onward', 'href': addressOf(next ? pathOf(next) : '?view=waiting')},
    next ? 'Next request' : 'Back to inbox');
}

/**
 * Opens a request next to the list. The focus stays in the list, so that the arrow keys keep working.
 * @param {HTMLAnchorElement} link
 */
async function openBeside(link) {
  await navigate(link.href, {replace: true});
  currentLink()?.focus();
}

/** @param {1 | -1} by */
export function stepInList(by) {
  const all = links();
  const at = all.findIndex((link) => link === (isListAlone() ? document.activeElement : currentLink()));
  const next = at >= 0 ? all[at + by] : all[Math.max(0, Math.min(by > 0 ? position : position - 1, all.length - 1))];
  if (next && isListAlone()) next.focus();
  else if (next) openBeside(next);
}

export function startInbox() {
  fill(part('inbox'), h('div', {role: 'search'}, search), statusLine, wanted.element, running.element, h('div', {}, list, below));
  search.addEventListener('input', () => {
    const id = /(?:^|\/requests\/)([0-9a-f]{8}-[0-9a-f-]{27})\b/i.exec(search.value.trim())?.[1];
    if (id) search.value = '';
    if (id) navigate(`requests/${id}`);
    [limit, position] = [step, -1];
    reloadData();
  });
  search.addEventListener('keydown', ({key}) => (key === 'Enter' || key === 'ArrowDown') && links()[0]?.focus());
}

/**
 * Returns the page that shows only the list. On a wide screen, it then opens the first request.
 * @returns {Page}
 */
export function listPage() {
  const name = new URLSearchParams(location.search).get('view') ?? '';
  if (Object.keys(views).includes(name)) choose(/** @type {View} */ (name));
  const {title} = views[view()];
  const top = heading(title);
  top.className = 'unseen';
  const openFirst = () => {
    const isBusy = document.querySelector('dialog[open]') || document.activeElement === search;
    if (wide.matches && !isBusy && links().length > 0) openBeside(links()[0]);
  };
  return {
    title,
    layout: 'list',
    content: [top],
    requests: () => [],
    opened() {
      drawInbox();
      part('scroller').scrollTop = scrollTop;
      // Only check the width on opening. Resizing the window later shouldn't open a request that the user didn't choose.
      if (wide.matches) whenLoaded = openFirst;
      else links()[position]?.focus({preventScroll: true});
      reloadData();
    },
    close() {
      whenLoaded = undefined;
      scrollTop = part('scroller').scrollTop;
    },
  };
}
