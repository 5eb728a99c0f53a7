// Tracks who is signed in, and handles the server's demands for a sign-in.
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
/** @type {Promise<void> | undefined} The sign-in steps in progress, which other calls wait for. */
let recovery;
let lastInput = 0;

/** Returns the signed-in user. Pages only open after the sign-in, so there always is one. */
export function me() {
  return /** @type {User} */ (user);
}

/**
 * True if the user has the permission in any scope.
 * @param {string} permission
 */
export function holds(permission) {
  return me().permissions.includes(permission);
}

/** @returns {Promise<User | undefined>} */
function findSession() {
  return call('users/me').catch((error) => isProblem(error, 'unauthenticated') ? undefined : Promise.reject(error));
}

/**
 * Reloads the app, so that none of the user's data stays in memory.
 * @param {string} [address] Defaults to the current URL.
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

const changedNote = () => h('p', {class: 'note good'}, 'Password changed. Sign in with your new password.');

/**
 * Walks the user through all remaining steps until they have a usable session.
 * @param {Child} [note] Shown above the sign-in form.
 * @param {string} [password] The password, if the user has just typed it.
 */
async function establish(note, password = '') {
  // If the server is not responding, reload anyway, and the new page reports that.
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

/** Waits until the user stops typing. Otherwise, their remaining keystrokes would go into the sign-in form. */
async function pauseInTyping() {
  while (Date.now() - lastInput < 1500) await new Promise((resolve) => setTimeout(resolve, 250));
}

/**
 * Lets the user sign in if a call failed because a sign-in is required. Rethrows any other error.
 * @param {unknown} error
 */
export function recover(error) {
  if (isProblem(error, 'fresh_login_required')) return shareGate(() => proveAgain(me(), error.maxAge));
  if (!isProblem(error, 'unauthenticated', 'password_change_required', 'second_factor_setup_required')) throw error;
  return shareGate(async () => {
    concealPage();
    await pauseInTyping();
    await establish();
    // Reload as if after a user action. A load that waited for the sign-in would otherwise count as slow, and delay the next one.
    reloadData();
  });
}

/**
 * Runs the steps once, and shares the result with all calls that are refused in the meantime.
 * @param {() => Promise<void>} steps
 */
function shareGate(steps) {
  recovery = recovery ?? steps().finally(() => {
    recovery = undefined;
    closeGate();
  });
  return recovery;
}

/** Lets the user change their password, and returns whether they did. Other calls wait meanwhile, because the change ends the session. */
export async function changePassword() {
  let isChanged = false;
  await shareGate(async () => {
    isChanged = Boolean(await choosePassword({user: me(), password: ''}));
    await establish(isChanged && changedNote());
  });
  return isChanged;
}

export const addSecondFactor = () => setUpSecondFactor({user: me(), password: ''}).finally(closeGate);

/** Shows the server's warnings about the account, such as suspended roles, and waits until the user has read them. */
async function showAccountWarnings() {
  const {warnings = []} = await findSession() ?? {};
  if (warnings.length === 0) return;
  await new Promise((resolve) => showGate('There is a problem with your account', ...warnings.map(faultNote),
    form({submit: 'Continue', action: () => resolve(undefined)})));
}

/**
 * Completes a login if the browser has just returned from the identity provider.
 * @returns {Promise<string>} Why it failed, or an empty string.
 */
async function finishProviderLogin() {
  const {errand, proof, fault = ''} = takeResponse() ?? {};
  if (!errand) return fault;
  const isProof = errand.maxAge !== undefined;
  let reason = fault;
  try {
    if (proof && isProof) await call('auth/oidc/fresh-login', {method: 'POST', body: proof});
    // Skip this if another tab has already signed in. A second session would only replace the first in the cookie.
    else if (proof && !await findSession()) await signInWithCode(proof).then(showAccountWarnings);
  } catch (error) {
    reason = messageOf(error);
  }
  if (reason && isProof) {
    await new Promise((resolve) => showGate('Could not confirm your sign-in', faultNote(reason),
      form({submit: 'Go back', action: () => resolve(errand.inNewTab && window.close())})));
  }
  if (reason) return reason;
  notifyTabs(isProof ? 'proven' : 'signed-in');
  // If the browser refuses to close this tab, the user can keep working in it.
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
 * Resolves once someone is signed in.
 * @param {string} [password] The user's password, if they have just signed in with it.
 */
export async function startSession(password) {
  await establish(faultNote(await finishProviderLogin()) || noteOfSignOut(), password);
  closeGate();
  recoverWith(recover);
  document.addEventListener('input', () => lastInput = Date.now());
  onSessionChange('signed-out', () => startOver());
  // Start over if someone else has signed in from another tab. Ignore errors: if the server is not responding, the next call reports that.
  const compare = () => findSession().then((found) => found && found.id !== me().id && startOver(), () => {});
  onSessionChange('signed-in', compare);
  onReturn(compare);
}
