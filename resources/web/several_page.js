// One form for changes of several secrets. They share a reason, and each gets a request with values of its own.
import {Problem, isProblem, poster} from './api.js';
import {button, fill, h, heading, setText} from './dom.js';
import {Cancelled, Slip, ask, faultLine, field, form, messageOf, newId} from './forms.js';
import {confirmEmpty, keyRows} from './key_rows.js';
import {lockedSecretText} from './locked.js';
import {bodyOf, keysToCheck, targetOf} from './new_page.js';
import {follow} from './notices.js';
import {nowhere} from './place_fields.js';
import {previewer} from './preview.js';
import {progressText, warningRemarks} from './request_text.js';
import {addressOf} from './router.js';
import {findSecret} from './secret_page.js';
import {counted, visible} from './words.js';
import {maxSecretsInForm} from './work_list.js';

/** @typedef {'open' | 'sent' | 'left out'} PartState */

const valuesAreLost = 'The values you entered will be lost.';

/** @returns {Map<string, string[]>} The secrets of the address by their IDs, each with the keys that follow it. */
export function linkedSecrets() {
  const secrets = new Map();
  /** @type {string[]} */
  let keys = [];
  new URLSearchParams(location.search).forEach((value, name) => {
    if (name === 'secret') secrets.set(value, keys = []);
    if (name === 'key') keys.push(value);
  });
  return secrets;
}

/**
 * @param {SecretDetails} secret
 * @param {string[]} firstKeys
 * @param {{pause: number, changed: () => void}} page
 */
function secretPart({secret_name: secretName, location: where}, firstKeys, {pause, changed}) {
  const name = visible(secretName);
  const target = {ref: where.effective_ref,
    place: {...nowhere, provider: where.provider_type, cluster: where.cluster_name ?? '', isStoreUnnamed: !where.cluster_name, mount: where.kv_mount ?? ''}};
  let post = poster();
  /** @type {PartState} */
  let state = 'open';
  let demand = '';
  // An answer was lost. No later refusal says what became of that call.
  let mayExist = false;
  let hasBegun = firstKeys.length > 0;
  const keys = keyRows((hasBegun ? firstKeys : ['']).map((key) => ({key})), () => preview.check());
  const preview = previewer(() => ({target: targetOf(target), keys: {type: 'patch', ...keysToCheck(keys.peek(), true)}}), showPreview, pause);
  const fault = faultLine();
  const title = h('h2', {id: newId(), tabindex: -1}, name);
  const leave = button('Leave out', async () => {
    const fields = [h('p', {}, valuesAreLost)];
    if (keys.hasValues() && !await ask({title: `Leave out ${name}?`, fields, submit: 'Leave out', isDangerous: true})) return;
    leaveOut('');
    title.focus();
  }, {'class': 'quiet', 'aria-label': `Leave out ${name}`});
  const body = h('div', {class: 'remarks', oninput: preview.check, onchange: preview.check}, keys.element, preview.element, fault);

  /** @param {RequestPreview} [found] */
  function showPreview(found) {
    if (state !== 'open') return;
    if (found?.is_locked) {
      leaveOut(lockedSecretText);
      return;
    }
    keys.show(found);
    demand = found?.justification_hint ?? demand;
    changed();
    if (hasBegun || found?.secret_keys.length !== 1 || keys.peek().length > 0) return;
    hasBegun = true;
    keys.take(found.secret_keys[0]);
  }

  /**
   * @param {PartState} last
   * @param {...Child} result Takes the place of the values.
   */
  function end(last, ...result) {
    state = last;
    preview.close();
    leave.remove();
    keys.clear();
    // It keeps the body of a call that has failed.
    post = poster();
    fill(body, ...result);
    changed();
  }

  /** @param {string} why */
  function leaveOut(why) {
    end('left out', h('p', {class: `remark ${why ? 'accent' : 'muted'}`}, `Skipped. ${why}`),
      mayExist && h('p', {class: 'remark bad'}, 'A request for it may already exist. Check under “Mine”.'));
  }

  /** @param {unknown} error Throws it if the next secrets would fail, too. */
  function explain(error) {
    if (error instanceof Cancelled || error instanceof Problem && error.names('/justification')) throw error;
    const isUnclear = isProblem(error, 'offline', 'in_progress', 'unavailable', 'internal_error');
    mayExist = mayExist || isUnclear;
    setText(fault,
      [mayExist && 'This request may or may not have been created.', isUnclear && 'Resubmitting it unchanged will not create a duplicate.',
      messageOf(error)].filter(Boolean).join(' '));
    if (isUnclear) throw error;
  }

  return {
    name,
    element: h('div', {'class': 'part', 'role': 'group', 'aria-labelledby': title.id}, h('div', {class: 'title'}, title, leave), body),
    keys,
    preview,
    state: () => state,
    demand: () => demand,
    /** @param {Pick<Draft, 'keys' | 'justification'>} entered */
    async send(entered) {
      setText(fault, '');
      try {
        /** @type {AccessRequest} */
        const request = await post('requests', bodyOf({type: 'patch', ...target, ...entered}));
        follow(request, true);
        end('sent', h('p', {}, h('a', {href: addressOf(`requests/${request.id}`)}, 'Request created.'), ' ', progressText(request)),
          ...warningRemarks(request));
      } catch (error) {
        explain(error);
      }
    },
  };
}

/** @param {SecretDetails} [secret] Returns nothing if the form can change it. */
function whyLeftOut(secret) {
  if (!secret) return 'One of the linked secrets does not exist, or you do not have permission to view it.';
  const why = secret.is_locked ? lockedSecretText : !secret.may_request && 'You cannot request this secret.';
  return why && `${visible(secret.secret_name)} was skipped. ${why}`;
}

/** @returns {Page} */
export function severalPage() {
  const linked = [...linkedSecrets()];
  const title = 'Change multiple secrets';
  /** @type {ReturnType<typeof secretPart>[]} */
  let parts = [];
  /** @type {Promise<void> | undefined} */
  let loading;
  let isClosed = false;
  const inState = (/** @type {PartState} */ state) => parts.filter((part) => part.state() === state);
  const statusLine = h('p', {class: 'note good', role: 'status', tabindex: -1});
  const leftOut = h('div', {class: 'remarks'});
  const list = h('div', {'class': 'remarks', 'aria-busy': 'true'});
  const demands = h('strong');
  const justification = h('textarea', {name: 'justification', rows: 2, maxlength: 4000, autocomplete: 'off'});
  const shared = h('div', {class: 'remarks'},
    field('Reason', justification,
      h('span', {}, demands, 'Used for every request. Shown to approvers and in the audit trail. Don\'t include secrets.')),
    h('p', {class: 'hint'},
      'Choose “Random” only for values that are not issued by another system. Random values are written only to the store.'));
  const element = form({submit: 'Create requests', action: submit, fields: [shared, leftOut, list]});
  const send = /** @type {HTMLElement} */ (element.querySelector('.buttons button'));
  const fault = /** @type {HTMLElement} */ (element.querySelector('[role=alert]'));
  element.classList.add('card', 'new', 'several');
  // On a phone, the keyboard's Enter means “next field” to most people.
  element.addEventListener('keydown', (event) => event.key === 'Enter' && event.target instanceof HTMLInputElement && event.preventDefault());

  const createdText = () => `You created ${counted(inState('sent').length, 'request')}.`;

  function changed() {
    const open = inState('open');
    // The last secret may have been left out after its refusal.
    if (open.length === 0) setText(fault, '');
    setText(statusLine, open.length === 0 && inState('sent').length > 0 ? createdText() : '');
    setText(send, `Create ${counted(open.length, 'request')}`);
    send.hidden = shared.hidden = open.length === 0;
    setText(demands, [...new Set(open.map((part) => part.demand()))].filter(Boolean)
      .map((text) => `${text.replace(/[.!?]?$/, (end) => end || '.')} `).join(''));
  }

  /**
   * @param {string} name Of the secret at which sending has stopped.
   * @param {unknown} error
   */
  function stopAt(name, error) {
    if (!(error instanceof Problem)) return error;
    const before = inState('sent').length > 0 ? `${createdText()} ` : '';
    return error.names('/justification') ? new Slip(justification, `${before}${name}: ${error.message}`)
      : new Error(`${before}The request for ${name} may or may not have been created. ${error.message}`);
  }

  /** @param {{part: typeof parts[number], keys: DraftKey[]}[]} entered */
  async function sendEach(entered) {
    const reason = justification.value.trim();
    for (const {part, keys} of entered) {
      if (isClosed || part.state() !== 'open') continue;
      await part.send({keys, justification: reason}).catch((error) => Promise.reject(stopAt(part.name, error)));
    }
  }

  async function submit() {
    const entered = inState('open').map((part) => ({part, keys: part.keys.read(true)}));
    if (!await confirmEmpty(entered.flatMap(({keys}) => keys))) return;
    // What is typed from now on would be shown, but not sent.
    const freeze = (/** @type {boolean} */ isOn) => [shared, list].forEach((each) => each.toggleAttribute('inert', isOn));
    freeze(true);
    await sendEach(entered).finally(() => freeze(false));
    const refused = inState('open').map((part) => part.name);
    if (refused.length > 0) throw new Error(`${createdText()} Fix or leave out ${refused.join(', ')}.`);
    statusLine.focus();
  }

  async function load() {
    const wanted = linked.slice(0, maxSecretsInForm);
    const found = await Promise.all(wanted.map(([id]) => findSecret(id)));
    // All parts together must stay below the server's limit of calls while they wait for agents.
    const pause = Math.max(1000, 300 * found.length);
    parts = found.flatMap((secret, at) => secret && !whyLeftOut(secret) ? [secretPart(secret, wanted[at][1], {pause, changed})] : []);
    const reasons =
      [...found.map(whyLeftOut), linked.length > wanted.length && `Showing the first ${wanted.length} of ${linked.length} secrets.`];
    fill(leftOut, ...reasons.map((text) => text && h('p', {class: 'remark accent'}, text)));
    fill(list, ...parts.map((part) => part.element));
    list.removeAttribute('aria-busy');
    changed();
  }

  changed();
  return {
    title,
    content: [h('div', {class: 'narrow'}, heading(title), statusLine, element)],
    async refresh() {
      loading = loading ?? load().catch((error) => {
        loading = undefined;
        throw error;
      });
      await loading;
      for (const part of inState('open')) part.preview.check();
    },
    loss: () => inState('open').some((part) => part.keys.hasValues()) ? valuesAreLost : '',
    conceal: () => parts.forEach((part) => part.keys.hide()),
    close() {
      isClosed = true;
      parts.forEach((part) => part.preview.close());
    },
  };
}
