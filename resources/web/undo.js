// The dialogs for requesting an undo, which reverts the keys of an executed change or set, or restores a deleted secret.
import {Problem, get, isProblem, poster} from './api.js';
import {restoreEffect, undoEffect} from './change_text.js';
import {button, h} from './dom.js';
import {Slip, ask, closeDialogs, field, messageOf, pinnedField} from './forms.js';
import {laterField} from './later_field.js';
import {follow} from './notices.js';
import {productionTag, secretText} from './request_text.js';
import {navigate} from './router.js';
import {me} from './session.js';
import {setSubmitter} from './set_submission.js';
import {isSetOpen, loadMembers, sharedPlace} from './sets.js';
import {counted, visible} from './words.js';

const changedSince = 'Someone has changed the secret since then. The undo may overwrite newer values for these keys.';
const reasonHint = 'Shown to approvers and in the audit trail. Don\'t include secrets.';

/** @param {string[]} warnings */
const undoWarnings = (warnings) => warnings.filter((code) => code !== 'restores_secret')
  .map((code) => h('p', {class: 'remark bad'}, code === 'changed_since' ? changedSince : `Warning: ${code}`));

/**
 * @param {AccessRequest} request The change to undo, or an earlier undo to repeat.
 * @param {boolean} isAgain True if `request` is an earlier undo. The new one replaces it if it is still open.
 */
async function askForUndo(request, isAgain) {
  const path = `requests/${isAgain ? request.undoes_id : request.id}/undo`;
  const corrects = isAgain && request.may_correct ? request.id : undefined;
  /** @type {{warnings: string[], overwrite_newer?: boolean, refusal?: string}} */
  const {warnings, overwrite_newer: overwrites, refusal} = await get(path).catch((error) => ({warnings: [], refusal: messageOf(error)}));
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
    h('p', {class: 'note plain'}, isRestore ? restoreEffect : undoEffect(isAgain ? request.undone?.version_before : request.version_before),
      ' This needs the same approvals as any other change to this secret.'),
    isPartial && h('p', {class: 'remark warning'}, 'Only this secret will be reverted. The others in its set keep their current values.'),
    ...undoWarnings(warnings), field('Reason', justification, reasonHint), !isRestore && later.element];
  const title = corrects ? 'Correct your request' : isPartial ? 'Undo only this secret?' : `Undo this ${isRestore ? 'deletion' : 'change'}?`;
  await ask({title, submit: corrects ? 'Submit correction' : 'Request undo', fields, action: async () => {
    try {
      const made = await post(path, {requester_id: me().id, justification: justification.value.trim(), not_before: later.read(),
        corrects_id: corrects, overwrite_newer: overwrites});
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

/** @param {SetMember[]} members */
export const canUndoSet = (members) => members.filter((each) => each.may_undo).length > 1 && !isSetOpen(members[0].set);

/**
 * Returns the warnings for undoing a member, or the reason why it must be left out.
 * @param {SetMember} member
 * @returns {Promise<{member: SetMember, warnings: string[], overwrite_newer?: boolean, refusal?: string}>}
 */
async function previewUndo(member) {
  const refuse = (/** @type {string} */ refusal) => ({member, warnings: [], refusal});
  if (member.outcome === 'unknown') return refuse('It may have been written. Check it in the store.');
  if (member.status !== 'executed') return refuse('It was not written.');
  if (member.undo) return refuse('It has already been undone.');
  return get(`requests/${member.id}/undo`).then((preview) => ({...preview, member}),
    (error) => isProblem(error, 'wrong_state', 'missing_permission', 'forbidden') ? refuse(messageOf(error)) : Promise.reject(error));
}

/**
 * Requests an undo of every member that can be undone, as a new set.
 * @param {SetMember[]} members
 * @param {AccessRequest} [chosen] The member that the user started from. The dialog offers to undo only that one instead.
 */
export async function undoSet(members, chosen) {
  const previews = await Promise.all(members.map(previewUndo));
  const undoable = previews.filter(({refusal}) => !refusal).sort((one, other) => other.warnings.length - one.warnings.length);
  const hidden = members[0].set.size - members.length;
  const leftOut = [...previews.filter(({refusal}) => refusal).map(({member, refusal}) => `Can't undo ${secretText(member)}: ${refusal}`),
    ...hidden > 0 ? [`Can't undo ${counted(hidden, 'more secret')} that you don't have permission to view.`] : []]
    .map((text) => h('p', {class: 'remark warning'}, text));
  const alternative = chosen && h('p', {}, button(`Undo only ${secretText(chosen)}…`, () => {
    if (alternative?.closest('.busy')) return;
    closeDialogs();
    undoOnly(chosen);
  }, {class: 'quiet'}));
  if (undoable.length < 2) {
    await ask({title: 'Cannot undo this set right now', submit: 'OK', cancel: '', fields: [...leftOut, alternative]});
    return false;
  }
  const justification = h('textarea', {name: 'justification', rows: 2, maxlength: 4000});
  const submitter = setSubmitter(() => !justification.isConnected);
  const undos = undoable.map(({member, overwrite_newer: overwrites}) => {
    const post = poster();
    return {name: secretText(member), send: (/** @type {object} */ link) =>
      post(`requests/${member.id}/undo`, {requester_id: me().id, justification: justification.value.trim(), overwrite_newer: overwrites, ...link})};
  });
  const fields = [h('p', {}, `${counted(undoable.length, 'secret')} in `, h('strong', {}, await sharedPlace(members[0])), ' ', productionTag(members[0])),
    h('p', {class: 'note plain'}, 'Undoing reverts the keys to their previous values and removes any keys that the set added. No one sees the values. ' +
      'This creates a new set, which needs the same approvals as any other change to these secrets.'), ...leftOut,
    h('ul', {class: 'alike'}, ...undoable.map(({member, warnings}) => h('li', {},
      h('p', {class: 'choice'}, h('span', {}, h('strong', {}, secretText(member)), ' ', h('code', {}, member.target_keys.map(visible).join(', ')))),
      h('div', {}, ...undoWarnings(warnings))))),
    alternative, pinnedField('Reason', justification, reasonHint)];
  let madeId = '';
  await ask({title: 'Undo this set?', submit: `Request undo of ${counted(undoable.length, 'secret')}`, fields, async action() {
    await submitter.withdrawLeftOver();
    const made = await submitter.submit(undos);
    for (const each of made) follow(each);
    madeId = made[made.length - 1].id;
  }});
  if (madeId) await navigate(`requests/${madeId}`);
  return Boolean(madeId);
}

/**
 * Requests an undo of a change. For a member of a set, that means the whole set, because its secrets may only work together.
 * @param {AccessRequest} change
 */
export async function undo(change) {
  const members = change.set ? await loadMembers(change.set.id) : [];
  await (canUndoSet(members) ? undoSet(members, change) : undoOnly(change));
}
