// The dialog that approves, rejects, withdraws or reviews one request, similar requests or a set. It previews, shows, confirms and sends.
import {Problem, inspect, isProblem, isUnclear, poster} from './api.js';
import {decisionView} from './decision_view.js';
import {h, setText} from './dom.js';
import {NeedsReview, Slip, ask, field, pinnedField} from './forms.js';
import {follow} from './notices.js';
import {withLocalTimes} from './request_text.js';
import {reloadPage} from './router.js';
import {counted} from './words.js';

const noSecrets = 'Visible to anyone who can see this request. Don\'t include secrets.';

/**
 * The field for each action's comment or reason. `missing` is the error for an empty one, if it's required.
 * @type {Partial<Record<DecisionAction, {label: string, hint: string, missing?: string}>>}
 */
const textFields = {
  approve: {label: 'Comment', hint: 'Optional. Visible to anyone who can see this request.'},
  reject: {label: 'Reason', hint: noSecrets, missing: 'Enter a reason.'},
  emergency: {label: 'Reason', hint: noSecrets, missing: 'Explain why this cannot wait.'},
  review: {label: 'Comment', hint: noSecrets, missing: 'Describe what you found.'},
};

/**
 * @param {DecisionAction} action
 * @param {DecisionPreview} preview
 * @param {boolean} isSingle
 * @returns {{title: string, isDangerous: boolean, label: (count: number) => string}}
 */
function wordsFor(action, {items: [{request}], is_all_or_none: isWhole}, isSingle) {
  if (action === 'emergency') return {title: 'Give emergency approval?', isDangerous: true, label: () => 'Approve without votes'};
  if (action === 'review') {
    return isSingle ? {title: 'Close this emergency review?', isDangerous: false, label: () => 'Close review'}
      : {title: 'Review this set\'s emergency approval', isDangerous: false, label: (count) => `Close ${counted(count, 'review')}`};
  }
  if (action === 'approve' && isSingle && request.deletes_secret) return {title: 'Approve this deletion?', isDangerous: true, label: () => 'Approve deletion'};
  const verb = {approve: 'Approve', reject: 'Reject', withdraw: 'Withdraw'}[action];
  return {title: `${verb} ${isSingle ? 'this request' : request.set ? 'this set' : 'these requests'}?`, isDangerous: action !== 'approve',
    label: (count) => isSingle ? verb : isWhole ? `${verb} set` : `${verb} ${counted(count, 'request')}`};
}

/**
 * Returns why nothing can be decided, or an empty string if something can.
 * @param {DecisionPreview} preview
 */
const refusalText = ({items}) => items.every((item) => item.why_not) ? withLocalTimes([...new Set(items.map((item) => item.why_not))].join(' ')) : '';

/**
 * @param {DecisionAction} action
 * @param {string[]} ids Requests, or a set.
 * @param {{isAlone?: boolean, note?: string}} how With `isAlone`, the rest of a request's set is left out. `note` is shown above the requests.
 * @returns {Promise<AccessRequest[]>} The decided requests. Empty if the user cancelled or can no longer see them.
 */
export async function decide(action, ids, {isAlone = false, note} = {}) {
  /**
   * @param {string} [seen]
   * @returns {Promise<DecisionPreview | undefined>} Undefined if the user can no longer see the request, which its page then explains.
   */
  async function load(seen) {
    try {
      /** @type {DecisionPreview} */
      const preview = await inspect('decisions/preview', {action, request_ids: ids, include: isAlone ? 'none' : 'set', seen});
      return isAlone ? {...preview, items: preview.items.filter(({request}) => ids.includes(request.id))} : preview;
    } catch (error) {
      if (!isProblem(error, 'not_found') || ids.length > 1) throw error;
      reloadPage();
      return undefined;
    }
  }

  const address = location.href;
  const first = await load();
  if (!first || location.href !== address) return [];
  if (refusalText(first)) {
    await ask({title: 'Nothing to decide', submit: 'OK', cancel: '', fields: [h('p', {}, refusalText(first))]});
    return [];
  }
  const [{request: firstRequest}] = first.items;
  const isSingle = ids.length === 1 && (isAlone || !firstRequest.set);
  const {label, ...words} = wordsFor(action, first, isSingle);
  const view = decisionView(action, isSingle, drawButton);
  const post = poster({isDecision: true});
  const textField = textFields[action];
  const text = h('textarea', {name: textField?.label.toLowerCase(), rows: isSingle && textField?.missing ? 2 : 1, maxlength: 4000,
    // A required field gets the focus, which would scroll a long dialog past its concerns.
    required: action === 'reject' || isSingle && Boolean(textField?.missing) && first.concerns.length === 0});
  // Stands for what the user has had time to read. A background refresh never replaces it, because it can draw something just before a click.
  let {token} = first;
  /** Counts the confirmations, so that a background refresh can't redraw the dialog during or after one. */
  let round = 0;
  /** @type {AccessRequest[]} */
  let decided = [];

  function drawButton() {
    const submit = view.element.closest('form')?.querySelector('.buttons > :last-child');
    const count = view.selected().length;
    submit?.toggleAttribute('disabled', count === 0);
    if (submit) setText(submit, count > 0 ? label(count) : 'Nothing selected');
  }

  /**
   * @param {DecisionPreview} preview
   * @param {string} seen The token that background refreshes compare with, so that whatever is marked as new stays marked.
   */
  function show(preview, seen) {
    view.draw(preview);
    const current = round;
    const isCurrent = () => round === current && view.element.isConnected;
    if (!preview.is_refreshing) return;
    setTimeout(async () => {
      // If loading fails, the dialog keeps what it has. Confirming then reports the error.
      const now = isCurrent() && await load(seen).catch(() => preview);
      if (now && isCurrent()) show(now, seen);
    }, 1000);
  }

  /**
   * Shows what has changed since a refused decision was confirmed, and throws the message for the user.
   * @param {Problem} error
   * @param {string[]} sent The IDs of the selected requests.
   */
  async function explain(error, sent) {
    const now = await load(token);
    if (!now) return;
    show(now, token);
    if (refusalText(now)) throw new Error(`This is no longer possible. ${refusalText(now)}`);
    const lost = sent.filter((id) => !now.items.some((item) => item.request.id === id && !item.why_not)).length;
    const isOutdated = error.code === 'precondition_failed' && error.names('/seen');
    const change = now.update_text ?? (lost > 0 ? `${counted(lost, 'request')} can no longer be included.` : isOutdated && 'Something has changed.');
    if (!change && error.code !== 'signed_in_again') throw error;
    ({token} = now);
    throw new NeedsReview(error.code === 'signed_in_again' ? [change, error.message].filter(Boolean).join(' ')
      : `${change} Nothing was submitted. Review the details, then confirm again.`);
  }

  async function send() {
    const selected = view.selected();
    if (selected.length === 0) throw new Error('Select at least one request.');
    if (textField?.missing && !text.value.trim()) throw new Slip(text, textField.missing);
    // The error appears at the end of the dialog, and scrolls there.
    if (!view.checkValuesSeen()) throw new Error('Nothing was submitted, because some values were out of view. Review them above, then confirm again.');
    const sent = selected.map(({id}) => id);
    ++round;
    view.element.setAttribute('inert', '');
    try {
      decided = await post('decisions', {action, request_ids: sent, text: text.value.trim() || undefined, seen: token,
        deletes_secret: action === 'approve' && isSingle ? selected[0].deletes_secret : undefined});
    } catch (error) {
      // If the outcome is unknown, leave the dialog as it is, so that confirming again sends the same body with the same Idempotency-Key.
      if (!(error instanceof Problem) || isUnclear(error)) throw error;
      await explain(error, sent);
    } finally {
      view.element.removeAttribute('inert');
    }
  }

  const entry = textField && (isSingle || !textField.missing ? field : pinnedField)(textField.label, text, textField.hint);
  show(first, token);
  const closed = ask({...words, submit: label(1), fields: [note && h('p', {}, note), view.element, entry], action: send});
  drawButton();
  view.element.closest('.fields')?.addEventListener('scroll', view.checkValuesSeen);
  await closed;
  // The page lists what was decided together, so those requests only get a notice if they fail.
  if (action !== 'review') for (const request of decided) follow(request, !isSingle);
  return decided;
}
