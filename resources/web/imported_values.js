// Keeps an old .env file from bringing back a value that someone else has since replaced.
import {h} from './dom.js';
import {Cancelled, ask} from './forms.js';
import {previewOnce} from './preview.js';
import {withLocalTimes} from './request_text.js';

/**
 * Asks the user to confirm any imported values that are probably outdated, and throws Cancelled if they decline.
 * @param {{name: string, target: object, keys: DraftKey[]}[]} changes
 */
export async function confirmImports(changes) {
  const remarks = [];
  for (const {name, target, keys} of changes) {
    // Preview only the imported keys, so that the server's sentence doesn't mention a key that the user typed.
    const imported = keys.filter((each) => each.isImported).map(({key}) => key);
    const preview = imported.length > 0 ? await previewOnce({...target, type: 'patch', target_keys: imported}) : undefined;
    if (preview?.outdated_keys?.length) {
      remarks.push(h('p', {class: 'remark bad'}, h('strong', {}, name), ': ', withLocalTimes(preview.outdated_text ?? '')));
    }
  }
  if (remarks.length === 0) return;
  const fields = [...remarks, h('p', {}, 'To keep a newer value, go back and leave its key out.')];
  if (!await ask({title: 'Overwrite newer values?', fields, submit: 'Overwrite', cancel: 'Go back', isDangerous: true})) throw new Cancelled();
}
