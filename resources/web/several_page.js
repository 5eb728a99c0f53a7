// A single form for changing several secrets. They share a reason, and each gets its own request, either separately or as part of a set.
import {Problem, isUnclear, poster} from './api.js';
import {fill, h, heading, setText} from './dom.js';
import {severalDraft} from './drafts.js';
import {Cancelled, Slip, field, form, newId, reasonHint} from './forms.js';
import {confirmImports} from './imported_values.js';
import {confirmEmpty} from './key_rows.js';
import {lockedSecretText} from './locked.js';
import {loadPreviewsNow, previewEach} from './preview.js';
import {navigate} from './router.js';
import {findSecret} from './secret_page.js';
import {secretPart, valuesAreLost} from './secret_part.js';
import {checkSet, previewSet, refusedMemberOf, setSubmitter} from './set_submission.js';
import {confirmKeys, keyDoubt} from './single_values.js';
import {confirmProblems} from './value_checks.js';
import {counted, visible} from './words.js';
import {maxSecretsInForm} from './work_list.js';

/** @typedef {import('./secret_part.js').PartState} PartState */
/** @typedef {{part: ReturnType<typeof secretPart>, entered: import('./secret_part.js').Entries}} Change */

const togetherEffect = 'Approvers confirm once, and nothing is written until every secret is approved. One rejection ends them all.';

/**
 * Returns why the form can't change the secret, or false if it can.
 * @param {SecretDetails} [secret]
 */
function whyLeftOut(secret) {
  if (!secret) return 'One of the linked secrets does not exist, or you do not have permission to view it.';
  const why = secret.is_locked ? lockedSecretText : !secret.may_request && 'You cannot request this secret.';
  return why && `${visible(secret.secret_name)} was skipped. ${why}`;
}

/** @param {Change['part'][]} parts */
const asksOthers = (parts) => parts.some((part) => part.keys.asksOthers());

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
  let wantsSet = true;
  const inState = (/** @type {PartState} */ state) => parts.filter((part) => part.state() === state);
  const statusLine = h('p', {class: 'note good', role: 'status', tabindex: -1});
  const leftOut = h('div', {class: 'remarks'});
  const list = h('div', {'class': 'remarks', 'aria-busy': 'true', 'onchange': changed});
  const demands = h('strong');
  const justification = h('textarea', {name: 'justification', rows: 2, maxlength: 4000, autocomplete: 'off'}, first.justification);
  const togetherHint = h('p', {class: 'hint', id: newId()});
  const together = h('input', {'type': 'checkbox', 'name': 'together', 'aria-describedby': togetherHint.id, 'onchange': () => {
    wantsSet = together.checked;
    changed();
  }});
  const togetherField = h('div', {}, h('label', {class: 'choice'}, together, 'Decide together'), togetherHint);
  const sets = setSubmitter();
  const shared = h('div', {class: 'remarks'},
    field('Reason', justification,
      h('span', {}, demands, 'Used for every request. ', reasonHint)),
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
   * Returns why the secrets can't be submitted as a set, or false if they can.
   * @param {Change['part'][]} open
   */
  function whyNoSet(open) {
    if (inState('sent').length > 0 || open.some((part) => part.mayExist())) return 'Not available after some of the requests were sent separately.';
    if (open.some((part) => part.home !== open[0].home)) return 'Only available for secrets in the same store and environment.';
    // If the option is already selected, keep it, so that the secrets aren't submitted separately by surprise. The server will refuse the set.
    return !together.checked && asksOthers(open) && 'Not available if you ask someone else for a value.';
  }

  const isSet = () => together.checked && !togetherField.hidden;

  function changed() {
    const open = inState('open');
    const whyNot = whyNoSet(open);
    togetherField.hidden = open.length < 2;
    together.disabled = Boolean(whyNot);
    together.checked = wantsSet && !whyNot;
    setText(togetherHint, whyNot || (asksOthers(open) ? 'Deselect this option to ask someone else for a value.' : togetherEffect));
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

  /** @param {Change['part'][]} refused */
  const refusalText = (refused) => `Fix or leave out ${refused.map((part) => part.name).join(', ')}.`;

  /**
   * Shows each error at its secret, and throws if the server would refuse any. Otherwise, returns the problems with the values.
   * @param {Change[]} changes
   * @param {unknown[]} errors The result of checking each change.
   */
  function showChecks(changes, errors) {
    const found = changes.map(({part, entered}, at) => {
      try {
        return part.showCheck(entered, errors[at]);
      } catch (error) {
        throw stopAt(part, error);
      }
    });
    const refused = changes.filter((_, at) => !found[at]).map(({part}) => part);
    if (refused.length > 0) throw new Error(`${inState('sent').length > 0 ? createdText() : sets.outcomeText()} ${refusalText(refused)}`);
    return found.flatMap((problems) => problems ?? []);
  }

  /** @param {Change[]} changes */
  async function sendSet(changes) {
    const bodies = changes.map(({part, entered}) => part.bodyFor(entered));
    const showRefusal = (/** @type {unknown} */ error) => {
      const refused = refusedMemberOf(error);
      if (refused) showChecks([changes[refused.at]], [refused.problem]);
      throw error;
    };
    const checks = await checkSet('patch', bodies.map((body) => ({...body, check_values: true}))).catch(showRefusal);
    if (isClosed) return;
    await confirmProblems(showChecks(changes, checks.map(({problem}) => problem)));
    const made = await sets.submit('patch', bodies).catch(showRefusal);
    changes.forEach(({part}, at) => part.showSent(made[at]));
    if (!isClosed) await navigate(`requests/${made[0].id}`, {replace: true});
  }

  /** @param {Change[]} changes */
  async function sendSeparately(changes) {
    const errors = [];
    for (const {part, entered} of changes) {
      const error = await poster()('requests/check', {...part.bodyFor(entered), check_values: true}).then(() => undefined, (thrown) => thrown);
      if (isClosed) return;
      errors.push(error);
      if (error instanceof Cancelled || isUnclear(error)) break;
    }
    // One refusal stops all requests. They would publish the reason, which the server hasn't yet checked against the refused values.
    await confirmProblems(showChecks(changes, errors));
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
    const loadPreviews = isSet() ? previewSet : previewEach;
    for (const part of parts) part.clearError();
    await whileFrozen(() => loadPreviewsNow(inState('open').filter((part) => part.needsFreshPreview).map((part) => part.preview), loadPreviews));
    const changes = inState('open').map((part) => ({part, entered: {keys: part.keys.read(true), justification: justification.value.trim()}}));
    const secrets = changes.map(({part, entered}) => ({name: part.name, target: part.target, keys: entered.keys}));
    await whileFrozen(() => confirmImports(secrets, loadPreviews));
    if (!await confirmEmpty(secrets)) return;
    await confirmKeys(changes.map(({part, entered}) => ({name: part.name, text: keyDoubt(entered.keys, part.preview.latest())})));
    await whileFrozen(() => (isSet() ? sendSet : sendSeparately)(changes)).finally(changed);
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
