// The user's own account page: password, second factor and sessions.
import {get, poster, remove} from './api.js';
import {button, h, heading, setText, tag, update} from './dom.js';
import {Slip, ask, faultLine, field, runner, verbatim} from './forms.js';
import {maxListSize} from './request_rows.js';
import {reloadPage} from './router.js';
import {addSecondFactor, changePassword, me, signOut} from './session.js';
import {showShortcuts} from './shortcuts.js';
import {accountInput, passwordInput} from './sign_in.js';
import {ago, exact} from './time.js';
import {counted, nameText, personText} from './words.js';

/**
 * Asks for the password and a code.
 * @param {{title: string, submit: string, isDangerous?: boolean}} dialog
 * @param {string} effect
 * @param {(proof: {password: string, code: string}) => Promise<unknown>} send
 */
function askForProof(dialog, effect, send) {
  const password = passwordInput();
  password.required = true;
  const code = h('input', {...verbatim, name: 'code', autocomplete: 'one-time-code'});
  const fields = [h('p', {}, effect), accountInput(me().email), field('Password', password),
    field('Code', code, 'Use a code from your authenticator app, or a recovery code.')];
  return ask({...dialog, fields, action: () => {
    if (!password.value) throw new Slip(password, 'Enter your password.');
    if (!code.value.trim()) throw new Slip(code, 'Enter the code.');
    return send({password: password.value, code: code.value.trim()});
  }});
}

const addSecurityKey = () =>
  askForProof({title: 'Add a security key', submit: 'Continue'}, 'You will be asked to touch your key on the next page.',
  async (proof) => location.assign((await poster()('auth/second-factor/security-keys', proof)).url));

/** @param {SecondFactor} factor */
const disableSecondFactor = ({required}) => askForProof({title: 'Disable your second factor?', submit: 'Disable second factor', isDangerous: true},
  'Your authenticator app, recovery codes and security keys will stop working. ' +
    (required ? 'You will have to set up a new app right away.' : 'You will sign in with just your password.'),
  (proof) => poster()('auth/second-factor/disable', proof));

/** @param {UserSession} session */
const sessionName = ({program, host}) => nameText([program || 'Unknown program', host].filter(Boolean).join(' on '));

/** @returns {Page} */
export function accountPage() {
  const {id, display_name: name, email, password_login: hasPassword} = me();
  const statusLine = h('p', {class: 'note good', role: 'status'});
  const fault = faultLine();
  const [factorCard, sessionCard] = [h('section', {class: 'card', hidden: true}), h('section', {class: 'card', hidden: true})];
  const buttons = (/** @type {Child[]} */ ...all) => h('div', {class: 'tools'}, ...all);
  const page = h('div', {class: 'narrow account'}, heading('Your account'), statusLine, fault);
  const run = runner(fault, page);

  /**
   * Wraps an action in a click handler that refreshes the page's data and shows the result.
   * @param {() => Promise<string | false>} action Returns the status message to show.
   */
  const act = (action) => () => run(async () => {
    setText(statusLine, '');
    setText(statusLine, await action().finally(reloadPage) || '');
    statusLine.scrollIntoView({block: 'nearest'});
  });

  /** @param {SecondFactor} factor */
  function drawFactor(factor) {
    const state = `Enabled. You have ${counted(factor.recovery_codes, 'unused recovery code')} and ${counted(factor.security_keys, 'security key')}.`;
    factorCard.hidden = false;
    update(factorCard, h('h2', {}, 'Second factor'),
      h('p', {}, factor.enabled ? state : 'Not set up. You currently sign in with just your password.'),
      factor.enabled ? buttons(button('Add security key…', addSecurityKey),
        button('Disable…', act(async () => await disableSecondFactor(factor) && 'Second factor disabled.')))
        : buttons(button('Set up second factor…', act(async () => await addSecondFactor() && 'Second factor enabled.'))));
  }

  /** @param {UserSession} session */
  function sessionItem(session) {
    const end = () => remove(`users/${id}/sessions/${session.id}`).then(() => `Session ended: ${sessionName(session)}.`);
    const facts =
      [session.address, `signed in ${exact(session.created_at)}`, session.last_used_at && `last used ${ago(session.last_used_at)}`];
    return h('li', {}, h('div', {}, sessionName(session), h('p', {class: 'hint'}, facts.filter(Boolean).join(' · '))),
      session.is_current ? tag('This browser', 'accent')
        : button('End', act(end), {'data-key': session.id, 'aria-label': `End session: ${sessionName(session)}`}));
  }

  async function refresh() {
    /** @type {[UserSession[], SecondFactor | false]} */
    const [sessions, factor] = await Promise.all([get(`users/${id}/sessions`, {limit: String(maxListSize)}), hasPassword && get('auth/second-factor')]);
    if (factor) drawFactor(factor);
    const endOthers = () => remove(`users/${id}/sessions`).then(({ended}) => `Ended ${counted(ended, 'session')}.`);
    sessionCard.hidden = false;
    update(sessionCard, h('h2', {}, 'Sessions'), h('ul', {class: 'sessions'}, ...sessions.map(sessionItem)),
      sessions.length > 1 && buttons(button('End all other sessions', act(endOthers))));
  }

  page.append(h('section', {class: 'card'}, h('p', {}, `You are signed in as ${personText(name, email)}.`),
    !hasPassword && h('p', {class: 'hint'}, 'Your identity provider manages your password and second factor.'),
    buttons(button('Sign out', () => run(signOut)),
      hasPassword && button('Change password…', act(async () => await changePassword() &&
        'Password changed. Your other sessions have been signed out, and your API tokens revoked.')),
      button('Keyboard shortcuts', showShortcuts, {class: 'with-desktop'}))), factorCard, sessionCard);
  return {title: 'Your account', content: [page], refresh};
}
