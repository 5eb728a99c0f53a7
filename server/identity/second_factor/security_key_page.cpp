#include "server/identity/second_factor/security_key_page.h"

#include "server/identity/login/login_page.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

/// To add a key, the URL fragment carries the challenge and the owner's email address. Without a
/// fragment, the page uses the key to get a login code.
constexpr char keyScript[] = R"js('use strict';
const [ticket, owner = ''] = location.hash.slice(1).split('/');
history.replaceState(null, '', location.pathname);
// Browsers do not load the page anew when somebody opens such an address in the tab of this page.
window.addEventListener('hashchange', () => location.reload());
const [title, text, button, code] = ['h1', 'p', 'button', 'code'].map((name) => document.querySelector(name));
const toBase64 = (bytes) => btoa(String.fromCharCode(...new Uint8Array(bytes)));
const toBytes = (base64url) => Uint8Array.from(
  atob(base64url.replaceAll('-', '+').replaceAll('_', '/')), (letter) => letter.charCodeAt(0));

async function send(path, body) {
  const reply = await fetch('api/v1/auth/second-factor/security-keys' + path, {
    method: 'POST', headers: {'Content-Type': 'application/json'}, body: JSON.stringify(body)});
  const answer = reply.status === 204 ? {} : await reply.json();
  if (!reply.ok) throw new Error(answer.detail);
  return answer;
}

async function add() {
  const challenge = toBytes(ticket);
  const name = decodeURIComponent(owner);
  const {response} = await navigator.credentials.create({publicKey: {
    challenge,
    rp: {name: 'Secret Broker'},
    user: {id: challenge.slice(0, 16), name, displayName: name},
    pubKeyCredParams: [{type: 'public-key', alg: -7}, {type: 'public-key', alg: -257}],
    authenticatorSelection: {residentKey: 'required', requireResidentKey: true, userVerification: 'preferred'}}});
  await send('/confirm', {
    client_data: toBase64(response.clientDataJSON),
    authenticator_data: toBase64(response.getAuthenticatorData())});
  text.textContent = 'Your security key is ready. You can close this page.';
}

async function logIn() {
  const {rawId, response} = await navigator.credentials.get({publicKey: {
    challenge: toBytes(button.dataset.challenge), userVerification: 'preferred'}});
  const answer = await send('/code', {
    key_id: toBase64(rawId),
    client_data: toBase64(response.clientDataJSON),
    authenticator_data: toBase64(response.authenticatorData),
    signature: toBase64(response.signature)});
  text.textContent = 'Enter this code within 5 minutes, and only in the app you are logging in to:';
  code.textContent = answer.code;
  code.hidden = false;
}

if (ticket) {
  title.textContent = 'Add a security key';
  text.textContent = 'Your security key will work in place of the authenticator app for ' + decodeURIComponent(owner) + '.';
}
if (!window.PublicKeyCredential) {
  text.textContent = 'This browser cannot use security keys on this page. They require an https URL.';
} else {
  button.hidden = false;
}
button.addEventListener('click', async () => {
  button.disabled = true;
  try {
    await (ticket ? add() : logIn());
    button.hidden = true;
  } catch (error) {
    text.textContent = error instanceof DOMException
      ? 'The security key did not respond or is not registered with this server. Try again.' : error.message;
    button.disabled = false;
  }
});
)js";

} // namespace

http::Response securityKeyPage(const QByteArray &challenge)
{
    const QString html =
        u"<h1>Log in with a security key</h1><p>If an app asks you for a code, you can get one "
        u"here with your security key. Anyone who has the code and your password can act as you, "
        u"so only enter it for a login that you started yourself.</p><button data-challenge=\"%1\" "
        u"hidden>Use security key</button><code hidden></code><noscript>This page requires "
        u"JavaScript.</noscript>"_s.arg(QString::fromLatin1(challenge));
    return pageOf(u"Security key"_s, html, QByteArray(keyScript));
}

} // namespace sb::handlers
