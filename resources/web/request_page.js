// One request, in the order an approver needs: who asks for what and why, concerns, keys, approvals, effect. Opening it changes nothing.
import {accessLeft} from './access.js';
import {alikePath} from './alike_requests.js';
import {get, getWithApprovers, isProblem, poster} from './api.js';
import {createLink} from './asked_values.js';
import {copy} from './clipboard.js';
import {addComment, approve, approveInEmergency, callEmergency, closeReview, endAccess, reject, withdraw} from './decisions.js';
import {button, fill, h, heading, setText, update} from './dom.js';
import {draftOf, openForm} from './drafts.js';
import {isStep, mayChangeRequest} from './event_effects.js';
import {closeDialogs, faultLine, messageOf, runner} from './forms.js';
import {followInbox, onwardLink, showListOf, sizeOfSet} from './inbox.js';
import {keyTable} from './key_table.js';
import {forBrowsers, lockRemark} from './locked.js';
import {follow, seen} from './notices.js';
import {projectName} from './project_names.js';
import {colleagueComment, correctionBlocks, details, optionalFacts, reasonBlock, timeAgo} from './request_facts.js';
import {approvalEffect, createsDatabaseUser, deletesOrRestores, firstRequestText, isOpen, isOwn, missedTimeText, progressText, resultTone,
  reviewText, secretText, sentenceParts, statusTag, summaryTags, warningRemarks, withLocalTimes} from './request_text.js';
import {revealedValues} from './reveal.js';
import {addressOf, navigate, reloadData, reloadSoon, scrollToTop} from './router.js';
import {me} from './session.js';
import {threadItems} from './thread.js';
import {setTitle} from './title.js';
import {undo, undoAgain} from './undo.js';
import {visible} from './words.js';

/** @param {AccessRequest} request */
function remarks(request) {
  // The progress has these already.
  const warnings = request.warnings.filter((code) => code !== 'values_missing' && (request.status !== 'approved' || code !== 'no_live_agent'));
  const texts = (/** @type {Tone} */ tone, /** @type {(string | undefined)[]} */ all) =>
    all.map((text) => Boolean(text) && h('p', {class: `remark ${tone}`}, text));
  const link = (/** @type {string | undefined} */ id, /** @type {string} */ label) =>
    Boolean(id) && h('p', {class: 'remark accent'}, h('a', {href: addressOf(`requests/${id}`)}, label));
  return [...texts('bad', [request.what_to_check]), ...warningRemarks(request, warnings), link(request.other_request_id, 'Show the other request'),
    ...texts('accent', [request.note, missedTimeText(request)]), colleagueComment(request), ...correctionBlocks(request),
    link(request.corrected_by_id, 'Show correction'), link(request.corrects_id, 'Show original request'),
    link(request.access_request_id, 'Show original access request'),
    !request.undone?.is_hidden && link(request.undoes_id, `Show original ${request.restores_secret ? 'deletion' : 'change'}`),
    link(request.undo?.request_id, 'Show undo request')];
}

/** @param {AccessRequest} request */
function linkOffers(request) {
  const open = isOwn(request) && request.status === 'pending' ? request.asked_values?.filter((each) => !each.email && !each.entered_at) : [];
  return (open ?? []).map(({key_name: key}) =>
    h('p', {class: 'remark accent'}, `Send a link to the person who has the value for “${visible(key)}”. `,
    button('Create link…', () => createLink(request.id, key), {'data-key': `link ${key}`})));
}

/** @param {AccessRequest} request The secret in its sentence leads to its page. */
function sentence(request) {
  const link = {'href': addressOf(`secrets/${request.secret_id}`), 'title': 'Show the secret', 'data-key': 'secret', 'aria-keyshortcuts': 'S'};
  return h('span', {}, ...sentenceParts(request, (name) => request.may_see_secret ? h('a', link, name) : name));
}

/** @param {AccessRequest} request */
function setOffer(request) {
  const size = sizeOfSet(request);
  const offer = (/** @type {string} */ label, /** @type {string} */ state) =>
    button(label, () => navigate(alikePath(request), {state}), {'class': 'quiet', 'aria-keyshortcuts': `Shift+${label[0]}`});
  return size > 1 && h('p', {class: 'remark accent'}, `This is one of ${size} similar requests. `,
    offer('Approve all…', 'approve'), offer('Reject all…', 'reject'));
}

/** @param {() => AccessRequest} current */
function links(current) {
  const statusLine = h('span', {class: 'hint', role: 'status'});
  const copyLink = () => copy(current().url ?? addressOf(`requests/${current().id}`))
    .then(() => setText(statusLine, 'Link copied.'), (error) => setText(statusLine, messageOf(error)));
  return h('p', {class: 'links'}, button('Copy link', copyLink, {class: 'quiet'}),
    h('a', {class: 'button quiet with-desktop', href: `sbroker://request/${current().id}`}, 'Open in the console'), statusLine);
}

/**
 * @param {string} id From the address.
 * @returns {Page}
 */
export function requestPage(id) {
  /** @type {AccessRequest} */
  let request;
  /** @type {{found: AccessRequest, project: string, events: TimelineEvent[]}} What the last load has brought. */
  let loaded;
  let hasVoted = false;
  let isClosed = false;
  let lastLoad = 0;
  const title = heading(h('span', {}, 'Request'));
  const tags = h('p', {class: 'tags'});
  const progress = h('p', {class: 'note', role: 'status'});
  const notes = h('div', {class: 'remarks'});
  const change = h('div', {class: 'remarks'});
  const effect = h('p', {class: 'note accent effect', role: 'status'});
  const thread = h('ol', {'class': 'thread', 'aria-label': 'Thread'});
  const reminders = h('div', {'class': 'reminders', 'aria-live': 'polite'});
  const setLine = h('div', {class: 'remarks'});
  const detailList = h('dl', {class: 'facts'});
  const values = revealedValues(id, () => drawState());
  const fault = faultLine();
  const body = h('div', {class: 'request', hidden: true}, progress, fault, notes, values.element, change, thread, effect, reminders, setLine,
    h('details', {class: 'details'}, h('summary', {}, 'Details'), detailList));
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
      if (!isClosed) scrollToTop();
    }
    reloadData();
  }

  async function comment() {
    await addComment(request);
    reloadData();
  }

  async function revealAgain() {
    /** @type {AccessRequest} */
    const repeatReveal = await post(`requests/${id}/reveal-again`).finally(reloadData);
    if (!isClosed) await navigate(`requests/${repeatReveal.id}`);
  }

  const again = () => request.undoes_id ? undoAgain(request) : openForm(draftOf(request));

  function drawReminders() {
    const {may_remind: mayRemind, remind_text: reminded, may_call_emergency: mayCall, emergency_text: onCall} = request.reminders ?? {};
    const line = (/** @type {string | undefined} */ text, /** @type {Child} */ offer) =>
      Boolean(text || offer) && h('p', {}, offer, withLocalTimes(text ?? ''));
    update(reminders, line('', request.may_comment && button('Comment…', comment, {'aria-keyshortcuts': 'C'})),
      line(reminded, mayRemind && button('Remind approvers', () => run(() => post(`requests/${id}/remind`).finally(reloadData)))),
      line(onCall, mayCall && button('This is urgent…', () => callEmergency(request).then(reloadData))));
  }

  function drawState() {
    update(tags, ...summaryTags(request), statusTag(request),
      h('span', {class: 'hint'}, 'Requested ', timeAgo(request.created_at), firstRequestText(request) && ` · ${firstRequestText(request)}`));
    // The server has no value left then, but the person has.
    const isBelow = values.hasAny() && !isOpen(request);
    progress.className = `note ${isBelow && !reviewText(request) ? 'accent' : resultTone(request)}`;
    setText(effect, request.may_decide ? approvalEffect(request) : '');
    setText(progress, request.may_decide ? '' : (hasVoted && request.status === 'pending' ? 'Approved. ' : '') +
      (isBelow ? 'Your values are below. Copy or save them before you leave.' : progressText(request)) + reviewText(request));
    drawActions();
  }

  function drawActions() {
    update(setLine, request.may_decide && setOffer(request));
    const revealsAgain = request.may_reveal_again && !isOpen(request) && Boolean(accessLeft(request));
    update(actions,
      request.may_correct && button('Correct…', again),
      request.may_cancel && button('Withdraw…', () => decide(withdraw)),
      request.may_reject && !isOwn(request) && button('Reject…', () => decide(reject), {'aria-keyshortcuts': 'R'}),
      request.may_use_emergency && button('Emergency…', () => decide(approveInEmergency), {'aria-keyshortcuts': 'E'}),
      request.may_review && button('Review…', () => decide(closeReview), {'class': 'primary', 'aria-keyshortcuts': 'E'}),
      request.may_decide && button('Approve…', () => decide(approve), {'class': 'primary', 'aria-keyshortcuts': 'A'}),
      request.may_end_access && Boolean(accessLeft(request)) && button('End access…', () => endAccess(request).then(reloadData)),
      revealsAgain && button(createsDatabaseUser(request) ? 'Get another user' : 'Reveal again', () => run(revealAgain), {class: 'primary'}),
      request.may_undo && button('Undo…', () => undo(request)),
      isOwn(request) && !isOpen(request) && !revealsAgain && !request.corrected_by_id && !request.order && !deletesOrRestores(request) &&
        button('Request again', again),
      hasVoted && !request.may_decide && onwardLink());
  }

  function draw() {
    if (body.hidden) return;
    update(title, sentence(request));
    update(notes, reasonBlock(request), lockRemark(loaded.found), ...linkOffers(request), ...remarks(request));
    values.showNote(withLocalTimes(request.database_users?.filter((user) => user.request_id === request.id).pop()?.text ?? ''));
    const facts = optionalFacts(request);
    update(change, keyTable(request), facts.some(Boolean) && h('dl', {class: 'optional-facts'}, ...facts));
    update(thread, ...threadItems(request, loaded.events));
    update(detailList, ...details(request, loaded.project, loaded.events));
    drawReminders();
    drawState();
  }

  function showMissing() {
    body.hidden = true;
    closeDialogs();
    setTitle('Request not found');
    update(title, h('span', {}, 'Request not found'));
    fill(tags, `Either it does not exist, or ${me().email} does not have permission to view it.`);
    fill(actions);
  }

  /** @returns {Promise<typeof loaded | undefined>} Nothing if the user can't see the request. They may lose that right between two calls. */
  async function find() {
    if (!/^[0-9a-f-]{36}$/i.test(id)) return undefined;
    try {
      /** @type {AccessRequest} */
      const found = await getWithApprovers(id);
      const hasValues = isOwn(found) && !found.order && found.type === 'read' && (found.status === 'executed' || !values.element.hidden);
      const [project, events] = await Promise.all([projectName(found.target_scope.project_id), get(`requests/${id}/timeline`), hasValues && values.load()]);
      return {found, project, events};
    } catch (error) {
      if (isProblem(error, 'not_found', 'invalid_id')) return undefined;
      throw error;
    }
  }

  async function refresh() {
    const load = ++lastLoad;
    const result = await find();
    if (isClosed || load !== lastLoad) return;
    if (!result) {
      showMissing();
      return;
    }
    const {found} = result;
    const isFirstLoad = !request;
    loaded = result;
    request = forBrowsers(found);
    seen(request);
    if (isFirstLoad) {
      body.append(links(() => request));
      showListOf(found);
      followInbox(() => body.hidden || drawActions());
    }
    body.hidden = false;
    setTitle(secretText(request));
    if (request.key_changes?.is_refreshing) reloadSoon();
    draw();
  }

  return {
    title: 'Request',
    layout: 'beside',
    content: [h('div', {class: 'title'}, title, tags), body],
    actions,
    refresh,
    requests: () => body.hidden ? [] : [request],
    redraw: draw,
    follows: (event) => request ? mayChangeRequest(event, request) : event.request_id === id.toLowerCase() || !isStep(event),
    // While an access runs, the values can be revealed again.
    loss: () => request && accessLeft(request) ? '' : values.loss(),
    conceal: values.conceal,
    close() {
      isClosed = true;
      followInbox(undefined);
      values.close();
    },
  };
}
