// The steps in which users prove who they are, either to start a session or for a fresh login.
import {call, isProblem} from './api.js';
import {button, h} from './dom.js';
import {Cancelled, Slip, field, form, messageOf, verbatim} from './forms.js';
import {showGate} from './gate.js';
import {goToProvider} from './provider.js';
import {provePassword} from './second_factor.js';
import {onReturn, onSessionChange} from './tabs.js';

/** @param {boolean} [autofocus] */
export function passwordInput(autofocus = false) {
  return h('input', {type: 'password', name: 'password', autocomplete: 'current-password', autofocus});
}

/**
 * Returns a hidden field that tells password managers which account a form is for.
 * @param {string} email
 */
export function accountInput(email) {
  return h('input', {name: 'email', autocomplete: 'username', value: email, hidden: true});
}

/**
 * @param {string} email
 * @param {boolean} autofocus Whether to focus the first empty field.
 * @param {{done: (password: string) => void, back: (email: string) => void}} then
 */
function passwordForm(email, autofocus, {done, back}) {
  const address = h('input', {...verbatim, name: 'email', inputmode: 'email', autocomplete: 'username', value: email, autofocus: autofocus && !email});
  const password = passwordInput(autofocus && Boolean(email));
  return form({
    fields: [field('Email address', address), field('Password', password)],
    submit: 'Sign in',
    action: () => {
      if (!address.value.trim()) throw new Slip(address, 'Enter your email address.');
      if (!password.value) throw new Slip(password, 'Enter your password.');
      const body = {email: address.value.trim(), password: password.value};
      return provePassword('auth/browser-login', body, {done: () => done(body.password), back: () => back(body.email)});
    },
  });
}

/**
 * @param {object} situation
 * @param {User} [situation.before] The user whose session ended on this page.
 * @param {Child} situation.note
 * @param {() => Promise<unknown>} situation.findSession Checks whether another tab has signed in.
 * @returns {Promise<string>} The password, if one was typed. The next steps may need it.
 */
export async function signIn({before, note, findSession}) {
  /** @type {LoginMethods} */
  const methods = await call('auth/methods');
  const listening = new AbortController();
  return new Promise((resolve) => {
    // Finish if another tab has signed in. Ignore errors: the form stays open, and submitting it reports a server that is not responding.
    const checkSession = async () => await findSession().catch(() => false) && resolve('');
    onSessionChange('signed-in', checkSession, listening.signal);
    onReturn(checkSession, listening.signal);
    /** @param {string} [typedEmail] Set if the user has gone back from the second factor. */
    const show = (typedEmail) => {
      const provider = methods.identity_provider;
      // After a session has ended, don't focus any field, because the user may be in the middle of typing a secret value.
      const passwords = passwordForm(typedEmail ?? before?.email ?? '', Boolean(typedEmail) || !before && !provider, {done: resolve, back: show});
      showGate(before ? 'Sign in again' : 'Sign in',
        before && h('p', {}, 'Your session has ended. Sign in to continue where you left off.'),
        !before && location.pathname.includes('/requests/') && h('p', {}, 'Sign in to open the request.'),
        !before && location.pathname.includes('/secrets/') && h('p', {}, 'Sign in to open the secret\'s page.'),
        note,
        provider && form({submit: `Sign in with ${provider}`, action: () => goToProvider(methods, {inNewTab: Boolean(before)})}),
        provider ? h('details', {open: Boolean(typedEmail || before?.password_login)},
          h('summary', {}, methods.password ? 'Sign in with a password' : 'Sign in with an emergency account'), passwords) : passwords);
    };
    show();
  }).finally(() => listening.abort());
}

/**
 * Exchanges the identity provider's code for a session.
 * @param {{code: string, verifier: string}} proof
 */
export async function signInWithCode(proof) {
  const send = (more = {}) => call('auth/oidc/browser-login', {method: 'POST', body: {...proof, ...more}});
  try {
    await send();
  } catch (error) {
    if (!isProblem(error, 'conflict') || !error.names('/password')) throw error;
    const password = passwordInput(true);
    await new Promise((resolve) => showGate('Link your account', h('p', {}, messageOf(error)), form({
      fields: [field('Password', password)],
      submit: 'Link account',
      others: [button('Cancel', () => resolve(undefined))],
      action: async () => resolve(await send({password: password.value})),
    })));
  }
}

/**
 * Asks for the fresh login that a vote or a reveal needs. Throws Cancelled if the user declines.
 * @param {User} user
 * @param {number} maxAge
 */
export async function proveAgain(user, maxAge) {
  /** @type {LoginMethods} */
  const methods = await call('auth/methods');
  const listening = new AbortController();
  await new Promise((resolve, reject) => {
    const done = () => resolve(undefined);
    onSessionChange('proven', done, listening.signal);
    const show = () => {
      const password = passwordInput(true);
      const others = [button('Cancel', () => reject(new Cancelled()))];
      const withPassword = {
        fields: [accountInput(user.email), field('Password', password)],
        submit: 'Continue',
        action: () => {
          if (!password.value) throw new Slip(password, 'Enter your password.');
          // If the session has ended in the meantime, carry on. The retried call then leads to the sign-in.
          return provePassword('auth/fresh-login', {password: password.value}, {done, back: show})
            .catch((error) => isProblem(error, 'unauthenticated') ? done() : Promise.reject(error));
        },
      };
      const withProvider = {
        submit: `Continue with ${methods.identity_provider}`,
        action: () => {
          // Also continue when the user returns, because a phone may freeze this tab, so that it misses the other tab's message.
          onReturn(done, listening.signal);
          return goToProvider(methods, {maxAge, inNewTab: true});
        },
      };
      showGate('Confirm your identity', h('p', {}, `This action requires a recent sign-in as ${user.email}.`),
        form({...user.password_login ? withPassword : withProvider, others}));
    };
    show();
  }).finally(() => listening.abort());
}
