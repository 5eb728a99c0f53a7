// Keeps an old .env file from bringing back a value that someone else has since replaced.
import {h} from './dom.js';
import {Cancelled, ask} from './forms.js';
import {previewEach} from './preview.js';
import {withLocalTimes} from './request_text.js';

/**
 * Asks the user to confirm any imported values that are probably outdated, and throws Cancelled if they decline.
 * @param {{name: string, target: object, keys: DraftKey[]}[]} changes
 * @param {import('./preview.js').PreviewLoader} [load]
 */
export async function confirmImports(changes, load = previewEach) {
  // Preview only the imported keys, so that the server's sentence doesn't mention a key that the user typed.
  const imports = changes
    .map(({name, target, keys}) => ({name, target, keys: {type: 'patch', target_keys: keys.filter((each) => each.isImported).map(({key}) => key)}}))
    .filter(({keys}) => keys.target_keys.length > 0);
  if (imports.length === 0) return;
  const remarks = (await load(imports)).flatMap((preview, at) => preview?.outdated_keys?.length
    ? [h('p', {class: 'remark bad'}, h('strong', {}, imports[at].name), ': ', withLocalTimes(preview.outdated_text ?? ''))] : []);
  if (remarks.length === 0) return;
  const fields = [...remarks, h('p', {}, 'To keep a newer value, go back and leave its key out.')];
  if (!await ask({title: 'Overwrite newer values?', fields, submit: 'Overwrite', cancel: 'Go back', isDangerous: true})) throw new Cancelled();
}
