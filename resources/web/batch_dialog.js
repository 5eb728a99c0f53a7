// Decides a set or a batch with one confirmation. Each request gets its own vote.
import {hasCommentOrProblem, otherApproversText} from './alike_requests.js';
import {get} from './api.js';
import {Entry, drawSharedNotes, inListOrder, isUnseenComment, setCommentIds} from './batch_entry.js';
import {newConcernText} from './confirmation.js';
import {button, h, setText} from './dom.js';
import {NeedsReview, Slip, ask, field} from './forms.js';
import {productionTag, secretText, withLocalTimes} from './request_text.js';
import {loadMembers, loadMembersToDecide, maxSetSize, sharedPlace} from './sets.js';
import {problemsOf} from './value_checks.js';
import {counted, personText} from './words.js';

const newCommentText = 'This set has a new comment. Review it, then approve again.';

/**
 * @param {Entry[]} confirmed
 * @param {string} text
 * @param {string[]} setComments
 */
async function voteOnEach(confirmed, text, setComments) {
  for (const entry of confirmed) entry.showResult('Not submitted yet.', 'plain');
  for (const [entry, seen] of new Map(confirmed.map((each) => [each, each.request]))) {
    if (!entry.isOpen) continue;
    if (!entry.isTicked) entry.showResult('Not submitted: this request has a new warning or comment.', 'warning');
    else if (!await entry.vote(text, seen, setComments)) return;
  }
}

const pause = (/** @type {number} */ ms) => new Promise((resolve) => setTimeout(resolve, ms));

/**
 * Keeps reloading the entries, because an agent may report the keys while the dialog is open, which can add a warning. A set is reloaded with a
 * single call. A batch is reloaded one request at a time, because it may have 50.
 * @param {Entry[]} entries
 * @param {() => void} changed
 */
export async function followReports(entries, changed) {
  const {set} = entries[0].request;
  while (entries.some((entry) => entry.isRefreshing)) {
    const waiting = entries.filter((entry) => entry.isRefreshing);
    for (const some of set ? [waiting] : waiting.map((entry) => [entry])) {
      await pause(set ? 1000 : Math.max(1000 / waiting.length, 100));
      if (!some[0].element.isConnected) return;
      /** @type {Promise<AccessRequest[]>} */
      const found = set ? loadMembers(set.id) : Promise.all([get(`requests/${some[0].request.id}`)]);
      await Promise.all(some.map((entry) => entry.reload(async () => (await found).find(({id}) => id === entry.request.id))));
      changed();
    }
  }
}

/** @param {Entry[]} entries */
export function attentionText(entries) {
  const marked = entries.filter((entry) => entry.needsAttention && entry.isOpen || entry.affectsOtherVotes);
  if (marked.length === 0) return '';
  const concerns = marked.some(({request}) => problemsOf(request).length > 0) ? 'a warning, comment or value problem' : 'a warning or comment';
  return `${counted(marked.length, 'request')} at the top ${marked.length === 1 ? 'has' : 'have'} ${concerns}.`;
}

/**
 * Returns a message on whether approving the selected members releases a set of changes, or an empty string if that's uncertain.
 * @param {Entry[]} entries
 * @param {RequestSet} set The set as it was when all entries were last loaded.
 */
function releaseText(entries, set) {
  const needed = entries.filter((entry) => entry.isOpen && !entry.request.waits_for_set);
  const unselected = needed.filter((entry) => !entry.isTicked).length;
  if (unselected === needed.length) return '';
  if (unselected === 1) return 'The set stays pending until the request you haven\'t selected is approved.';
  if (unselected > 1) return `The set stays pending until the ${unselected} requests you haven't selected are approved.`;
  const isLast = set.counts.pending === set.size && needed.length === set.needs_approval && needed.every((entry) => entry.needsOnlyThisVote);
  return isLast ? 'Yours is the last approval that this set needs.' : '';
}

/**
 * @param {AccessRequest} first
 * @param {string} place
 */
export function submitterLine(first, place) {
  const person = personText(first.requester_name, first.requester_email);
  return h('p', {}, first.set ? `${person} wants to ${first.set.action} in ` : `${person} submitted these requests in `,
    h('strong', {}, place), '. ', productionTag(first));
}

/**
 * Shows the confirmation dialog and casts the votes. Only the requests that are shown get a vote.
 * @param {AccessRequest[]} requests Oldest first, so that a newer value is written last.
 * @param {'approve' | 'reject'} verb
 * @param {string} [leftOut] A note about the requests that aren't shown.
 * @returns {Promise<AccessRequest[]>} The requests that got a vote.
 */
async function confirmVotes(requests, verb, leftOut) {
  const [first] = requests;
  const isApproval = verb === 'approve';
  const place = await sharedPlace(first);
  const entries = requests.map((request) => new Entry(request, verb));
  const ticked = () => entries.filter((entry) => entry.isTicked);
  const label = () => `${isApproval ? 'Approve' : 'Reject'} ${counted(ticked().length, 'request')}`;
  const list = h('ul', {class: 'alike'}, ...inListOrder(entries).map((entry) => entry.element));
  const buttons = () => [...list.closest('form')?.querySelectorAll('.buttons button') ?? []];
  let {set} = first;
  const release = h('p', {class: 'note accent effect', role: 'status'});
  const attention = h('p', {class: 'note warning total', role: 'status'});
  const shared = h('div', {class: 'alike remarks'});
  // The unselected members whose only concern is a shared warning. One button selects them all, because someone who has read a warning that 50
  // members share shouldn't need 50 clicks.
  const onlySharedWarnings = () => entries.filter((entry) => entry.request.set && entry.isOpen && entry.needsAttention && !entry.isTicked &&
    !hasCommentOrProblem(entry.request) && !entry.facts.querySelector('.remark'));
  const selectShared = button('', () => {
    for (const entry of onlySharedWarnings()) entry.tick.checked = true;
    recount();
    list.querySelector('input')?.focus();
  }, {class: 'select-shared'});

  function recount() {
    if (!list.isConnected) return;
    drawSharedNotes(entries, shared);
    if (set && isApproval && first.type === 'patch') setText(release, releaseText(entries, set));
    setText(attention, attentionText(entries) && `${attentionText(entries)} Select only what you have reviewed.`);
    selectShared.hidden = onlySharedWarnings().length < 2;
    setText(selectShared, `Select the ${onlySharedWarnings().length} with these warnings`);
    setText(buttons()[1], ticked().length > 0 ? label() : `Select a request to ${verb}`);
    buttons()[1].toggleAttribute('disabled', ticked().length === 0);
    buttons()[1].toggleAttribute('hidden', !entries.some((entry) => entry.isOpen));
  }

  /**
   * Shows the current state of the whole set.
   * @param {string} id The set's ID.
   */
  async function showSet(id) {
    const members = await loadMembersToDecide(id);
    set = members[0]?.set;
    for (const entry of entries) entry.showInSet(members.find((each) => each.id === entry.request.id));
    for (const member of members.filter((each) => !entries.some((entry) => entry.request.id === each.id))) {
      const correction = new Entry(member, verb);
      correction.tick.checked = false;
      entries.push(correction);
      list.prepend(correction.element);
    }
  }

  /**
   * Like `showSet`, but also asks the user to review the set.
   * @param {string} id The set's ID.
   * @param {string} message The reason to show, unless there is a new comment.
   */
  async function reviewSet(id, message) {
    const comments = setCommentIds(entries);
    await showSet(id);
    if (entries.some((entry) => entry.hasVote)) setText(buttons()[0], 'Close');
    throw new NeedsReview(setCommentIds(entries).every((each) => comments.includes(each)) ? message : newCommentText);
  }

  /**
   * Votes on the selected requests. If the set has changed in the meantime, shows what changed.
   * @param {Entry[]} confirmed
   */
  async function vote(confirmed) {
    const seen = confirmed.map((entry) => entry.request);
    await voteOnEach(confirmed, text.value.trim(), setCommentIds(entries))
      .catch((error) => first.set && isUnseenComment(error) ? reviewSet(first.set.id, newCommentText) : Promise.reject(error));
    const missed = confirmed.filter((entry) => !entry.hasVote);
    if (!first.set || !isApproval || missed.length === 0) return;
    if (missed.some(({request}) => request.corrected_by_id)) {
      await reviewSet(first.set.id, 'A request in this set was corrected. Review and select the correction, then approve again.');
    }
    // A new warning may be about a member that is already approved, whose entry doesn't reload by itself.
    if (confirmed.some(({request}, at) => newConcernText(seen[at], request))) {
      await showSet(first.set.id);
      return;
    }
    const hasOnlyNewVotes = confirmed.every(({hasVote, isOpen, request}, at) =>
      hasVote || isOpen && request.approve_count > seen[at].approve_count);
    if (!hasOnlyNewVotes) return;
    for (const entry of missed) entry.showResult('', 'listed');
    await reviewSet(first.set.id, 'Someone else approved in the meantime. Review the set, then approve again.');
  }

  async function action() {
    const confirmed = ticked();
    if (confirmed.length === 0) throw new Error('Select at least one request.');
    if (!isApproval && !text.value.trim()) throw new Slip(text, 'Enter a reason.');
    list.setAttribute('inert', '');
    await vote(confirmed).finally(() => {
      list.removeAttribute('inert');
      recount();
      // A refused vote reloads the entries, which may then be waiting for keys again.
      followReports(entries, recount);
    });
    // A set's own page explains its failure, so only a batch keeps the dialog open for one.
    const failed = first.set ? [] : confirmed.filter((entry) => entry.hasFailed);
    const missed = [...failed, ...confirmed.filter((entry) => !entry.hasVote)].map((entry) => secretText(entry.request));
    if (missed.length === 0) return;
    setText(buttons()[0], 'Close');
    const named = missed.slice(0, 3).join(', ') + (missed.length > 3 ? ` and ${missed.length - 3} more` : '');
    const voted = `You ${isApproval ? 'approved' : 'rejected'} ${counted(entries.filter((entry) => entry.hasVote).length, 'request')}`;
    const next = `See the list for what happened to ${named}.`;
    throw failed.length > 0 ? new Error(`${voted}, but ${failed.length} failed. ${next}`) : new NeedsReview(`${voted}. ${next}`);
  }

  list.addEventListener('change', recount);
  const text = h('textarea', {name: isApproval ? 'comment' : 'reason', rows: first.set ? 1 : 2, maxlength: 4000, required: !isApproval});
  const textField = isApproval ? field('Comment', text, 'Optional. Saved with each vote.')
    : field('Reason', text, 'A single rejection closes a request. The requester will see your reason.');
  const effect = isApproval && first.set?.approval_effect;
  const fields = [submitterLine(first, place), leftOut && h('p', {}, leftOut),
    effect && h('p', {class: 'note plain effect'}, withLocalTimes(effect)), release, attention, shared, selectShared,
    // The required reason field gets the focus, so it goes above the list. Otherwise, the dialog would scroll past the requests.
    ...isApproval ? [list, textField] : [textField, list]];
  const title = `${isApproval ? 'Approve' : 'Reject'} ${first.set ? 'this set' : 'these requests'}?`;
  const closed = ask({title, submit: label(), isDangerous: !isApproval, fields, action});
  recount();
  followReports(entries, recount);
  await closed;
  return entries.filter((entry) => entry.hasVote).map(({request, hasFailed}) => hasFailed ? {...request, status: 'failed'} : request);
}

/**
 * @param {AccessRequest[]} batch The oldest first.
 * @param {'approve' | 'reject'} verb
 */
export async function decideBatch(batch, verb) {
  // Load each request individually, because ordinary lists don't include warnings.
  const requests = await Promise.all(batch.slice(0, maxSetSize).map(({id}) => get(`requests/${id}`)));
  return confirmVotes(requests, verb, batch.length > maxSetSize ? `Showing the oldest ${maxSetSize} of ${batch.length}.` : '');
}

/**
 * @param {SetMember[]} members All the members that the user can see, oldest first.
 * @param {'approve' | 'reject'} verb
 */
export function voteOnSet(members, verb) {
  const decidable = members.filter((each) => each.may_decide).length;
  return confirmVotes(members, verb, verb === 'approve' ? otherApproversText(members[0].set, decidable) : '');
}
