// The dialog for requesting a secret's deletion.
import {Problem, call, poster} from './api.js';
import {h} from './dom.js';
import {Slip, ask, field, messageOf, reasonHint} from './forms.js';
import {follow} from './notices.js';
import {warningRemarks, warningText, withLocalTimes} from './request_text.js';
import {navigate} from './router.js';
import {me} from './session.js';
import {visible} from './words.js';

/** @param {SecretDetails} secret */
export async function requestDelete(secret) {
  const {provider_type: type, cluster_name: store, kv_mount: mount, effective_ref: ref} = secret.location;
  const target = {target_provider_type: type, target_secret_ref: ref, target_provider_config: mount ? {kvMount: mount} : {},
    cluster_name: store, deletes_secret: true};
  const refuse = (/** @type {string} */ why) =>
    ask({title: 'Cannot delete this secret', submit: 'OK', cancel: '', fields: [h('p', {}, why)]});
  /** @type {RequestPreview | undefined} */
  const preview = await call('requests/preview', {method: 'POST', body: {...target, type: 'patch'}})
    .catch((error) => refuse(messageOf(error)).then(() => undefined));
  if (!preview) return;
  if (preview.warnings.includes('cannot_delete')) {
    await refuse(warningText(preview, 'cannot_delete'));
    return;
  }
  const justification = h('textarea', {name: 'justification', rows: 2, maxlength: 4000, required: preview.require_justification});
  const post = poster();
  let madeId = '';
  const fields = [
    h('p', {}, 'An agent will delete ', h('strong', {}, visible(secret.secret_name)),
      '. You can restore the secret by undoing the deletion.'),
    ...warningRemarks(preview),
    preview.approval_text && h('p', {class: `note ${preview.is_production ? 'production' : 'neutral'}`}, withLocalTimes(preview.approval_text)),
    field('Reason', justification, [preview.justification_hint, reasonHint].filter(Boolean).join(' '))];
  await ask({title: 'Delete this secret?', submit: 'Request deletion', isDangerous: true, fields, action: async () => {
    try {
      const made = await post('requests', {...target, requester_id: me().id, justification: justification.value.trim()});
      follow(made);
      madeId = made.id;
    } catch (error) {
      throw error instanceof Problem && error.names('/justification') ? new Slip(justification, error.message) : error;
    }
  }});
  if (madeId) await navigate(`requests/${madeId}`);
}
