// Asks the server what a request would do with the keys of its secret, and who must approve it.
import {call, isProblem, poster} from './api.js';
import {h, update} from './dom.js';
import {messageOf} from './forms.js';
import {warningRemarks, withLocalTimes} from './request_text.js';
import {holds} from './session.js';

/** Preview errors that we don't show. Either the user isn't allowed to list the secret, or submitting will explain what is wrong. */
const refusals = ['missing_permission', 'invalid_field', 'invalid_value', 'invalid_target', 'cluster_ambiguous'];

/** @typedef {{target?: object, keys: {type: string, target_keys: string[], removed_keys?: string[]}}} Question The fields of a preview's body. */
/** @typedef {(questions: Question[]) => Promise<(RequestPreview | undefined)[]>} PreviewLoader A preview is undefined if the server refuses it. */

/** @type {PreviewLoader} */
export const previewEach = (questions) => Promise.all(questions.map(({target, keys}) =>
  poster()('requests/preview', {...target, ...keys}).catch((error) => isProblem(error, ...refusals) ? undefined : Promise.reject(error))));

/**
 * Loads the previews for what a form holds right now. An agent that is being asked for the keys gets a few seconds to respond.
 * @param {ReturnType<typeof previewer>[]} previewers
 * @param {PreviewLoader} [load]
 */
export async function loadPreviewsNow(previewers, load = previewEach) {
  if (!holds('secret.list')) return;
  for (const each of previewers) each.check();
  let waiting = previewers.map((each) => ({take: each.take, question: each.question()}));
  for (let attempt = 1; attempt <= 4 && waiting.length > 0; ++attempt) {
    if (attempt > 1) await new Promise((resolve) => setTimeout(resolve, previewers[0].pause));
    const found = await load(waiting.map(({question}) => question));
    waiting.forEach(({take, question}, at) => take(question, found[at]));
    waiting = waiting.filter((_, at) => !found[at]?.secret_form && found[at]?.key_changes.is_refreshing);
  }
}

/**
 * @param {() => Question} read `target` is unset until a secret is entered.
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
      preview?.approval_text && h('p', {class: `note ${preview.is_production ? 'production' : 'neutral'}`}, withLocalTimes(preview.approval_text)));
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

  /**
   * @param {Question} question
   * @param {RequestPreview} [found]
   */
  function take({target}, found) {
    if (JSON.stringify(target) === asked.target) preview = found;
    draw();
  }

  return {element, pause, check, question: read, take, latest: () => preview, close: () => clearTimeout(timer)};
}
