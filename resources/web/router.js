// Shows the page for the current URL, and asks for confirmation before leaving a page would lose something.
import {root} from './api.js';
import {fill, h, part} from './dom.js';
import {isStep} from './event_effects.js';
import {ask, closeDialogs} from './forms.js';
import {setTitle} from './title.js';

/** @type {(path: string) => Page} */
let pageAt;
/** @type {Page | undefined} */
let page;
let address = '';
let reloadTimer = 0;

/** @param {string} path A path without a leading slash, such as `new`. */
export function addressOf(path) {
  return new URL(path, root).href;
}

export function currentPath() {
  return location.pathname.slice(root.pathname.length);
}

export function currentLayout() {
  return page?.layout;
}

export function refreshPage() {
  return page?.refresh?.();
}

/** @param {RequestEvent} event */
export function mayChangePage(event) {
  return page?.follows?.(event) ?? !isStep(event);
}

export function requestsOfPage() {
  return page?.requests?.();
}

export function redrawPage() {
  page?.redraw?.();
}

/** Reloads the page's data and the list of requests, as if something had changed on the server. */
export function reloadData() {
  window.dispatchEvent(new Event('stale'));
}

/** Like `reloadData`, but doesn't reload the list. */
export function reloadPage() {
  window.dispatchEvent(new Event('stalepage'));
}

/** Resets both scroll containers, because on a wide screen, the page scrolls separately. */
export function scrollToTop() {
  part('scroller').scrollTop = part('page').scrollTop = 0;
}

/** Schedules a reload for data that an agent is about to report, because no event announces it. */
export function reloadSoon() {
  clearTimeout(reloadTimer);
  reloadTimer = setTimeout(reloadPage, 1500);
}

export function concealPage() {
  page?.conceal?.();
}

/** Removes the page and everything in it, without asking. */
export function discardPage() {
  page?.close?.();
  page = undefined;
  closeDialogs();
  fill(part('page'));
  fill(part('actions'));
}

function show() {
  discardPage();
  address = location.href;
  page = pageAt(currentPath());
  setTitle(page.title);
  fill(part('page'), ...page.content);
  fill(part('actions'), page.actions);
  document.body.dataset.layout = page.layout ?? 'alone';
  scrollToTop();
  part('page').querySelector('h1')?.focus({preventScroll: true});
  page.opened?.();
  window.dispatchEvent(new Event('pagechange'));
}

async function mayLeave() {
  const loss = page?.loss?.();
  return !loss || ask({title: 'Leave this page?', fields: [h('p', {}, loss)], submit: 'Leave page', cancel: 'Stay', isDangerous: true});
}

/**
 * @param {string} path
 * @param {{replace?: boolean, state?: string}} how With `replace`, Back doesn't return to the current page.
 */
export async function navigate(path, {replace = false, state} = {}) {
  if (!await mayLeave()) return;
  if (replace || addressOf(path) === location.href) history.replaceState(state, '', addressOf(path));
  else history.pushState(state, '', addressOf(path));
  show();
}

/** Handles Back and Forward. The browser has already changed the URL, so we must restore it before asking whether to leave. */
async function followHistory() {
  if (!page?.loss?.()) {
    show();
    return;
  }
  history.pushState(null, '', address);
  if (!await mayLeave()) return;
  discardPage();
  history.back();
}

/** @param {MouseEvent} event */
function followLink(event) {
  const link = event.target instanceof Element && event.target.closest('a');
  if (!link || link.target || event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
  if (!link.href.startsWith(root.href) || link.href.startsWith(addressOf('api/'))) return;
  event.preventDefault();
  navigate(link.href);
}

/** @param {typeof pageAt} pages */
export function startRouter(pages) {
  pageAt = pages;
  document.addEventListener('click', followLink);
  document.addEventListener('visibilitychange', () => document.hidden && concealPage());
  // Also conceal on blur, because the page may still be visible while another program is in front.
  window.addEventListener('blur', concealPage);
  window.addEventListener('popstate', followHistory);
  window.addEventListener('beforeunload', (event) => page?.loss?.() && event.preventDefault());
  show();
}
