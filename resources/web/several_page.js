// A single form for changing several secrets. They share a reason, and each gets its own request, either separately or as part of a set.
import {Problem} from './api.js';
import {fill, h, heading, setText} from './dom.js';
import {severalDraft} from './drafts.js';
import {Slip, field, form} from './forms.js';
import {confirmImports} from './imported_values.js';
import {confirmEmpty} from './key_rows.js';
import {lockedSecretText} from './locked.js';
import {confirmKeys, keyDoubt} from './plain_values.js';
import {navigate} from './router.js';
import {findSecret} from './secret_page.js';
import {secretPart, valuesAreLost} from './secret_part.js';
import {setSubmitter} from './set_submission.js';
import {confirmProblems} from './value_checks.js';
import {counted, visible} from './words.js';
import {maxSecretsInForm} from './work_list.js';

/** @typedef {import('./secret_part.js').PartState} PartState */
/** @typedef {{part: ReturnType<typeof secretPart>, entered: import('./secret_part.js').Entries}} Change */

/**
 * Returns why the form can't change the secret, or false if it can.
 * @param {SecretDetails} [secret]
 */
function whyLeftOut(secret) {
  if (!secret) return 'One of the linked secrets does not exist, or you do not have permission to view it.';
  const why = secret.is_locked ? lockedSecretText : !secret.may_request && 'You cannot request this secret.';
  return why && `${visible(secret.secret_name)} was skipped. ${why}`;
}

/** @returns {Page} */
export function severalPage() {
  const first = severalDraft();
  const linked = [...first.secrets];
  const title = 'Change multiple secrets';
  /** @type {ReturnType<typeof secretPart>[]} */
  let parts = [];
  /** @type {Promise<void> | undefined} */
  let loading;
  let isClosed = false;
  const inState = (/** @type {PartState} */ state) => parts.filter((part) => part.state() === state);
  const statusLine = h('p', {class: 'note good', role: 'status', tabindex: -1});
  const leftOut = h('div', {class: 'remarks'});
  const list = h('div', {'class': 'remarks', 'aria-busy': 'true', 'onchange': changed});
  const demands = h('strong');
  const justification = h('textarea', {name: 'justification', rows: 2, maxlength: 4000, autocomplete: 'off'}, first.justification);
  const together = h('input', {type: 'checkbox', name: 'together', checked: first.isSet, onchange: changed});
  const togetherField = h('div', {}, h('label', {class: 'choice'}, together, 'Decide together'),
    h('p', {class: 'hint'}, 'Approvers confirm once, and nothing is written until every secret is approved. One rejection ends them all.'));
  const sets = setSubmitter(() => isClosed);
  const shared = h('div', {class: 'remarks'},
    field('Reason', justification,
      h('span', {}, demands, 'Used for every request. Shown to approvers and in the audit trail. Don\'t include secrets.')),
    h('p', {class: 'hint'},
      'Choose “Random” only for values that are not issued by another system. Random values are written only to the store.'),
    togetherField);
  const element = form({submit: 'Create requests', action: submit, fields: [shared, leftOut, list]});
  const send = /** @type {HTMLElement} */ (element.querySelector('.buttons button'));
  const fault = /** @type {HTMLElement} */ (element.querySelector('[role=alert]'));
  element.classList.add('card', 'new', 'several');
  // Don't submit on Enter, because most people expect it to mean “next field” on a phone.
  element.addEventListener('keydown', (event) => event.key === 'Enter' && event.target instanceof HTMLInputElement && event.preventDefault());

  const failedNames = () => parts.filter((part) => part.hasFailed()).map((part) => part.name).join(', ');
  const createdText = () => `You created ${counted(inState('sent').length, 'request')}${failedNames() && `, but ${failedNames()} could not be changed`}.`;

  /**
   * True if the form offers to submit the secrets as a set. Asking someone else for a value normally hides the option. If it is already selected, it
   * stays visible, and the server explains why a set doesn't allow that.
   */
  function offersSet() {
    const open = inState('open');
    return open.length > 1 && inState('sent').length === 0 &&
      open.every((part) => part.home === open[0].home && !part.mayExist() && (together.checked || !part.keys.asksOthers()));
  }

  const isSet = () => together.checked && offersSet();

  function changed() {
    const open = inState('open');
    togetherField.hidden = !offersSet();
    // Clear the error once no secret is left, because the last one may have been left out after it was refused.
    if (open.length === 0) setText(fault, '');
    statusLine.className = `note ${failedNames() ? 'bad' : 'good'}`;
    setText(statusLine, open.length === 0 && inState('sent').length > 0 ? createdText() : '');
    setText(send, isSet() ? `Create a set of ${open.length}` : `Create ${counted(open.length, 'request')}`);
    send.hidden = shared.hidden = open.length === 0;
    setText(demands, [...new Set(open.map((part) => part.demand()))].filter(Boolean)
      .map((text) => `${text.replace(/[.!?]?$/, (end) => end || '.')} `).join(''));
  }

  /**
   * @param {Change['part']} part The secret at which checking or sending stopped.
   * @param {unknown} error
   */
  function stopAt(part, error) {
    if (!(error instanceof Problem)) return error;
    const before = inState('sent').length > 0 ? `${createdText()} ` : '';
    return error.names('/justification') ? new Slip(justification, `${before}${part.name}: ${error.message}`)
      : new Error(`${before}The request for ${part.name} ${part.mayExist() ? 'may or may not have been' : 'was not'} created. ${error.message}`);
  }

  /**
   * Returns the secrets whose change the server would refuse, and the problems with the values of the others.
   * @param {Change[]} changes
   * @param {number} [setSize]
   */
  async function checkEach(changes, setSize) {
    const refused = [];
    const problems = [];
    for (const change of changes) {
      const found = !isClosed && await change.part.check(change.entered, setSize).catch((error) => Promise.reject(stopAt(change.part, error)));
      if (!found) refused.push(change.part);
      problems.push(...found || []);
    }
    return {refused, problems};
  }

  /** @param {Change[]} changes */
  async function sendSet(changes) {
    const made = await sets.submit(changes.map(({part, entered}) => ({name: part.name, send: (link) => part.sendAsMember(entered, link)})));
    changes.forEach(({part}, at) => part.showSent(made[at]));
    if (!isClosed) await navigate(`requests/${made[0].id}`, {replace: true});
  }

  const refusalText = (/** @type {Change['part'][]} */ refused) => `Fix or leave out ${refused.map((part) => part.name).join(', ')}.`;

  /**
   * Checks and sends the changes. All confirmations come before the first request, so that a set never waits half-submitted.
   * @param {Change[]} changes
   */
  async function checkAndSend(changes) {
    const asSet = isSet();
    await sets.withdrawLeftOver();
    const {refused, problems} = await checkEach(changes, asSet ? changes.length : undefined);
    if (isClosed) return;
    // One refusal stops separate requests too. They would publish the reason, which the server hasn't yet checked against the refused values.
    if (refused.length > 0) throw new Error(`${inState('sent').length > 0 ? createdText() : 'Nothing was submitted.'} ${refusalText(refused)}`);
    await confirmProblems(problems);
    if (asSet) await sendSet(changes);
    for (const {part, entered} of changes) {
      if (!isClosed && part.state() === 'open') await part.send(entered).catch((error) => Promise.reject(stopAt(part, error)));
    }
  }

  /**
   * Disables the form while `work` runs, because anything typed in the meantime would be shown but not sent.
   * @template T
   * @param {() => Promise<T>} work
   */
  function whileFrozen(work) {
    const freeze = (/** @type {boolean} */ isOn) => [shared, list].forEach((each) => each.toggleAttribute('inert', isOn));
    freeze(true);
    return work().finally(() => freeze(false));
  }

  async function submit() {
    await whileFrozen(() => Promise.all(inState('open').map((part) => part.updatePreview())));
    const changes = inState('open').map((part) => ({part, entered: {keys: part.keys.read(true), justification: justification.value.trim()}}));
    await whileFrozen(() => confirmImports(changes.map(({part, entered}) => ({name: part.name, target: part.target, keys: entered.keys}))));
    if (!await confirmEmpty(changes.flatMap(({entered}) => entered.keys))) return;
    await confirmKeys(changes.map(({part, entered}) => ({name: part.name, text: keyDoubt(entered.keys, part.preview.latest())})));
    await whileFrozen(() => checkAndSend(changes)).finally(changed);
    if (inState('open').length > 0) throw new Error(`${createdText()} ${refusalText(inState('open'))}`);
    statusLine.focus();
  }

  async function load() {
    const wanted = linked.slice(0, maxSecretsInForm);
    const found = await Promise.all(wanted.map(([id]) => findSecret(id)));
    // Poll more slowly if there are many secrets, so that together they stay below the server's rate limit while waiting for agents.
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
