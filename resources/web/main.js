// Starts the pages: the sign-in, the frame around every page, and the live updates.
import {accountPage} from './account_page.js';
import {showLinkPage} from './asked_values.js';
import {comparisonPage} from './comparison_page.js';
import {button, fill, h, part} from './dom.js';
import {severalDraft} from './drafts.js';
import {changesUnheard} from './event_effects.js';
import {checkStream, watchRequests} from './events.js';
import {form, messageOf} from './forms.js';
import {brand, showGate} from './gate.js';
import {drawInbox, isListBehind, listedRequests, listPage, noteForInbox, refreshInbox, startInbox, tabs} from './inbox.js';
import {acceptInvitation} from './invitation_page.js';
import {knownValuesPage} from './known_values_page.js';
import {newPage} from './new_page.js';
import {followedRequests, noteForNotices, refreshNotices} from './notices.js';
import {countWaiting, mayHave} from './open_lists.js';
import {hasFailedLoad, load, reloader} from './reloads.js';
import {requestPage} from './request_page.js';
import {isOwn} from './request_text.js';
import {addressOf, currentPath, discardPage, mayChangePage, redrawPage, refreshPage, requestsOfPage, startRouter} from './router.js';
import {secretPage} from './secret_page.js';
import {secretsPage, startsAtSecrets} from './secrets_page.js';
import {holds, me, startSession} from './session.js';
import {severalPage} from './several_page.js';
import {followShortcut, showShortcuts} from './shortcuts.js';
import {similarPage} from './similar_page.js';
import {setTitleCount} from './title.js';

/**
 * Returns the page for a path. The server lists the same pages in shared/contract/browser_routes.h.
 * @param {string} path
 */
function pageAt(path) {
  if (path === 'login') history.replaceState(null, '', addressOf(''));
  const query = new URLSearchParams(location.search);
  if (path === 'new') return severalDraft().secrets.size > 1 ? severalPage() : newPage();
  if (path.startsWith('requests/')) return requestPage(path.slice('requests/'.length));
  if (path === 'secrets' && query.get('view') === 'compare') return comparisonPage();
  if (path === 'secrets') return query.get('view') === 'known-values' ? knownValuesPage() : secretsPage();
  if (path.startsWith('secrets/')) return secretPage(path.slice('secrets/'.length));
  if (query.get('view') === 'account') return accountPage();
  return query.has('similar') ? similarPage() : listPage();
}

function showHeader() {
  fill(part('header'), brand(), tabs,
    holds('secret.request') && h('a', {'class': 'button quiet', 'href': addressOf('new'), 'aria-keyshortcuts': 'N'}, 'Create request'),
    h('a', {class: 'button quiet', href: addressOf('?view=account'), title: me().email}, 'Account'),
    button('?', showShortcuts, {'class': 'quiet with-desktop help', 'aria-label': 'Keyboard shortcuts', 'title': 'Keyboard shortcuts'}));
}

const pollMs = 30000;
/** While the event stream reports every change, only one in this many polls reloads. That is five minutes, as in console/session/live_updates.cpp. */
const pollsPerLoad = 10;
let pollsSinceLoad = 0;

const pageLoads = reloader(refreshPage);
const inboxLoads = reloader(refreshInbox);
const noticeLoads = reloader(refreshNotices);

/** @param {RequestEvent} [event] If omitted, anything may have changed. */
function followChange(event) {
  if (!event || mayChangePage(event)) pageLoads.afterChange();
  if (noteForNotices(event)) noticeLoads.afterChange();
  if (noteForInbox(event)) inboxLoads.afterChange();
}

function followAction() {
  noteForInbox();
  for (const each of [pageLoads, noticeLoads, inboxLoads]) each.afterAction();
}

/** True if something that the user sees can change without an event. */
function needsPolling() {
  const onPage = requestsOfPage();
  // Users who only see a request as emergency approvers, or were only asked for a value, get no event when it ends.
  return !onPage || mayHave.emergency || mayHave.wanted || [...onPage, ...listedRequests(), ...followedRequests()].some(changesUnheard);
}

/**
 * Requesters get no events for other people's requests, and nobody gets one for a change in the store, which makes an undo outdated.
 * @param {AccessRequest} request
 */
const mayGainWarningUnheard = (request) => request.status === 'pending' && (isOwn(request) || Boolean(request.undoes_id));

let isCounting = false;

/**
 * Updates the count in the title. A background tab has no event stream and loads nothing else. Sessions expire at a fixed time, so polling never
 * extends one.
 */
async function refreshTitleCount() {
  if (isCounting || !holds('secret.approve')) return;
  isCounting = true;
  const count = await countWaiting().catch(() => undefined);
  isCounting = false;
  if (document.hidden) setTitleCount(count);
}

function poll() {
  if (document.hidden) refreshTitleCount();
  if (checkStream() && !hasFailedLoad() && !needsPolling() && ++pollsSinceLoad < pollsPerLoad) {
    // Redraw anyway, to keep texts such as “5 minutes left” current.
    drawInbox();
    redrawPage();
    if (requestsOfPage()?.some(mayGainWarningUnheard)) pageLoads.afterChange();
  } else {
    pollsSinceLoad = 0;
    followChange();
  }
}

/** True if the user just arrived at the start page or the sign-in. False if they chose a list and then reloaded it or opened it in a new tab. */
function hasJustArrived() {
  const [{type}] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  return currentPath() === 'login' || location.href === addressOf('') && type === 'navigate' && !document.referrer.startsWith(addressOf(''));
}

async function start() {
  if (!window.isSecureContext) {
    showGate('This connection is not secure', h('p', {}, 'Your password could be intercepted. Use a URL that starts with https.'));
    return;
  }
  if (currentPath() === 'enter') {
    await showLinkPage();
    return;
  }
  await startSession(currentPath() === 'invitation' ? await acceptInvitation() : '');
  if (hasJustArrived() && await startsAtSecrets()) history.replaceState(null, '', addressOf('secrets'));
  showHeader();
  startInbox();
  window.addEventListener('pagechange', () => {
    drawInbox();
    load(refreshPage);
    load(refreshNotices);
    if (isListBehind()) inboxLoads.afterAction();
  });
  window.addEventListener('stale', followAction);
  window.addEventListener('stalepage', pageLoads.afterAction);
  document.addEventListener('keydown', followShortcut);
  startRouter(pageAt);
  watchRequests(followChange);
  setInterval(poll, pollMs);
}

// The icon's URL in index.html is relative, and browsers resolve it again whenever the page's URL changes.
document.querySelector('link[rel=icon]')?.setAttribute('href', new URL('icon.svg', import.meta.url).href);

// Clear the page on leaving, because the browser may cache it and show it again after a sign-out.
window.addEventListener('pagehide', () => {
  discardPage();
  fill(part('notices'));
  fill(part('inbox'));
});
window.addEventListener('pageshow', (event) => event.persisted && location.reload());

start().catch((error) => showGate('Could not load this page', h('p', {}, messageOf(error)),
  form({submit: 'Try again', action: () => location.reload()})));
