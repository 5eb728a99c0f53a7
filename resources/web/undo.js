// The dialogs for requesting an undo, which reverts the keys of an executed change or set, or restores a deleted secret.
import {Problem, get, poster} from './api.js';
import {restoreEffect, secrecyText, undoEffect} from './change_text.js';
import {button, h, setText} from './dom.js';
import {Slip, ask, closeDialogs, faultLine, field, messageOf, pinnedField, reasonHint} from './forms.js';
import {laterField} from './later_field.js';
import {follow} from './notices.js';
import {productionTag, secretText} from './request_text.js';
import {addressOf, navigate} from './router.js';
import {me} from './session.js';
import {checkSet, refusedMemberOf, setSubmitter} from './set_submission.js';
import {isSetOpen, loadWholeSet, sharedPlace} from './sets.js';
import {counted, visible} from './words.js';

const changedSince = 'Someone has changed the secret since then. The undo may overwrite newer values for these keys.';

/** @param {UndoPreview} preview */
function undoWarnings({warnings, exposure_text: exposure = ''}) {
  const texts = new Map([['changed_since', changedSince], ['exposes_hidden_value', visible(exposure)]]);
  return warnings.filter((code) => code !== 'restores_secret').map((code) => h('p', {class: 'remark bad'}, texts.get(code) || `Warning: ${code}`));
}

/**
 * @param {AccessRequest} request The change to undo, or an earlier undo to repeat.
 * @param {boolean} isAgain True if `request` is an earlier undo. The new one replaces it if it is still open.
 */
async function askForUndo(request, isAgain) {
  const path = `requests/${isAgain ? request.undoes_id : request.id}/undo`;
  const corrects = isAgain && request.may_correct ? request.id : undefined;
  /** @type {UndoPreview & {refusal?: string}} */
  const {refusal, ...preview} = await get(path).catch((error) => ({warnings: [], refusal: messageOf(error)}));
  if (refusal) {
    await ask({title: 'Cannot undo right now', submit: 'OK', fields: [h('p', {}, refusal)]});
    return;
  }
  const justification = h('textarea', {name: 'justification', rows: 2, maxlength: 4000}, isAgain ? request.justification : '');
  const isRestore = request.deletes_secret;
  const isPartial = Boolean(request.set) && !corrects;
  const later = laterField(corrects && request.not_before);
  const post = poster();
  let madeId = '';
  const fields = [
    h('p', {}, ...isRestore ? [] : [h('code', {}, request.target_keys.map(visible).join(', ')), ' in '],
      h('strong', {}, secretText(request)), ' ', productionTag(request)),
    h('p', {class: 'note neutral'}, isRestore ? restoreEffect : undoEffect(isAgain ? request.undone?.version_before : request.version_before),
      ' This needs the same approvals as any other change to this secret.'),
    isPartial && h('p', {class: 'remark warning'}, 'Only this secret will be reverted. The others in its set keep their current values.'),
    ...undoWarnings(preview), field('Reason', justification, reasonHint), !isRestore && later.element];
  const title = corrects ? 'Correct your request' : isPartial ? 'Undo only this secret?' : `Undo this ${isRestore ? 'deletion' : 'change'}?`;
  await ask({title, submit: corrects ? 'Submit correction' : 'Request undo', fields, action: async () => {
    try {
      const made = await post(path, {requester_id: me().id, justification: justification.value.trim(), not_before: later.read(),
        corrects_id: corrects, overwrite_newer: preview.overwrite_newer});
      follow(made);
      madeId = made.id;
    } catch (error) {
      if (error instanceof Problem && error.names('/justification')) throw new Slip(justification, error.message);
      if (error instanceof Problem && error.names('/not_before')) throw new Slip(later.input, error.message);
      throw error;
    }
  }});
  if (madeId) await navigate(`requests/${madeId}`);
}

/**
 * Requests an undo of this change alone, even if it is part of a set.
 * @param {AccessRequest} change
 */
export const undoOnly = (change) => askForUndo(change, false);
/** @param {AccessRequest} earlier An undo. */
export const undoAgain = (earlier) => askForUndo(earlier, true);

/**
 * Requests an undo of a secret's deletion. The user may do that even if they can't see the request that deleted it.
 * @param {SecretDetails} secret
 */
export const undoDeletion = ({delete_request_id: id, secret_name: name, environment_type: type}) =>
  undoOnly(/** @type {AccessRequest} */ ({id, deletes_secret: true, secret_name: name, target_scope: {environment_type: type}}));

/** @param {SetMember[]} members */
export const canUndoSet = (members) => members.some((each) => each.may_undo) && !isSetOpen(members[0].set);

/**
 * Returns why a member has nothing to undo, or a falsy value if it may have.
 * @param {SetMember} member
 */
function whyNothingToUndo(member) {
  if (member.outcome === 'unknown') return 'It may have been written. Check it in the store.';
  return member.status !== 'executed' ? 'It was not written.' : member.undo && 'It has already been undone.';
}

/**
 * Returns the warnings for undoing each member, or the reason why it must be left out.
 * @param {SetMember[]} members
 * @returns {Promise<(UndoPreview & {member: SetMember, refusal?: string})[]>}
 */
async function previewUndos(members) {
  const written = members.filter((each) => !whyNothingToUndo(each));
  const checks = written.length > 0 ? await checkSet('undo', written.map(({id}) => ({undoes_id: id}))) : [];
  return members.map((member) => {
    // A problem alongside a preview doesn't rule out the undo. It can be about the reason, which hasn't been entered yet.
    const {undo_preview: preview, problem} = checks[written.indexOf(member)] ?? {};
    return preview ? {...preview, member} : {member, warnings: [], refusal: whyNothingToUndo(member) || messageOf(problem)};
  });
}

/**
 * Requests an undo of every member that can be undone, as a new set if there are several.
 * @param {SetMember[]} members
 * @param {AccessRequest} [chosen] The member that the user started from. The dialog offers to undo only that one instead.
 */
export async function undoSet(members, chosen) {
  const previews = await previewUndos(members);
  const undoable = previews.filter(({refusal}) => !refusal).sort((one, other) => other.warnings.length - one.warnings.length);
  const hidden = members[0].set.size - members.length;
  const leftOut = [...previews.filter(({refusal}) => refusal).map(({member, refusal}) => `Can't undo ${secretText(member)}: ${refusal}`),
    ...hidden > 0 ? [`Can't undo ${counted(hidden, 'more secret')} that may not have been written, or that you don't have permission to view.`] : []]
    .map((text) => h('p', {class: 'remark warning'}, text));
  const isOnlyChoice = undoable.length === 1 && undoable[0].member.id === chosen?.id;
  const alternative = chosen && !isOnlyChoice && h('p', {}, button(`Undo only ${secretText(chosen)}…`, () => {
    if (document.querySelector('dialog .busy')) return;
    closeDialogs();
    undoOnly(chosen);
  }, {class: 'quiet'}));
  if (undoable.length === 0) {
    await ask({title: 'Cannot undo this set right now', submit: 'OK', cancel: '', fields: [...leftOut, alternative]});
    return;
  }
  const justification = h('textarea', {name: 'justification', rows: 2, maxlength: 4000});
  const faults = undoable.map(faultLine);
  const sets = setSubmitter();
  const post = poster();

  /** @returns {Promise<AccessRequest[]>} */
  async function send() {
    const bodies = undoable.map(({overwrite_newer: overwrites}) =>
      ({requester_id: me().id, justification: justification.value.trim(), overwrite_newer: overwrites}));
    if (undoable.length === 1) return [await post(`requests/${undoable[0].member.id}/undo`, bodies[0])];
    return sets.submit('undo', bodies.map((body, at) => ({...body, undoes_id: undoable[at].member.id})));
  }

  /**
   * Rethrows an error, and shows it at the field or secret that the server refused.
   * @param {unknown} error
   * @returns {never}
   */
  function explain(error) {
    const refused = refusedMemberOf(error);
    const problem = refused?.problem ?? error;
    if (problem instanceof Problem && problem.names('/justification')) throw new Slip(justification, problem.message);
    if (!refused) throw error;
    setText(faults[refused.at], refused.problem.message);
    throw new Error(`${sets.outcomeText()} The undo of ${secretText(undoable[refused.at].member)} was refused.`);
  }

  const {open_undo_id: openUndo} = members[0].set;
  const fields = [h('p', {}, `${counted(undoable.length, 'secret')} in `, h('strong', {}, await sharedPlace(members[0])), ' ', productionTag(members[0])),
    openUndo && h('p', {class: 'remark warning'}, 'An undo has already been requested. ',
      h('a', {href: addressOf(`requests/${openUndo}`)}, 'Show undo request')),
    h('p', {class: 'note neutral'}, 'Undoing reverts the keys to their previous values and removes any keys that the set added. ', secrecyText,
      undoable.length > 1 ? ' This creates a new set, which needs the same approvals as any other change to these secrets.'
        : ' This needs the same approvals as any other change to this secret.'), ...leftOut,
    h('ul', {class: 'items'}, ...undoable.map(({member, ...preview}, at) => h('li', {},
      h('p', {class: 'choice'}, h('span', {}, h('strong', {}, secretText(member)), ' ', h('code', {}, member.target_keys.map(visible).join(', ')))),
      h('div', {}, ...undoWarnings(preview), faults[at])))),
    alternative, pinnedField('Reason', justification, reasonHint)];
  let madeId = '';
  await ask({title: 'Undo this set?', submit: `Request undo of ${counted(undoable.length, 'secret')}`, fields, async action() {
    for (const fault of faults) setText(fault, '');
    const made = await send().catch(explain);
    for (const each of made) follow(each);
    madeId = made[made.length - 1].id;
  }});
  if (madeId) await navigate(`requests/${madeId}`);
}

/**
 * @param {AccessRequest} change
 * @param {SetMember[]} members Empty unless the change is in a set.
 */
const undoWithSet = (change, members) => canUndoSet(members) ? undoSet(members, change) : undoOnly(change);

/**
 * Returns a teammate's change in the form that the dialogs take.
 * @param {FinishedChange} change
 */
function asRequest({set, ...change}) {
  const state = set && {id: set.id, size: set.size, status: set.is_open ? 'approved' : 'executed'};
  return /** @type {SetMember} */ ({...change, status: change.outcome ? 'failed' : 'executed', set: state});
}

/**
 * Requests an undo of a change in a secret's history. For a member of a set, that means the whole set, because its secrets may only work together.
 * @param {HistoryEntry} entry
 */
export async function undoEntry({id, request_set_id: setId, may_open_request: mayOpen}) {
  if (mayOpen) {
    const own = await get(`requests/${id}`);
    return undoWithSet(own, own.set ? (await loadWholeSet(own)).members : []);
  }
  /** @type {FinishedChange[]} */
  const found = await get('changes', setId ? {set_id: setId} : {id_prefix: id});
  const members = found.map(asRequest);
  const change = members.find((each) => each.id === id);
  if (!change) throw new Error('You can no longer undo this change.');
  return undoWithSet(change, setId ? members : []);
}
