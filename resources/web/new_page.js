// The form for a new request.
import {accessField} from './access.js';
import {Problem, poster, sizeOf} from './api.js';
import {h, heading, setText} from './dom.js';
import {firstDraft} from './drafts.js';
import {Slip, faultLine, field, form, reasonHint} from './forms.js';
import {confirmImports} from './imported_values.js';
import {confirmEmpty, keyRows} from './key_rows.js';
import {dueField, laterField} from './later_field.js';
import {formLock, lockedSecretText} from './locked.js';
import {follow} from './notices.js';
import {nowhere, placeFields} from './place_fields.js';
import {loadPreviewsNow, previewer} from './preview.js';
import {navigate} from './router.js';
import {findSecret} from './secret_page.js';
import {knownSecretOf, secretPicker} from './secret_picker.js';
import {holds, me} from './session.js';
import {confirmKeys, keyDoubt, keyModeOf} from './single_values.js';
import {checkingPoster} from './value_checks.js';
import {databaseUserType, typesWithValueKey, visible} from './words.js';

const jsonNote = 'In this store, the key “value” represents the whole secret. Other keys are stored as fields in a JSON object.';
const singleValueNote = 'Leave the key empty to store a single value. Keys other than “value” are stored as fields in a JSON object.';

/** @param {{email?: string, note?: string}} ask */
function askOf({email, note}) {
  return {ask: email ? {email, note} : {link: true, note}};
}

/** @param {Pick<Draft, 'ref' | 'place' | 'isWhole'>} draft */
export function targetOf({ref, place, isWhole}) {
  return {
    target_provider_type: place.provider,
    target_provider_config: {kvMount: place.mount || undefined, tagFilter: place.tags, wholeValue: isWhole || undefined},
    target_secret_ref: ref,
    cluster_name: place.cluster || undefined,
  };
}

/**
 * Returns the key fields for a preview request.
 * @param {DraftKey[]} rows
 * @param {boolean} isChange
 */
export function keysToCheck(rows, isChange) {
  const namesOf = (/** @type {DraftKey[]} */ some) => [...new Set(some.map(({key}) => key))];
  return {target_keys: namesOf(rows), removed_keys: namesOf(rows.filter((each) => isChange && each.isRemoved))};
}

/** @param {Draft} draft */
export function bodyOf({type, ref, place, keys, isWhole, justification, accessSeconds, notBefore, dueAt, corrects}) {
  const files = keys.filter((each) => each.base64).map(({key, base64}) => [key, base64]);
  const values = keys.filter((each) => !each.base64).map(({key, value, random, alphabet, isKept, isRemoved, ask}) =>
    [key, isRemoved ? {remove: true} : random ? {generate: {length: random, alphabet}} : isKept ? {keep: true} : ask ? askOf(ask) : value]);
  const body = {
    // Send our user ID, so that the server refuses the request if someone else has signed in from another tab.
    requester_id: me().id,
    ...targetOf({ref, place, isWhole}),
    justification,
    access_seconds: accessSeconds,
    not_before: notBefore,
    due_at: dueAt,
    corrects_id: corrects,
    ...type === 'read' ? {target_keys: keys.map(({key}) => key)} : {key_values: Object.fromEntries(values), key_values_b64: Object.fromEntries(files)},
  };
  // Check the size here, because the server would just close the connection, and the browser wouldn't say why.
  if (sizeOf(body) > 4 * 1024 * 1024) {
    throw new Error('These values are too large for one request (the limit is about 3 MiB). Split them across several requests.');
  }
  return body;
}

/** @returns {Page} */
export function newPage() {
  const first = firstDraft();
  const title = first.corrects ? 'Correct your request' : 'Create request';
  if (!holds('secret.request')) {
    return {title, content: [heading(title),
      h('p', {class: 'empty'}, 'You do not have permission to create requests. Ask an administrator for a role.')]};
  }
  // A correction in a set must keep its secret, type and scheduled time, so the form has no fields for them.
  const staysInSet = Boolean(first.corrects && first.isFromSet);
  const whole = h('input', {type: 'checkbox', name: 'whole', checked: Boolean(first.isWhole)});
  const wholeField = h('div', {class: 'for-values'},
    h('label', {class: 'choice'}, whole, 'Replace the whole secret with the contents of the “value” key'));
  const valueKeyNote = h('p', {class: 'hint'});
  const place = placeFields(first.place, (provider) => wholeField.hidden = provider !== 'aws-sm');
  const hasValueKey = () => typesWithValueKey.includes(place.peek().provider);
  // True if the place was filled in from a chosen secret. It is then cleared when the user edits the path.
  let isPlaceOfSecret = place.hasProvider();
  const picker = secretPicker(first.ref, {
    chosen(secret) {
      place.set({...nowhere, provider: secret.provider_type, cluster: secret.cluster_name, mount: secret.provider_config?.kvMount ?? ''});
      isPlaceOfSecret = true;
      followType();
      preview.check();
    },
    typeFound(provider) {
      // Don't overwrite the place if the user has started filling it in meanwhile.
      if (place.hasProvider()) return;
      place.set({...place.peek(), provider});
      isPlaceOfSecret = true;
      followType();
      preview.check();
    },
    edited() {
      if (isPlaceOfSecret) place.set(nowhere);
      isPlaceOfSecret = false;
    },
  });
  const [write, read] = ['patch', 'read'].map((value) => h('input', {type: 'radio', name: 'type', value, checked: first.type === value}));
  const keys = keyRows(first.keys, () => preview.check());
  const isWhole = () => write.checked && whole.checked && !wholeField.hidden;
  const lock = formLock(() => peek().target, keys.element);
  const preview = previewer(peek, (...args) => {
    lock.show(args[0]);
    showPreview(...args);
  });
  const demand = h('strong');
  const linkFault = faultLine();
  const justification = h('textarea', {name: 'justification', rows: 2, maxlength: 4000, autocomplete: 'off'}, first.justification);
  const later = laterField(first.notBefore);
  const due = dueField(first.dueAt, 'Optional. When the secret next needs to be changed. Leave empty to keep its current date or rule.');
  const access = accessField(first.accessSeconds);
  const post = poster();
  const postChecked = checkingPoster(post);
  let isSent = false;
  let isFirstLoad = true;
  /** @type {number | undefined} */
  let maxAccess;
  const isForDatabaseUser = () => place.peek().provider === databaseUserType;

  /** Updates the form for the request type. A temporary database user is always a read of both keys, with a duration. */
  function followType() {
    write.disabled = isForDatabaseUser();
    keys.element.hidden = write.disabled || lock.isLocked();
    if (write.disabled) read.checked = true;
    element.classList.toggle('reads', read.checked);
    access.limitTo(maxAccess, isForDatabaseUser());
    const mode = read.checked ? 'keys' : keyModeOf(place.peek().provider, preview.latest());
    keys.show(preview.latest(), mode);
    valueKeyNote.hidden = mode === 'single' || !hasValueKey();
    setText(valueKeyNote, mode === 'implied' ? singleValueNote : jsonNote);
  }

  function peek() {
    const ref = picker.input.value.trim();
    return {target: ref && place.hasProvider() ? targetOf({ref, place: place.peek(), isWhole: isWhole()}) : undefined,
      keys: {type: read.checked ? 'read' : 'patch', ...keysToCheck(isForDatabaseUser() ? [] : keys.peek(), write.checked)}};
  }

  /** @type {Parameters<typeof previewer>[1]} */
  function showPreview(found) {
    const rules = found?.approval_text ? found : undefined;
    maxAccess = rules?.max_access_seconds;
    followType();
    setText(demand, rules?.justification_hint ? `${rules.justification_hint.replace(/[.!?]?$/, (end) => end || '.')} ` : '');
  }

  /** @param {string} id */
  async function chooseLinked(id) {
    const secret = await findSecret(id);
    if (!secret) setText(linkFault, `The linked secret does not exist, or ${me().email} does not have permission to view it.`);
    if (!secret || picker.input.value) return;
    picker.choose(knownSecretOf({...secret, secret_id: id}));
  }

  /** @param {string} message */
  const secretError = (message) => staysInSet ? new Error(message) : new Slip(picker.input, message);

  async function submit() {
    if (!picker.input.value.trim()) throw new Slip(picker.input, 'Enter the secret\'s path.');
    if (!place.hasProvider()) await picker.chooseTyped();
    const ref = picker.input.value.trim();
    if (lock.isLocked()) throw secretError(lockedSecretText);
    followType();
    // In these stores, the right keys for a change depend on what the secret holds, so wait for the preview.
    if (write.checked && hasValueKey()) await loadPreviewsNow([preview]);
    const draft = {type: read.checked ? 'read' : 'patch', ref, place: place.read(), keys: isForDatabaseUser() ? [] : keys.read(write.checked),
      isWhole: isWhole(), dueAt: write.checked ? due.read() : undefined,
      accessSeconds: read.checked ? access.read() : undefined,
      justification: justification.value.trim(), notBefore: write.checked ? later.read() : undefined, corrects: first.corrects};
    const body = bodyOf(draft);
    await confirmImports([{name: visible(ref), target: targetOf(draft), keys: draft.keys}]);
    if (!await confirmEmpty([{keys: draft.keys}])) return;
    if (write.checked) await confirmKeys([{name: visible(ref), text: keyDoubt(draft.keys, preview.latest())}]);
    const request = await (read.checked ? post('requests/read', body) : postChecked('requests', body, draft.keys)).catch(explain);
    isSent = true;
    follow(request);
    await navigate(`requests/${request.id}`, {replace: true});
  }

  /**
   * Rethrows a server error, attaching it to the field that the server rejected.
   * @param {unknown} error
   */
  function explain(error) {
    if (!(error instanceof Problem)) throw error;
    if (error.names('/justification')) throw new Slip(justification, error.message);
    if (error.names('/access_seconds')) throw new Slip(access.input, error.message);
    if (error.names('/not_before') && !staysInSet) throw new Slip(later.input, error.message);
    if (error.names('/due_at')) throw new Slip(due.input, error.message);
    if (error.names('/target_secret_ref')) throw secretError(error.message);
    if (['cluster_ambiguous', 'invalid_target'].includes(error.code)) place.element.open = true;
    throw error;
  }

  const element = form({submit: first.corrects ? 'Submit correction' : title, action: submit, fields: [
    linkFault,
    first.corrects && h('p', {class: 'note neutral'}, 'A new request will replace the original and will need its own approvals.',
      first.isFromSet && ' It stays in the set, and the other requests keep their approvals.'),
    first.corrects && first.keys.some(({ask}) => ask && !ask.email) && h('p', {class: 'note warning'},
      'Any links you have already sent will stop working. Create new ones after you submit the correction.'),
    !first.corrects && first.isFromSet && h('p', {class: 'note warning'}, 'This request is for one secret only, without the rest of its set.'),
    staysInSet && h('h2', {}, `${read.checked ? 'Read' : 'Change'} values in ${visible(first.ref)}`),
    !staysInSet && h('fieldset', {}, h('legend', {class: 'unseen'}, 'Action'), h('div', {class: 'switch'},
      h('label', {class: 'choice'}, write, 'Change values'), h('label', {class: 'choice'}, read, 'Read values'))),
    !staysInSet && h('div', {}, picker.element, place.element),
    lock.element,
    keys.element,
    wholeField,
    valueKeyNote,
    field('Reason', justification, h('span', {}, demand, reasonHint)),
    h('details', {class: 'for-values', open: Boolean(first.notBefore || first.dueAt)}, h('summary', {}, staysInSet ? 'Due date' : 'Schedule and due date'),
      h('div', {class: 'fields'}, !staysInSet && later.element, due.element)),
    access.element,
    preview.element,
  ]});
  element.classList.add('card', 'new');
  followType();
  element.addEventListener('change', followType);
  for (const type of ['input', 'change']) element.addEventListener(type, preview.check);
  // Look up a fully typed path too, so that its keys are offered. Errors are ignored, because submitting repeats the search and shows them.
  picker.input.addEventListener('change', () => place.hasProvider() || picker.chooseTyped().catch(() => {}));
  // Don't submit on Enter, because most people expect it to mean “next field” on a phone.
  element.addEventListener('keydown', (event) => event.key === 'Enter' && event.target instanceof HTMLInputElement && event.preventDefault());

  return {
    title,
    content: [h('div', {class: 'narrow'}, heading(title), element)],
    // Don't focus a value on a phone, where the keyboard would cover the form.
    opened() {
      if ((first.ref || first.secretId) && !matchMedia('(pointer: coarse)').matches) keys.focusMissingValue();
    },
    async refresh() {
      if (isFirstLoad && first.secretId) await chooseLinked(first.secretId);
      // Ignore an invalid name here. Submitting the form shows what is wrong with it.
      if (isFirstLoad && !place.hasProvider()) await picker.chooseTyped().catch((error) => error instanceof Slip || Promise.reject(error));
      isFirstLoad = false;
      preview.check();
    },
    loss: () => !isSent && keys.hasValues() ? 'The values you entered will be lost.' : '',
    conceal: keys.hide,
    close: preview.close,
  };
}
