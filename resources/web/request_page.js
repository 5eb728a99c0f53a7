// One request: what, where, who and why, its votes, and what the person can do. Opening it changes nothing.
import {accessLeft, accessTag} from './access.js';
import {get, isProblem, poster} from './api.js';
import {createLink} from './asked_values.js';
import {copy} from './clipboard.js';
import {addComment, approve, approveInEmergency, closeReview, endAccess, reject, withdraw} from './decisions.js';
import {button, fill, h, heading, part, say, update} from './dom.js';
import {draftOf, openForm} from './drafts.js';
import {faultLine, messageOf, runner} from './forms.js';
import {loadWaiting} from './list_page.js';
import {follow, seen} from './notices.js';
import {projectName} from './project_names.js';
import {comments, facts, votes} from './request_facts.js';
import {emergencyTag, historyText, isOpen, isOwn, laterTag, missedTimeText, productionTag, progressText, resultTone, reviewText,
  secretText, statusTag, warningText} from './request_text.js';
import {revealedValues} from './reveal.js';
import {addressOf, navigate, reloadData, reloadSoon, setTitle} from './router.js';
import {me} from './session.js';
import {undo, undoAgain} from './undo.js';
import {counted, nameText, visible} from './words.js';

/** @param {AccessRequest} request */
async function approverNames(request) {
  if (request.status !== 'pending' || request.quorum) return [];
  /** @type {{eligible_approvers: {display_name: string}[]}} */
  const explanation = await get(`requests/${request.id}/explain`);
  return explanation.eligible_approvers.map((each) => nameText(each.display_name));
}

/** @param {AccessRequest} request */
function remarks(request) {
  // The progress has these already.
  const warnings = request.warnings.filter((code) => code !== 'values_missing' && (request.status !== 'approved' || code !== 'no_live_agent'));
  const texts = (/** @type {Tone} */ tone, /** @type {(string | undefined)[]} */ all) =>
    all.map((text) => Boolean(text) && h('p', {class: `remark ${tone}`}, text));
  const link = (/** @type {string | undefined} */ id, /** @type {string} */ label) =>
    Boolean(id) && h('p', {class: 'remark accent'}, h('a', {href: addressOf(`requests/${id}`)}, label));
  // On a phone, the comments are out of sight.
  const commentNote = request.comment_count ? `This request has ${counted(request.comment_count, 'comment')}.` : '';
  return [link(request.corrected_by_id, 'Show correction'), link(request.corrects_id, 'Show the request that this corrects'),
    link(request.access_request_id, 'Show the first request of this access'),
    link(request.undoes_id, 'Show the change that this undoes'), link(request.undo?.request_id, 'Show the undo'),
    ...texts('accent', [historyText(request), request.note, commentNote]),
    ...texts('bad', [missedTimeText(request), request.what_to_check, ...warnings.map((code) => warningText(request, code))])];
}

/** @param {AccessRequest} request */
function linkOffers(request) {
  const open = isOwn(request) && request.status === 'pending' ? request.asked_values?.filter((each) => !each.email && !each.entered_at) : [];
  return (open ?? []).map(({key_name: key}) => h('p', {class: 'remark accent'}, `Send a link to the person who has “${visible(key)}”. `,
    button('Create link…', () => createLink(request.id, key), {'data-key': `link ${key}`})));
}

/** @param {AccessRequest} request */
function secretName(request) {
  const link = {'href': addressOf(`secrets/${request.secret_id}`), 'title': 'Show the secret', 'data-key': 'secret'};
  return request.may_see_secret ? h('a', link, secretText(request)) : h('span', {}, secretText(request));
}

/** @param {() => AccessRequest} current */
function links(current) {
  const told = h('span', {class: 'hint', role: 'status'});
  const copyLink = () => copy(current().url ?? addressOf(`requests/${current().id}`))
    .then(() => say(told, 'Link copied.'), (error) => say(told, messageOf(error)));
  return h('p', {class: 'links'}, button('Copy link', copyLink, {class: 'quiet'}),
    h('a', {class: 'button quiet with-desktop', href: `sbroker://request/${current().id}`}, 'Open in the console'), told);
}

/**
 * @param {string} id From the address.
 * @returns {Page}
 */
export function requestPage(id) {
  /** @type {AccessRequest} */
  let request;
  /** @type {AccessRequest | undefined} Another request that waits for the person. */
  let next;
  let hasVoted = false;
  let isClosed = false;
  let lastLoad = 0;
  const title = heading(h('span', {}, 'Request'));
  const tags = h('p', {class: 'tags'});
  const progress = h('p', {class: 'note', role: 'status'});
  const notes = h('div', {class: 'remarks'});
  const factList = h('dl', {class: 'card facts'});
  const voteCard = h('section', {class: 'card'});
  const commentCard = h('section', {class: 'card comments', hidden: true});
  const aside = h('div', {}, voteCard, commentCard);
  const values = revealedValues(id);
  const fault = faultLine();
  const body = h('div', {class: 'request', hidden: true}, progress, fault, notes, values.element, h('div', {class: 'columns'}, factList, aside));
  const actions = h('div', {class: 'buttons'});
  const run = runner(fault, actions);
  const post = poster();

  /** @param {(request: AccessRequest) => Promise<AccessRequest | undefined>} decision */
  async function decide(decision) {
    const decided = await decision(request);
    if (decided) {
      hasVoted = decision !== withdraw && decision !== approveInEmergency;
      if (decision !== closeReview) follow(decided);
      // Until the details have arrived, no button offers the same decision again.
      ++lastLoad;
      request = {...decided, may_decide: false, may_cancel: false, may_reject: false, may_correct: false, may_use_emergency: false};
      drawState();
      // The result stands at the top.
      if (!isClosed) part('scroller').scrollTop = 0;
    }
    reloadData();
  }

  async function comment() {
    await addComment(request);
    reloadData();
  }

  async function revealAgain() {
    /** @type {AccessRequest} */
    const look = await post(`requests/${id}/reveal-again`).finally(reloadData);
    if (!isClosed) await navigate(`requests/${look.id}`);
  }

  const again = () => request.undoes_id ? undoAgain(request) : openForm(draftOf(request));

  function drawState() {
    const onward = h('a', {'class': 'button primary', 'data-key': 'onward', 'href': addressOf(next ? `requests/${next.id}` : '')},
      next ? 'Next request' : 'All requests');
    update(tags, productionTag(request), statusTag(request), laterTag(request), accessTag(request), emergencyTag(request));
    progress.className = `note ${resultTone(request)}`;
    say(progress, (hasVoted && request.status === 'pending' ? 'Approved. ' : '') + progressText(request) + reviewText(request));
    const revealsAgain = request.may_reveal_again && !isOpen(request) && Boolean(accessLeft(request));
    update(actions,
      request.may_correct && button('Correct…', again),
      request.may_cancel && button('Withdraw…', () => decide(withdraw)),
      request.may_reject && !isOwn(request) && button('Reject…', () => decide(reject)),
      request.may_use_emergency && button('Emergency…', () => decide(approveInEmergency)),
      request.may_review && button('Review…', () => decide(closeReview), {class: 'primary'}),
      request.may_decide && button('Approve…', () => decide(approve), {class: 'primary'}),
      request.may_end_access && Boolean(accessLeft(request)) && button('End access…', () => endAccess(request).then(reloadData)),
      revealsAgain && button('Reveal again', () => run(revealAgain), {class: 'primary'}),
      request.may_undo && button('Undo…', () => undo(request)),
      isOwn(request) && !isOpen(request) && !revealsAgain && !request.corrected_by_id && button('Request again', again),
      hasVoted && !request.may_decide && onward);
  }

  function showMissing() {
    body.hidden = true;
    update(title, h('span', {}, 'Request not found'));
    fill(tags, `It does not exist, or ${me().email} is not allowed to see it.`);
    fill(actions);
  }

  async function refresh() {
    const load = ++lastLoad;
    /** @type {AccessRequest | undefined} */
    const found = /^[0-9a-f-]{36}$/i.test(id)
      ? await get(`requests/${id}`).catch((error) => isProblem(error, 'not_found', 'invalid_id') ? undefined : Promise.reject(error)) : undefined;
    if (!found) {
      showMissing();
      return;
    }
    const hasValues = isOwn(found) && found.type === 'read' && (found.status === 'executed' || !values.element.hidden);
    const [project, approvers, waiting, said] = await Promise.all([projectName(found.target_scope.project_id), approverNames(found),
      hasVoted ? loadWaiting() : [], found.comment_count ? get(`requests/${id}/comments`) : [], hasValues && values.load()]);
    if (isClosed || load !== lastLoad) return;
    request = found;
    next = waiting.find((each) => Date.parse(each.created_at) >= Date.parse(found.created_at)) ?? waiting[0];
    seen(request);
    if (aside.children.length === 2) aside.append(links(() => request));
    body.hidden = false;
    setTitle(secretText(request));
    update(title, secretName(request));
    if (request.key_changes?.is_refreshing) reloadSoon();
    update(notes, ...linkOffers(request), ...remarks(request));
    update(factList, ...facts(request, project));
    update(voteCard, ...votes(request, approvers));
    commentCard.hidden = said.length === 0 && !request.may_comment;
    update(commentCard, h('h2', {}, 'Comments'), comments(said), request.may_comment && button('Comment…', comment));
    drawState();
  }

  return {
    title: 'Request',
    content: [h('div', {class: 'title'}, title, tags), body],
    actions,
    refresh,
    // While an access runs, the values can be revealed again.
    loss: () => request && accessLeft(request) ? '' : values.loss(),
    conceal: values.conceal,
    close() {
      isClosed = true;
      values.close();
    },
  };
}
