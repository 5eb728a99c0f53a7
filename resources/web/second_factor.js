// Asks for the second factor after a password: an authenticator code, a recovery code or a security key.
import {call, isProblem} from './api.js';
import {fromBase64, toBase64} from './bytes.js';
import {button, h} from './dom.js';
import {Slip, field, form, verbatim} from './forms.js';
import {showGate} from './gate.js';

/** Has the security key sign a challenge, and exchanges the signature for a code. */
async function codeOfSecurityKey() {
  const {challenge} = await call('auth/second-factor/security-keys/challenge');
  const credential = /** @type {PublicKeyCredential} */ (await navigator.credentials
    .get({publicKey: {challenge: fromBase64(challenge), userVerification: 'preferred'}})
    .catch(() => Promise.reject(new Error('The security key did not respond or is not registered with this server. Try again.'))));
  const signed = /** @type {AuthenticatorAssertionResponse} */ (credential.response);
  const {code} = await call('auth/second-factor/security-keys/code', {method: 'POST', body: {
    key_id: toBase64(credential.rawId),
    client_data: toBase64(signed.clientDataJSON),
    authenticator_data: toBase64(signed.authenticatorData),
    signature: toBase64(signed.signature),
  }});
  return code;
}

/**
 * Sends a password. If the account has a second factor, asks for it and then sends both.
 * @param {string} path
 * @param {object} body
 * @param {{done: () => void, back: () => void}} then
 */
export async function provePassword(path, body, {done, back}) {
  let hasKey;
  try {
    await call(path, {method: 'POST', body});
    done();
    return;
  } catch (error) {
    if (!isProblem(error, 'second_factor_required')) throw error;
    hasKey = 'PublicKeyCredential' in window && error.errors.some((each) => each.detail.includes('/security-key'));
  }
  const sendWith = async (/** @type {string} */ code) => {
    await call(path, {method: 'POST', body: {...body, code}});
    done();
  };
  const code = h('input', {...verbatim, name: 'code', autocomplete: 'one-time-code', autofocus: !hasKey});
  showGate('Use your second factor',
    hasKey && form({submit: 'Use security key', action: async () => sendWith(await codeOfSecurityKey())}),
    hasKey && h('p', {class: 'or'}, 'or'),
    form({
      fields: [field('Code', code, 'Use a code from your authenticator app, or a recovery code.')],
      submit: 'Continue',
      others: [button('Back', back)],
      action: () => {
        if (!code.value.trim()) throw new Slip(code, 'Enter the code.');
        return sendWith(code.value.trim());
      },
    }));
}
