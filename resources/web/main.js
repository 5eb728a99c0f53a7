// Starts the pages: the sign-in, the frame around every page, and the live updates.
import {showLinkPage} from './asked_values.js';
import {button, fill, h, part, say} from './dom.js';
import {watchRequests} from './events.js';
import {ask, form, messageOf} from './forms.js';
import {brand, showGate} from './gate.js';
import {listPage} from './list_page.js';
import {newPage} from './new_page.js';
import {refreshNotices} from './notices.js';
import {requestPage} from './request_page.js';
import {addressOf, currentPath, discardPage, mayLeave, refreshPage, startRouter} from './router.js';
import {secretPage} from './secret_page.js';
import {secretsPage, startsAtSecrets} from './secrets_page.js';
import {me, signOut, startSession} from './session.js';
import {personText} from './words.js';

/** @param {string} path The server knows the same pages, in shared/contract/browser_routes.h. */
function pageAt(path) {
  if (path === 'new') return newPage();
  if (path.startsWith('requests/')) return requestPage(path.slice('requests/'.length));
  if (path === 'secrets') return secretsPage();
  if (path.startsWith('secrets/')) return secretPage(path.slice('secrets/'.length));
  if (path === 'login') history.replaceState(null, '', addressOf(''));
  return listPage();
}

function showHeader() {
  const link = (/** @type {string} */ path, /** @type {Child[]} */ ...label) =>
    h('a', {'href': addressOf(path), 'aria-current': currentPath() === path && 'page'}, ...label);
  const account = () => ask({
    title: 'Your account',
    fields: [h('p', {}, `You are signed in as ${personText(me().display_name, me().email)}.`)],
    submit: 'Sign out',
    cancel: 'Close',
    action: async () => await mayLeave() && signOut(),
  });
  fill(part('header'), h('div', {}, brand(),
    h('nav', {'aria-label': 'Pages'}, me().permissions.includes('secret.list') && link('secrets', 'Secrets'), link('', 'Requests'),
      me().permissions.includes('secret.request') && link('new', 'Create', h('span', {class: 'wide'}, ' request'))),
    button('Account', account, {class: 'quiet', title: me().email})));
}

let isLoading = false;
let isStale = false;

/** Loads what the page and the notices show. Many changes at once lead to one more load. */
async function refresh() {
  isStale = true;
  if (isLoading || document.hidden) return;
  isLoading = true;
  while (isStale) {
    isStale = false;
    await load();
    await new Promise((resolve) => setTimeout(resolve, 250));
  }
  isLoading = false;
}

async function load() {
  try {
    await Promise.all([refreshPage(), refreshNotices()]);
    say(part('connection'), '');
  } catch (error) {
    say(part('connection'), `This page may be out of date. ${messageOf(error)}`);
  }
}

/** False for somebody who has chosen “Requests”, and reloads it or opens it in a new tab. */
function hasJustArrived() {
  const [{type}] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType('navigation'));
  return currentPath() === 'login' || currentPath() === '' && type === 'navigate' && !document.referrer.startsWith(addressOf(''));
}

async function start() {
  if (!window.isSecureContext) {
    showGate('This address is not secure', h('p', {}, 'Others could read your password here. Open an address that starts with https.'));
    return;
  }
  if (currentPath() === 'enter') {
    await showLinkPage();
    return;
  }
  await startSession();
  if (hasJustArrived() && await startsAtSecrets()) history.replaceState(null, '', addressOf('secrets'));
  window.addEventListener('pagechange', () => {
    showHeader();
    load();
  });
  startRouter(pageAt);
  window.addEventListener('stale', refresh);
  watchRequests(refresh);
  // Keeps texts such as “5 minutes left” true.
  setInterval(refresh, 30000);
}

// A browser may keep a page that was left, and show it again after a sign-out.
window.addEventListener('pagehide', () => {
  discardPage();
  fill(part('notices'));
});
window.addEventListener('pageshow', (event) => event.persisted && location.reload());

start().catch((error) => showGate('The page cannot open', h('p', {}, messageOf(error)),
  form({submit: 'Try again', action: () => location.reload()})));
