// The page where an invited colleague sets a password.
import {newPasswordFields} from './account_setup.js';
import {call, isProblem} from './api.js';
import {h} from './dom.js';
import {form, messageOf} from './forms.js';
import {showGate} from './gate.js';
import {addressOf} from './router.js';
import {accountInput} from './sign_in.js';
import {notifyTabs} from './tabs.js';
import {personText, visible} from './words.js';

/**
 * @param {string} title
 * @param {unknown} error
 */
function offerSignIn(title, error) {
  showGate(title, h('p', {}, messageOf(error)), h('p', {}, h('a', {href: addressOf('login')}, 'Sign in')));
}

/**
 * Shows the invitation page. Merely opening it doesn't use up the invitation. Only resolves once the colleague is signed in.
 * @returns {Promise<string>} The password, which is needed to set up a second factor.
 */
export async function acceptInvitation() {
  window.addEventListener('hashchange', () => location.reload());
  const token = location.hash.slice(1);
  /** @type {{email: string, inviter_name: string, inviter_email: string}} */
  let invitation;
  try {
    invitation = await call('invitations/open', {method: 'POST', body: {token}});
  } catch (error) {
    if (!isProblem(error, 'not_found')) throw error;
    return new Promise(() => offerSignIn('This invitation cannot be used', error));
  }
  const {email} = invitation;
  const wanted = newPasswordFields();
  return new Promise((resolve) => showGate('Choose your password',
    h('p', {}, `${personText(invitation.inviter_name, invitation.inviter_email)} invited you. You will sign in as ${visible(email)}.`),
    form({
      fields: [accountInput(email), ...wanted.fields],
      submit: 'Set password',
      async action() {
        const password = wanted.read();
        try {
          await call('invitations/accept', {method: 'POST', body: {token, password}});
        } catch (error) {
          if (!isProblem(error, 'not_found')) throw error;
          offerSignIn('This invitation cannot be used', error);
          return;
        }
        history.replaceState(null, '', addressOf('login'));
        try {
          await call('auth/browser-login', {method: 'POST', body: {email, password}});
        } catch (error) {
          offerSignIn('Your password was set, but you are not signed in', error);
          return;
        }
        notifyTabs('signed-in');
        resolve(password);
      },
    })));
}
