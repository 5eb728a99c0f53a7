// The steps for choosing a new password and setting up a second factor. The server may require them of new users.
import {call, isProblem} from './api.js';
import {copy} from './clipboard.js';
import {button, h, setText} from './dom.js';
import {Slip, field, form, messageOf, verbatim} from './forms.js';
import {showGate} from './gate.js';
import {provePassword} from './second_factor.js';
import {accountInput, passwordInput} from './sign_in.js';

/**
 * @typedef {object} Newcomer
 * @property {User} user
 * @property {string} password Empty unless it was just typed.
 * @property {() => unknown} [signOut] Only set if the step is required. Otherwise, the user can cancel the step.
 */

/**
 * @param {Newcomer['signOut']} signOut
 * @param {() => unknown} cancel
 */
const wayOut = (signOut, cancel) => signOut ? button('Sign out', signOut) : button('Cancel', cancel);

/**
 * @param {string} path
 * @param {object} body
 */
function post(path, body) {
  return call(path, {method: 'POST', body}).catch((error) => {
    // The session has ended, so reload the page to start over at the sign-in.
    if (isProblem(error, 'unauthenticated')) location.reload();
    throw error;
  });
}

/** Returns fields that ask for a new password twice. `read` throws a Slip if the password is too short or the two entries differ. */
export function newPasswordFields() {
  const wanted = h('input', {type: 'password', name: 'new', autocomplete: 'new-password', autofocus: true});
  const again = h('input', {type: 'password', name: 'again', autocomplete: 'new-password'});
  return {
    fields: [field('New password', wanted, 'Must be at least 12 characters and hard to guess.'), field('Confirm new password', again)],
    read() {
      if ([...wanted.value].length < 12) throw new Slip(wanted, 'The new password is too short. Use at least 12 characters.');
      if (wanted.value !== again.value) throw new Slip(again, 'The new passwords do not match. Enter them again.');
      return wanted.value;
    },
  };
}

/**
 * @param {Newcomer} newcomer
 * @returns {Promise<string>} The new password, or an empty string if the user cancelled.
 */
export function choosePassword({user, password, signOut}) {
  const current = passwordInput(true);
  const wanted = newPasswordFields();
  return new Promise((resolve) => showGate('Choose your password',
    h('p', {}, signOut ? 'Your password was set by someone else. Replace it with one that only you know.'
      : 'Changing your password will sign you out of your other sessions and revoke your API tokens.'),
    form({
      fields: [accountInput(user.email), !password && field('Current password', current), ...wanted.fields],
      submit: 'Change password',
      others: [wayOut(signOut, () => resolve(''))],
      action: async () => {
        const chosen = wanted.read();
        await post('auth/password', {current_password: password || current.value, new_password: chosen});
        // Changing the password ended all sessions, so sign in again. If that fails, the regular sign-in follows and shows why.
        const done = () => resolve(chosen);
        await provePassword('auth/browser-login', {email: user.email, password: chosen}, {done, back: done}).catch(done);
      },
    })));
}

/** @param {string[]} rows */
function qrCode(rows) {
  const margin = 4;
  const size = rows.length + 2 * margin;
  const canvas = h('canvas', {'class': 'qr', 'width': size, 'height': size, 'role': 'img', 'aria-label': 'QR code for the key below'});
  const pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
  rows.forEach((row, y) => [...row].forEach((module, x) => module === '1' && pen.fillRect(x + margin, y + margin, 1, 1)));
  return canvas;
}

/** @param {{recovery_codes: string[]}} enabled */
function showRecoveryCodes({recovery_codes: codes}) {
  const statusLine = h('p', {class: 'hint', role: 'status'});
  const copyAll = () => copy(codes.join('\n')).then(() => setText(statusLine, 'Copied.'), (error) => setText(statusLine, messageOf(error)));
  return new Promise((resolve) => showGate('Save your recovery codes',
    h('p', {}, 'Use these codes if you lose your phone. Each code works only once. They will not be shown again.'),
    h('ul', {class: 'codes'}, ...codes.map((code) => h('li', {}, code))),
    form({fields: [statusLine], submit: 'Continue', others: [button('Copy codes', copyAll)], action: () => resolve(undefined)})));
}

/**
 * @param {Newcomer} newcomer
 * @returns {Promise<boolean>} False if the user cancelled.
 */
export async function setUpSecondFactor({user, password, signOut}) {
  const title = 'Set up your second factor';
  const typed = passwordInput(true);
  /** @type {{secret: string, url: string, qr_code?: string[]} | undefined} */
  const key = await new Promise((resolve) => showGate(title,
    h('p', {}, signOut && 'This server requires a second factor. ', 'You need an authenticator app, such as Aegis, Google Authenticator or 1Password.'),
    h('p', {}, 'Enabling a second factor will sign you out of your other sessions and revoke your API tokens.'),
    form({
      fields: [accountInput(user.email), !password && field('Password', typed)],
      submit: 'Continue',
      others: [wayOut(signOut, () => resolve(undefined))],
      action: async () => resolve(await post('auth/second-factor', {password: password || typed.value})),
    })));
  if (!key) return false;
  const code = h('input', {...verbatim, name: 'code', inputmode: 'numeric', autocomplete: 'one-time-code'});
  await showRecoveryCodes(await new Promise((resolve) => showGate(title,
    h('p', {}, 'Scan this code with your authenticator app, ', h('a', {href: key.url}, 'open it in an app on this device'),
      ', or enter the key manually.'),
    key.qr_code && key.qr_code.length > 0 && qrCode(key.qr_code),
    h('p', {class: 'app-key'}, key.secret.replace(/(.{4})(?=.)/g, '$1 ')),
    form({
      fields: [field('Code', code, 'Enter the six-digit code from the app.')],
      submit: 'Enable second factor',
      others: [button(signOut ? 'Start over' : 'Cancel', () => location.reload())],
      action: async () => resolve(await post('auth/second-factor/confirm', {code: code.value.trim()})),
    }))));
  return true;
}
