// Values that a requester asks other people to enter: the colleague's form, the dialog that creates a link, and the page that the link opens.
import {call, get, isProblem, isUnclear, poster, root, sizeOf} from './api.js';
import {copy} from './clipboard.js';
import {button, h, setText, update} from './dom.js';
import {Slip, ask, field, form, messageOf} from './forms.js';
import {showGate} from './gate.js';
import {reloadData} from './router.js';
import {exact} from './time.js';
import {checkingPoster} from './value_checks.js';
import {valueField} from './value_field.js';
import {personText, visible} from './words.js';

/** @param {WantedValue} wanted */
function askText(wanted) {
  const where = wanted.secret_name && ` in ${visible(wanted.secret_name)}`;
  const names = {project: wanted.project_name, environment: wanted.environment};
  const place = Object.entries(names).map(([title, name]) => name ? `, ${title} “${visible(name)}”` : '').join('');
  return `${personText(wanted.requester_name, wanted.requester_email)} asked you for the value of ` +
    `“${visible(wanted.key_name)}”${where ?? ''}${place}.`;
}

/**
 * @param {WantedValue} wanted
 * @param {Parameters<typeof checkingPoster>[0]} post
 * @param {number} [maxKiB] The size limit for a file.
 */
function entry(wanted, post, maxKiB) {
  const postChecked = checkingPoster(post);
  const value = valueField({rows: 4, maxKiB});
  value.input.required = true;
  return {
    fields: [h('p', {}, askText(wanted)), wanted.note && h('p', {class: 'note neutral prose', dir: 'auto'}, wanted.note),
      wanted.requester_has_access && h('p', {class: 'remark warning'},
        'The requester has been granted timed access to this secret and can see the new values without another approval.'),
      h('div', {}, value.element, value.tools),
      h('p', {class: 'hint'}, 'The value is not shown here to the requester or the approvers. ',
        // Mention voting only to colleagues, because someone who opened a link can't vote anyway. Only colleagues receive `effective_ref`.
        `After you send it, you cannot change it${wanted.effective_ref ? ' or vote on the request' : ''}.`)],
    /**
     * @param {string} path
     * @param {object} members The body fields that identify where the value belongs.
     */
    async send(path, members) {
      if (value.isEmpty()) throw new Slip(value.input, 'Enter the value, or load it from a file.');
      await postChecked(path, {...members, value: value.read().value, value_b64: value.read().base64}, [{key: wanted.key_name, input: value.input}])
        .catch((error) => Promise.reject(isProblem(error, 'invalid_value') ? new Slip(value.input, error.message) : error));
      value.clear();
    },
  };
}

/** The section of the start page that lists the values that colleagues have asked the user for. */
export function wantedValues() {
  const list = h('div');
  const statusLine = h('p', {role: 'status'});
  const element = h('section', {class: 'together', hidden: true}, h('h2', {}, 'Values requested from you'), list, statusLine);

  /** @param {WantedValue} wanted */
  async function enter(wanted) {
    const {fields, send} = entry(wanted, poster());
    const action = () => send(`requests/${wanted.request_id}/values`, {key_name: wanted.key_name});
    if (await ask({title: 'Enter value', fields, submit: 'Send value', action})) {
      setText(statusLine, `You entered a value for “${visible(wanted.key_name)}”.`);
    }
    reloadData();
  }

  /** @param {WantedValue} wanted */
  async function decline(wanted) {
    const reason = h('textarea', {name: 'reason', rows: 2, maxlength: 4000, required: true});
    const fields = [h('p', {}, askText(wanted)),
      field('Reason', reason, 'Declining closes the entire request. Anyone who can see the request can read your reason. ' +
        'Don\'t include secrets.')];
    const post = poster();
    const action = async () => {
      if (!reason.value.trim()) throw new Slip(reason, 'Enter a reason.');
      await post(`requests/${wanted.request_id}/decline`, {reason: reason.value.trim()});
    };
    if (await ask({title: 'Decline this request?', fields, submit: 'Decline request', isDangerous: true, action})) {
      setText(statusLine, `You declined to enter “${visible(wanted.key_name)}”. The request was rejected.`);
    }
    reloadData();
  }

  return {
    element,
    /** @returns {Promise<WantedValue[]>} */
    async load() {
      /** @type {WantedValue[]} */
      const all = await get('wanted-values');
      element.hidden = all.length === 0 && !statusLine.textContent;
      update(list, ...all.map((wanted) => h('div', {class: 'card'}, h('p', {}, askText(wanted)), h('div', {class: 'buttons'},
        button('Decline…', () => decline(wanted), {'data-key': `decline ${wanted.request_id} ${wanted.key_name}`}),
        button('Enter value…', () => enter(wanted), {'class': 'primary', 'data-key': `${wanted.request_id} ${wanted.key_name}`})))));
      return all;
    },
  };
}

/**
 * @param {string} id The request's ID.
 * @param {string} key
 */
export async function createLink(id, key) {
  let made = {url: '', expires_at: ''};
  const post = poster();
  const effect = `Anyone with the link can enter a value for “${visible(key)}” once, without an account. ` +
    'Any earlier link for this key will stop working.';
  const action = async () => {
    const send = () => post(`requests/${id}/links`, {key_name: key});
    // If the response was lost, nobody has seen that link, so create a new one to replace it.
    made = await send().catch((error) => isProblem(error, 'already_done') ? poster()(`requests/${id}/links`, {key_name: key}) : Promise.reject(error));
  };
  if (!await ask({title: 'Create link', fields: [h('p', {}, effect)], submit: 'Create link', action})) return;
  await ask({title: 'Send this link', submit: 'Copy link', cancel: 'Close', action: () => copy(made.url), fields: [
    field('Link', h('textarea', {class: 'secret', rows: 3, readonly: true}, made.url),
      `It can be used once and is valid until ${exact(made.expires_at)}.`),
    h('p', {}, 'Send this link only to the person who has the value. It will not be shown again.')]});
}

/** Shows the page that a link opens. It needs no account, and merely opening it doesn't use up the link. */
export async function showLinkPage() {
  window.addEventListener('hashchange', () => location.reload());
  const token = location.hash.slice(1);
  /** @type {WantedValue} */
  let wanted;
  try {
    wanted = await call('links/open', {method: 'POST', body: {token}});
  } catch (error) {
    if (!isProblem(error, 'not_found')) throw error;
    showGate('This link cannot be used', h('p', {}, messageOf(error)));
    return;
  }
  let mayHaveArrived = false;

  /**
   * @param {string} path
   * @param {object} body
   */
  async function post(path, body) {
    if (sizeOf(body) > 64 * 1024) throw new Error('Values sent through a link are limited to about 60 KiB. Contact the person who sent you the link.');
    try {
      return await call(path, {method: 'POST', body});
    } catch (error) {
      mayHaveArrived = mayHaveArrived || isUnclear(error);
      // The server doesn't distinguish a used link from an invalid one.
      if (!mayHaveArrived || !isProblem(error, 'not_found')) throw error;
      throw new Error('Your earlier attempt may have worked. This link can no longer be used, so ' +
        'ask the person who sent it whether the value arrived.', {cause: error});
    }
  }

  // A 47 KiB file still fits in the call's 64 KiB limit once it is base64-encoded.
  const {fields, send} = entry(wanted, post, 47);
  showGate('Enter a value', form({fields, submit: 'Send value', async action() {
    await send('links/enter', {token});
    history.replaceState(null, '', new URL('enter', root));
    showGate('Value sent', h('p', {}, 'Thank you. This link cannot be used again. You can close this page.'));
  }}));
}
