// The dialog for requesting an undo, which reverts the keys of an executed change or restores a deleted secret.
import {Problem, get, poster} from './api.js';
import {restoreEffect, undoEffect} from './change_text.js';
import {h} from './dom.js';
import {Slip, ask, field, messageOf} from './forms.js';
import {laterField} from './later_field.js';
import {follow} from './notices.js';
import {productionTag, secretText} from './request_text.js';
import {navigate} from './router.js';
import {me} from './session.js';
import {visible} from './words.js';

const changedSince = 'Someone has changed the secret since then. The undo may overwrite newer values for these keys.';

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
  const later = laterField(corrects && request.not_before);
  const post = poster();
  let madeId = '';
  const fields = [
    h('p', {}, ...isRestore ? [] : [h('code', {}, request.target_keys.map(visible).join(', ')), ' in '],
      h('strong', {}, secretText(request)), ' ', productionTag(request)),
    h('p', {class: 'note plain'}, isRestore ? restoreEffect : undoEffect(isAgain ? request.undone?.version_before : request.version_before),
      ' This needs the same approvals as any other change to this secret.'),
    ...warnings.filter((code) => code !== 'restores_secret')
      .map((code) => h('p', {class: 'remark bad'}, code === 'changed_since' ? changedSince : `Warning: ${code}`)),
    field('Reason', justification, 'Shown to approvers and in the audit trail. Don\'t include secrets.'), !isRestore && later.element];
  const title = corrects ? 'Correct your request' : `Undo this ${isRestore ? 'deletion' : 'change'}?`;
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

/** @param {AccessRequest} change */
export const undo = (change) => askForUndo(change, false);
/** @param {AccessRequest} earlier An undo. */
export const undoAgain = (earlier) => askForUndo(earlier, true);
