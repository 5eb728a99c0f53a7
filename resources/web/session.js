// Who is signed in, and what happens when the server wants a sign-in.
import {choosePassword, setUpSecondFactor} from './account_setup.js';
import {call, isProblem, recoverWith, root} from './api.js';
import {fill, h, part} from './dom.js';
import {form, messageOf} from './forms.js';
import {closeGate, showGate} from './gate.js';
import {takeResponse} from './provider.js';
import {concealPage, discardPage, reloadData} from './router.js';
import {proveAgain, signIn, signInWithCode} from './sign_in.js';
import {notifyTabs, onReturn, onSessionChange} from './tabs.js';

/** @type {User | undefined} */
let user;
/** @type {Promise<void> | undefined} The steps in the gate that calls wait for. */
let recovery;
let lastInput = 0;

/** The person who is signed in. Pages open only after the sign-in. */
export function me() {
  return /** @type {User} */ (user);
}

/** @param {string} permission In any scope. */
export function holds(permission) {
  return me().permissions.includes(permission);
}

/** @returns {Promise<User | undefined>} */
function findSession() {
  return call('users/me').catch((error) => isProblem(error, 'unauthenticated') ? undefined : Promise.reject(error));
}

/**
 * Loads the pages anew, so that nothing of a person stays in memory.
 * @param {string} [address] By default the current one.
 * @returns {Promise<never>}
 */
function startOver(address) {
  discardPage();
  fill(part('inbox'));
  if (address) history.replaceState(null, '', new URL(address, root));
  location.reload();
  return new Promise(() => {});
}

export async function signOut() {
  await call('auth/logout', {method: 'POST'}).catch((error) => isProblem(error, 'unauthenticated') || Promise.reject(error));
  notifyTabs('signed-out');
  await startOver(user && !user.password_login ? 'login#provider-session' : 'login#signed-out');
}

/** @param {string} text */
function faultNote(text) {
  return text && h('p', {class: 'note bad', role: 'alert'}, text);
}

const changedNote = () =>
  h('p', {class: 'note good'}, 'Password changed. Sign in with your new password. Any API tokens you have are still valid.');

/**
 * Shows every step that is missing until the person can work.
 * @param {Child} [note] Stands above the sign-in.
 * @param {string} [password] If the person has just typed it.
 */
async function establish(note, password = '') {
  // If the server is not responding, the new page reports that.
  const giveUp = () => signOut().catch(() => startOver());
  for (let found = await findSession(); ; found = await findSession()) {
    if (!found) {
      password = await signIn({before: user, note, findSession});
      note = faultNote('Your browser did not save your session. Allow cookies for this site, then sign in again.');
      notifyTabs('signed-in');
    } else if (user && found.id !== user.id) {
      await startOver();
    } else if (found.must_change_password) {
      password = await choosePassword({user: found, password, signOut: giveUp});
      note = changedNote();
    } else if (found.must_set_up_second_factor) {
      await setUpSecondFactor({user: found, password, signOut: giveUp});
    } else {
      user = found;
      return;
    }
  }
}

/** Otherwise the rest of what somebody is typing would go to the gate. */
async function pauseInTyping() {
  while (Date.now() - lastInput < 1500) await new Promise((resolve) => setTimeout(resolve, 250));
}

/**
 * Lets the person sign in if the error of a call asks for that. Throws any other error.
 * @param {unknown} error
 */
export function recover(error) {
  if (isProblem(error, 'fresh_login_required')) return shareGate(() => proveAgain(me(), error.maxAge));
  if (!isProblem(error, 'unauthenticated', 'password_change_required', 'second_factor_setup_required')) throw error;
  return shareGate(async () => {
    concealPage();
    await pauseInTyping();
    await establish();
    // A load that has waited for the sign-in would count as slow, and earn a long rest.
    reloadData();
  });
}

/** @param {() => Promise<void>} steps Run once for all calls that are refused meanwhile. */
function shareGate(steps) {
  recovery = recovery ?? steps().finally(() => {
    recovery = undefined;
    closeGate();
  });
  return recovery;
}

/** Calls wait meanwhile, because the change ends the session. Returns whether the password is changed. */
export async function changePassword() {
  let isChanged = false;
  await shareGate(async () => {
    isChanged = Boolean(await choosePassword({user: me(), password: ''}));
    await establish(isChanged && changedNote());
  });
  return isChanged;
}

export const addSecondFactor = () => setUpSecondFactor({user: me(), password: ''}).finally(closeGate);

/**
 * Finishes a login if the browser comes from the identity provider.
 * @returns {Promise<string>} Why it has failed, or nothing.
 */
async function finishProviderLogin() {
  const {errand, proof, fault = ''} = takeResponse() ?? {};
  if (!errand) return fault;
  const isProof = errand.maxAge !== undefined;
  let reason = fault;
  try {
    if (proof && isProof) await call('auth/oidc/fresh-login', {method: 'POST', body: proof});
    // Another tab may have been faster. A second session would only push the first out of the cookie.
    else if (proof && !await findSession()) await signInWithCode(proof);
  } catch (error) {
    reason = messageOf(error);
  }
  if (reason && isProof) {
    await new Promise((resolve) => showGate('Could not confirm your sign-in', faultNote(reason),
      form({submit: 'Go back', action: () => resolve(errand.inNewTab && window.close())})));
  }
  if (reason) return reason;
  notifyTabs(isProof ? 'proven' : 'signed-in');
  // If the browser refuses, the person can work in this tab, too.
  if (errand.inNewTab) window.close();
  return '';
}

function noteOfSignOut() {
  const endSession = h('a', {href: new URL('api/v1/auth/oidc/end-session', root).href}, 'sign out of your identity provider');
  if (location.hash === '#signed-out') return h('p', {class: 'note good'}, 'You are signed out.');
  return location.hash === '#provider-session' &&
    h('p', {class: 'note good'}, 'You are signed out. If others use this browser, also ', endSession, '.');
}

/**
 * Returns when somebody is signed in.
 * @param {string} [password] Of a person who has just signed in with it.
 */
export async function startSession(password) {
  await establish(faultNote(await finishProviderLogin()) || noteOfSignOut(), password);
  closeGate();
  recoverWith(recover);
  document.addEventListener('input', () => lastInput = Date.now());
  onSessionChange('signed-out', () => startOver());
  // Someone else may have signed in from another tab. If the server is not responding, the next call reports that.
  const compare = () => findSession().then((found) => found && found.id !== me().id && startOver(), () => {});
  onSessionChange('signed-in', compare);
  onReturn(compare);
}
