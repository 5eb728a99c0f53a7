// Asks the server what a request would do with the keys of its secret, and who must approve it.
import {call, isProblem, poster} from './api.js';
import {h, update} from './dom.js';
import {messageOf} from './forms.js';
import {warningRemarks, withLocalTimes} from './request_text.js';
import {holds} from './session.js';

/** Preview errors that we don't show. Either the user isn't allowed to list the secret, or submitting will explain what is wrong. */
const refusals = ['missing_permission', 'invalid_field', 'invalid_value', 'invalid_target', 'cluster_ambiguous'];

/**
 * Loads one preview. Returns undefined if the server refuses it.
 * @param {object} body
 * @returns {Promise<RequestPreview | undefined>}
 */
export const previewOnce = (body) =>
  poster()('requests/preview', body).catch((error) => isProblem(error, ...refusals) ? undefined : Promise.reject(error));

/**
 * @param {() => {target?: object, keys: object}} read Returns the fields of the request body. `target` is unset until a secret is entered.
 * @param {(preview?: RequestPreview) => void} show
 * @param {number} [pause] Milliseconds between polls while an agent is being asked for the keys.
 */
export function previewer(read, show, pause = 1000) {
  const element = h('div', {class: 'remarks', role: 'status'});
  /** @type {RequestPreview | undefined} */
  let preview;
  let asked = {target: '', keys: ''};
  let timer = 0;

  /** @param {string} [fault] */
  function draw(fault) {
    show(preview);
    update(element, fault && h('p', {class: 'hint'}, `Could not check the keys. ${fault}`),
      ...preview ? warningRemarks(preview) : [],
      preview?.approval_text && h('p', {class: `note ${preview.is_production ? 'production' : 'plain'}`}, withLocalTimes(preview.approval_text)));
  }

  /** @param {object} body */
  async function load(body) {
    const question = asked;
    const {response, error} = await call('requests/preview', {method: 'POST', body})
      .then((found) => ({response: found, error: undefined}), (thrown) => ({response: undefined, error: thrown}));
    if (question !== asked || !element.isConnected) return;
    const hasFailed = error && !isProblem(error, ...refusals);
    preview = response;
    // Forget the failed query, so that the page's next refresh retries it.
    if (hasFailed) asked = {...asked, keys: ''};
    if (preview?.key_changes.is_refreshing) timer = setTimeout(load, pause, body);
    else element.removeAttribute('aria-busy');
    draw(hasFailed ? messageOf(error) : '');
    // Check again, because the response may have determined the form's implied key.
    if (!hasFailed) check();
  }

  /** Requests a new preview, but only if the secret or the keys have changed, because each preview can make an agent read the secret. */
  function check() {
    const {target, keys} = read();
    const question = {target: JSON.stringify(target ?? null), keys: JSON.stringify(keys)};
    if (!holds('secret.list') || question.target === asked.target && question.keys === asked.keys) return;
    if (question.target !== asked.target) preview = undefined;
    asked = question;
    draw();
    clearTimeout(timer);
    element.setAttribute('aria-busy', String(Boolean(target)));
    if (target) timer = setTimeout(load, 400, {...target, ...keys});
  }

  /** Loads the preview for what the form holds right now. An agent that is being asked for the keys gets a few seconds to respond. */
  async function loadNow() {
    if (!holds('secret.list')) return;
    check();
    const {target, keys} = read();
    for (let attempt = 1; ; ++attempt) {
      const found = await previewOnce({...target, ...keys});
      if (found?.secret_form || !found?.key_changes.is_refreshing || attempt === 4) {
        if (JSON.stringify(target) === asked.target) preview = found;
        draw();
        return;
      }
      await new Promise((resolve) => setTimeout(resolve, pause));
    }
  }

  return {element, check, loadNow, latest: () => preview, close: () => clearTimeout(timer)};
}
