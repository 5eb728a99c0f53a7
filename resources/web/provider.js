// The redirect to the identity provider and back, using the same flow as sbctl. The returned code is useless without a verifier that is kept only in
// this browser.
import {root} from './api.js';
import {toBase64Url} from './bytes.js';

/**
 * @typedef {object} Errand
 * @property {number} [maxAge] Set for a fresh login in the same session.
 * @property {boolean} inNewTab True if leaving this page would lose something, so the sign-in needs a new tab.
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
  // Browsers only let us open a tab during the click, so do it before any `await`.
  const tab = errand.inNewTab ? window.open() : null;
  // Don't let the provider's page redirect this one.
  if (tab) tab.opener = null;
  const verifier = randomText();
  const state = randomText();
  // We can't use sessionStorage, because on a phone, the provider's app returns to a new tab.
  localStorage.setItem(prefix + state, JSON.stringify({...errand, inNewTab: Boolean(tab), verifier, at: Date.now()}));
  const challenge = toBase64Url(await crypto.subtle.digest('SHA-256', new TextEncoder().encode(verifier)));
  const query = new URLSearchParams({challenge, state, return_to: currentPage()});
  if (errand.maxAge !== undefined) query.set('max_age', String(errand.maxAge));
  (tab ?? window).location.assign(`${methods.public_url}/api/v1/auth/oidc/start?${query}`);
}

/**
 * Returns the login with this state and removes it from storage. Also removes expired logins that were never finished.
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
 * Reads the provider's response from the URL and removes it, if the browser has just returned with one.
 * @returns {{errand?: Errand, proof?: {code: string, verifier: string}, fault: string} | undefined}
 */
export function takeResponse() {
  const response = new URLSearchParams(location.hash.slice(1));
  const state = response.get('state');
  if (!state) return undefined;
  history.replaceState(null, '', location.pathname + location.search);
  const login = takeLogin(state);
  // Anyone can craft such a URL, so only trust its contents for a login that started here.
  if (!login) return {fault: 'This sign-in was started in a different browser or at a different URL. Sign in again here.'};
  const code = response.get('code');
  if (code) return {errand: login, proof: {code, verifier: login.verifier}, fault: ''};
  return {errand: login, fault: `${response.get('error_description')} Request ID: ${response.get('request_id')}`};
}
