// One request, in the order an approver needs: who asks for what and why, concerns, keys, approvals, effect. Opening it changes nothing.
// For a member of a set, the whole set comes first.
import {accessLeft} from './access.js';
import {get, getWithApprovers, isProblem, poster} from './api.js';
import {decide} from './decision.js';
import {button, fill, h, heading, setText, update} from './dom.js';
import {canRepeatSet, draftOf, openForm, openSetForm} from './drafts.js';
import {isStep, mayChangeRequest} from './event_effects.js';
import {closeDialogs, faultLine, runner} from './forms.js';
import {followInbox, onwardLink, showListOf} from './inbox.js';
import {keyTable} from './key_table.js';
import {forBrowsers, lockRemark} from './locked.js';
import {seen} from './notices.js';
import {projectName} from './project_names.js';
import {addComment, callEmergency, endAccess} from './request_dialogs.js';
import {details, optionalFacts, reasonBlock, timeAgo} from './request_facts.js';
import {linkOffers, links, remarks, secretLink, sentence, similarOffer} from './request_parts.js';
import {approvalEffect, createsDatabaseUser, deletesOrRestores, firstRequestText, isOpen, isOwn, levelTags, progressText, resultTone,
  reviewText, secretText, statusTag, summaryTags, withLocalTimes} from './request_text.js';
import {revealedValues} from './reveal.js';
import {navigate, reloadData, reloadSoon, scrollToTop} from './router.js';
import {me} from './session.js';
import {setButtons, setPanel, sharedWarnings} from './set_panel.js';
import {isSetOpen, loadWholeSet, setStatusTag} from './sets.js';
import {threadItems} from './thread.js';
import {setTitle} from './title.js';
import {canUndoSet, undoAgain, undoOnly, undoSet} from './undo.js';
import {visible} from './words.js';

/**
 * @template {AccessRequest} Request
 * @param {Request} request
 * @returns {Request}
 */
const withoutDecisions = (request) =>
  ({...request, may_decide: false, may_cancel: false, may_reject: false, may_correct: false, may_use_emergency: false, may_review: false});

/**
 * @param {string} id The ID from the URL.
 * @returns {Page}
 */
export function requestPage(id) {
  /** @type {AccessRequest} */
  let request;
  /**
   * The result of the last load.
   * @type {WholeSet & {found: AccessRequest, project: string, events: TimelineEvent[]}}
   */
  let loaded;
  /** True if the user clicked a set's Approve button in the inbox. A URL or the Back button never opens that dialog. */
  let opensDialog = history.state === 'approve';
  history.replaceState(null, '');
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
  const similarLine = h('div', {class: 'remarks'});
  const wholeSet = setPanel();
  const memberTitle = h('div', {class: 'title member-title'});
  const memberActions = h('div', {class: 'buttons member-buttons'});
  const detailList = h('dl', {class: 'facts'});
  const values = revealedValues(id.toLowerCase(), () => drawState());
  const fault = faultLine();
  const body = h('div', {class: 'request', hidden: true}, progress, fault, notes, values.element, change, thread,
    effect, memberActions, reminders, similarLine, h('details', {class: 'details'}, h('summary', {}, 'Details'), detailList));
  const actions = h('div', {class: 'buttons'});
  const run = runner(fault, actions);
  const post = poster();

  /**
   * Decides the request, or its whole set unless `isAlone`.
   * @param {DecisionAction} action
   */
  const decideShown = (action, isAlone = false) => run(async () => {
    const {set} = request;
    const note = 'This request is part of a set. This decision leaves the others as they are.';
    const decided = await (set && isAlone ? decide(action, [request.id], {isAlone, note}) : decide(action, [set?.id ?? request.id]));
    if (decided.length > 0 && !isClosed) {
      hasVoted = action !== 'withdraw' && (action !== 'emergency' || Boolean(set) && !isOwn(request));
      // Hide the decision buttons until the reload arrives, so that the same decision isn't offered again.
      ++lastLoad;
      loaded = {...loaded, members: loaded.members.map(withoutDecisions)};
      request = withoutDecisions(set ? request : decided[0]);
      drawState();
      // Scroll to the top, where the result is shown.
      scrollToTop();
    }
    reloadData();
  });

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

  /** @param {RequestSet} set */
  const setTags = (set) =>
    [...levelTags(loaded.members.flatMap(({summary}) => summary.tags).filter(({level}) => level !== 'info')), setStatusTag(set, loaded.members)];

  function drawState() {
    const {set} = request;
    update(tags, ...set ? setTags(set) : [...summaryTags(request), statusTag(request)],
      h('span', {class: 'hint'}, 'Requested ', timeAgo(request.created_at), firstRequestText(request) && ` · ${firstRequestText(request)}`));
    // After the last reveal, the server has no values left and the request is closed, but this page still holds them.
    const isHeld = values.hasAny() && !isOpen(request);
    progress.className = `note ${isHeld && !reviewText(request) ? 'accent' : resultTone(request)}`;
    setText(effect, request.may_decide && !set ? approvalEffect(request) : '');
    setText(progress, request.may_decide ? '' : (hasVoted && !set && request.status === 'pending' ? 'Approved. ' : '') +
      (isHeld ? `Your values are ${set ? 'above' : 'below'}. Copy or save them before you leave.` : progressText(request)) + reviewText(request));
    drawActions();
  }

  function decisionButtons() {
    return [request.may_cancel && button('Withdraw…', () => decideShown('withdraw')),
      request.may_reject && !isOwn(request) && button('Reject…', () => decideShown('reject'), {'aria-keyshortcuts': 'R'}),
      request.may_use_emergency && button('Emergency…', () => decideShown('emergency'), {'aria-keyshortcuts': 'E'}),
      request.may_decide && button('Approve…', () => decideShown('approve'), {'class': 'primary', 'aria-keyshortcuts': 'A'})];
  }

  /** Returns the buttons for what can follow a decision, such as an undo or a review. In a set, they apply only to this member. */
  function followUpButtons() {
    const revealsAgain = request.may_reveal_again && !isOpen(request) && Boolean(accessLeft(request));
    const only = request.set ? ` only ${secretText(request)}` : '';
    const isWrittenMember = request.set && request.type === 'patch' && request.status === 'executed';
    return [request.may_review && button(`Review${only}…`, () => decideShown('review', true),
      request.set ? {} : {'class': 'primary', 'aria-keyshortcuts': 'E'}),
      request.may_end_access && Boolean(accessLeft(request)) && button('End access…', () => run(() => endAccess(request).finally(reloadData))),
      revealsAgain && button(createsDatabaseUser(request) ? 'Get another user' : 'Reveal again', () => run(revealAgain), {class: 'primary'}),
      request.may_undo && !request.set?.open_undo_id && button(`Undo${only}…`, () => undoOnly(request), {class: request.set && 'quiet'}),
      isOwn(request) && !isOpen(request) && !revealsAgain && !request.corrected_by_id && !request.order && !deletesOrRestores(request) &&
        !isWrittenMember && !canRepeatSet(loaded.members) && button(`Request${only} again`, again)];
  }

  function drawActions() {
    update(similarLine, request.may_decide && similarOffer(request));
    const correct = request.may_correct && button('Correct…', again);
    const onward = hasVoted && ![request, ...loaded.members].some((each) => each.may_decide || each.set && each.may_review) && onwardLink();
    if (request.set) update(memberActions, correct, ...followUpButtons());
    const repeatSet = canRepeatSet(loaded.members) && button('Request set again', () => openSetForm(loaded.members));
    const undo = !request.set?.open_undo_id && canUndoSet(loaded.members) && button('Undo set…', () => run(() => undoSet(loaded.members)));
    update(actions, ...request.set ? setButtons(loaded.members, decideShown) : [correct, ...decisionButtons(), ...followUpButtons()], undo, repeatSet, onward);
  }

  /** @param {SetMember} member */
  function drawSet(member) {
    update(title, h('span', {}, visible(loaded.sentence)));
    if (!memberTitle.isConnected) body.prepend(wholeSet.element, values.element, memberTitle);
    wholeSet.draw(member, loaded);
    update(memberTitle, h('h2', {}, secretLink(member)));
  }

  function draw() {
    if (body.hidden) return;
    if (request.set) drawSet(/** @type {SetMember} */ (request));
    else update(title, sentence(request));
    update(notes, !request.set && reasonBlock(request), lockRemark(loaded.found), ...linkOffers(request), ...remarks(request, sharedWarnings(loaded)));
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

  /** @returns {Promise<typeof loaded | undefined>} Undefined if the user can't see the request. They may lose access between two calls. */
  async function find() {
    if (!/^[0-9a-f-]{36}$/i.test(id)) return undefined;
    try {
      /** @type {AccessRequest} */
      const found = await getWithApprovers(id);
      const hasValues = isOwn(found) && !found.order && found.type === 'read' && (found.status === 'executed' || found.set || !values.element.hidden);
      const loadingSet = found.set ? loadWholeSet(/** @type {SetMember} */ (found)) : Promise.resolve({sentence: '', concerns: [], members: []});
      const [project, events, whole] = await Promise.all([projectName(found.target_scope.project_id), get(`requests/${id}/timeline`),
        loadingSet, hasValues && values.load(loadingSet.then(({members}) => members))]);
      // Take the set's state from the members, so that it matches the list that we show.
      return {...whole, found: {...found, set: whole.members[0]?.set ?? found.set}, project, events};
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
    if ([request, ...loaded.members].some((each) => each.key_changes?.is_refreshing)) reloadSoon();
    draw();
    if (opensDialog && loaded.members.some((each) => each.may_decide)) decideShown('approve');
    opensDialog = false;
  }

  function shownRequests() {
    if (body.hidden) return [];
    // There are no events for members that the user can't see, so return undefined to make the page poll.
    return request.set && isSetOpen(request.set) && loaded.members.length < request.set.size ? undefined : [request, ...loaded.members];
  }

  return {
    title: 'Request',
    layout: 'beside',
    content: [h('div', {class: 'title'}, title, tags), body],
    actions,
    refresh,
    requests: shownRequests,
    redraw: draw,
    follows: (event) => request ? [request, ...loaded.members].some((each) => mayChangeRequest(event, each) && (each === request || !isStep(event)))
      : event.request_id === id.toLowerCase() || !isStep(event),
    // While timed access is active, leaving loses nothing, because the values can be revealed again.
    loss: () => values.loss(request ? [request, ...loaded.members].filter(accessLeft).map((each) => each.id) : []),
    conceal: values.conceal,
    close() {
      isClosed = true;
      followInbox(undefined);
      values.close();
    },
  };
}
