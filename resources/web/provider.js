// The way to the identity provider and back, as sbctl goes it: the code that comes back is worthless
// without a verifier that never leaves this browser.
import {root} from './api.js';
import {toBase64Url} from './bytes.js';

/**
 * @typedef {object} Errand
 * @property {number} [maxAge] Set for a fresh login in the same session.
 * @property {boolean} inNewTab This page has something that leaving it would lose.
 */

/** @typedef {Errand & {verifier: string, at: number}} BegunLogin */

const prefix = 'sb.login.';
const maxLoginMs = 15 * 60000;
const randomText = () => toBase64Url(crypto.getRandomValues(new Uint8Array(32)));

/** The path and query of this page, in the form that the server accepts for `return_to`. */
function currentPage() {
  const path = `/${location.pathname.slice(root.pathname.length)}`;
  const query = String(new URLSearchParams(location.search));
  if (!/^\/(|new|secrets|(requests|secrets)\/[0-9a-f-]{36})$/i.test(path)) return '/';
  return ['/', '/new', '/secrets'].includes(path) && query && query.length < 2000 ? `${path}?${query}` : path;
}

/**
 * @param {LoginMethods} methods
 * @param {Errand} errand
 */
export async function goToProvider(methods, errand) {
  // Browsers open a tab only during the click, so before anything is awaited.
  const tab = errand.inNewTab ? window.open() : null;
  // The provider's page must not be able to send this one elsewhere.
  if (tab) tab.opener = null;
  const verifier = randomText();
  const state = randomText();
  // Not sessionStorage: on a phone, the provider's app hands back to a new tab.
  localStorage.setItem(prefix + state, JSON.stringify({...errand, inNewTab: Boolean(tab), verifier, at: Date.now()}));
  const challenge = toBase64Url(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(verifier)));
  const query = new URLSearchParams({challenge, state, return_to: currentPage()});
  if (errand.maxAge !== undefined) query.set('max_age', String(errand.maxAge));
  (tab ?? window).location.assign(`${methods.public_url}/api/v1/auth/oidc/start?${query}`);
}

/**
 * Removes a login from the browser's storage, together with those that nobody has finished.
 * @param {string} state
 */
function takeLogin(state) {
  let found;
  for (const name of Object.keys(localStorage).filter((each) => each.startsWith(prefix))) {
    /** @type {BegunLogin} */
    const login = JSON.parse(localStorage.getItem(name) ?? '{}');
    if (name === prefix + state) found = login;
    if (name === prefix + state || Date.now() - login.at > maxLoginMs) localStorage.removeItem(name);
  }
  return found;
}

/**
 * Takes the provider's response out of the address, if the browser has just come back with one.
 * @returns {{errand?: Errand, proof?: {code: string, verifier: string}, fault: string} | undefined}
 */
export function takeResponse() {
  const response = new URLSearchParams(location.hash.slice(1));
  const state = response.get('state');
  if (!state) return undefined;
  history.replaceState(null, '', location.pathname + location.search);
  const login = takeLogin(state);
  // Anybody can write such an address, so its texts count only for a login that began here.
  if (!login) return {fault: 'This sign-in was started in a different browser or at a different URL. Sign in again here.'};
  const code = response.get('code');
  if (code) return {errand: login, proof: {code, verifier: login.verifier}, fault: ''};
  return {errand: login, fault: `${response.get('error_description')} Request ID: ${response.get('request_id')}`};
}
