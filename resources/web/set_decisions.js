// The dialogs that approve, reject, withdraw and review a set. Each returns whether the user decided anything.
import {get, isProblem, poster} from './api.js';
import {attentionText, followReports, submitterLine, voteOnSet} from './batch_dialog.js';
import {Entry, canDecide, drawSharedNotes, inListOrder, setCommentIds} from './batch_entry.js';
import {newConcernText, seenMembers} from './confirmation.js';
import {emergencyEffect, emergencyRemark, emergencyWords, noValue} from './decisions.js';
import {fill, h, setText} from './dom.js';
import {NeedsReview, Slip, ask, field, messageOf, pinnedField} from './forms.js';
import {follow} from './notices.js';
import {reasonBlock, shortKeys, warningsToDecide} from './request_facts.js';
import {requesterName, secretText, withLocalTimes} from './request_text.js';
import {me} from './session.js';
import {loadMembers, loadMembersToDecide, setSentence, sharedPlace} from './sets.js';
import {counted} from './words.js';

/**
 * True for a set of changes, which the server ends as a whole. A set of reads only groups the decision.
 * @param {SetMember[]} members
 */
const isChange = (members) => members[0].type === 'patch';

/**
 * Returns the members that an emergency approval would cover. For changes, it must cover all that need approval, or none.
 * @param {SetMember[]} members
 */
export function emergencyMembers(members) {
  const covered = members.filter((each) => canDecide(each, 'emergency'));
  return covered.length > 0 && isChange(covered) && covered.length < covered[0].set.needs_approval ? [] : covered;
}

/** @param {SetMember[]} members */
function secretNames(members) {
  const hidden = members[0].set.size - members.length;
  return h('p', {class: 'user-text hint', tabindex: 0}, members.map(secretText).join(', '), hidden > 0 && ` and ${hidden} more`);
}

/**
 * Ends a set of changes with a single call on any member. If that member was just corrected, retries with another.
 * @param {SetMember[]} members
 * @param {(member: SetMember) => boolean | undefined} isAllowed
 * @param {(id: string) => Promise<AccessRequest>} send
 */
async function endSet(members, isAllowed, send) {
  try {
    follow(await send((members.find(isAllowed) ?? members[0]).id));
  } catch (error) {
    if (!isProblem(error, 'not_pending')) throw error;
    const current = await loadMembers(members[0].set.id);
    const other = current.find(isAllowed);
    if (!other) throw new Error(`This is no longer possible. ${withLocalTimes(current[0]?.set.progress_text ?? '')}`, {cause: error});
    follow(await send(other.id));
  }
}

/** @param {SetMember[]} members */
export const approveSet = async (members) => (await voteOnSet(members, 'approve')).length > 0;

/** @param {SetMember[]} members */
export async function rejectSet(members) {
  if (!isChange(members)) return (await voteOnSet(members, 'reject')).length > 0;
  const post = poster({isDecision: true});
  const reason = h('textarea', {name: 'reason', rows: 2, maxlength: 4000, required: true});
  const fields = [submitterLine(members[0], await sharedPlace(members[0])), secretNames(members),
    field('Reason', reason, `A single rejection closes the whole set. ${requesterName(members[0])} will see your reason.`)];
  return ask({title: 'Reject this set?', submit: 'Reject set', isDangerous: true, fields, action() {
    if (!reason.value.trim()) throw new Slip(reason, 'Enter a reason.');
    return endSet(members, (each) => each.may_reject, (id) => post(`requests/${id}/reject`, {approver_id: me().id, reason: reason.value.trim()}));
  }});
}

/** @param {SetMember[]} members */
export function withdrawSet(members) {
  const post = poster();
  const cancel = (/** @type {string} */ id) => post(`requests/${id}/cancel`, {actor_id: me().id});
  const left = members.filter((each) => each.may_cancel);
  const effect = isChange(members) ? 'All requests in this set will be closed. Their values will be deleted and nothing will be written.'
    : 'The open requests in this set will be closed, and their values will not be revealed.';
  return ask({title: 'Withdraw this set?', submit: 'Withdraw set', isDangerous: true, fields: [secretNames(members), h('p', {}, effect)], async action() {
    if (isChange(members)) await endSet(members, (each) => each.may_cancel, cancel);
    else for (; left.length > 0; left.shift()) await cancel(left[0].id);
  }});
}

/** @param {SetMember[]} first */
export async function approveSetInEmergency(first) {
  const place = await sharedPlace(first[0]);
  const post = poster({isDecision: true});
  const reason = h('textarea', {name: 'reason', rows: 2, maxlength: 4000});
  const attention = h('p', {class: 'note warning total', role: 'status'});
  const shared = h('div', {class: 'alike remarks'});
  const list = h('ul', {class: 'alike'});
  /** @type {SetMember[]} The members that are shown and still need the approval. */
  let seen = [];
  /** @type {string[]} */
  let seenComments = [];

  /** @param {SetMember[]} members */
  function show(members) {
    const entries = members.map((each) => new Entry(each, 'emergency'));
    seen = emergencyMembers(members);
    seenComments = setCommentIds(entries);
    fill(list, ...inListOrder(entries).map((entry) => entry.element));
    const drawNotes = () => {
      drawSharedNotes(entries, shared);
      setText(attention, attentionText(entries));
    };
    drawNotes();
    // A warning from a later report doesn't count as seen, so the server asks for another confirmation.
    followReports(entries, drawNotes);
  }

  /** @param {string} text */
  async function send(text) {
    if (seen.length === 0) throw new Error('You can no longer give emergency approval for this set.');
    if (isChange(first)) {
      const members = seen.map((each) => ({id: each.id, ...seenMembers(each)}));
      follow(await post(`requests/${seen[0].id}/emergency`, {reason: text, seen_comments: seenComments, set_members: members}));
      return;
    }
    for (; seen.length > 0; seen.shift()) await post(`requests/${seen[0].id}/emergency`, {reason: text, ...seenMembers(seen[0])});
  }

  /**
   * If the approval was refused because the set changed, shows its current state. Rethrows other errors.
   * @param {unknown} error
   */
  async function explain(error) {
    if (!isProblem(error, 'precondition_failed', 'not_pending', 'signed_in_again')) throw error;
    const [before, commentsBefore] = [seen, seenComments];
    show(await loadMembersToDecide(first[0].set.id));
    const hasNewConcern = seenComments.some((id) => !commentsBefore.includes(id)) ||
      seen.some((now) => before.some((each) => each.id === now.id && newConcernText(each, now)));
    throw new NeedsReview(error.code === 'signed_in_again' ? error.message
      : `This set has ${hasNewConcern ? 'a new warning or comment' : 'changed'}. Review it, then approve again.`);
  }

  show(first);
  const effect = h('p', {class: 'note bad'}, emergencyEffect, isChange(first) && ' The secrets will be written one by one.');
  // The reason field doesn't get the focus, because the dialog would then scroll past the requests.
  const fields = [submitterLine(first[0], place), effect, attention, shared, list, pinnedField('Reason', reason, noValue)];
  return ask({...emergencyWords, fields, action() {
    if (!reason.value.trim()) throw new Slip(reason, 'Explain why this cannot wait.');
    return send(reason.value.trim()).catch(explain);
  }});
}

/**
 * Closes every emergency review in the set that the user may close, with one call each.
 * @param {SetMember[]} members
 */
export async function reviewSet(members) {
  const hasComment = (/** @type {SetMember} */ each) => Number(Boolean(each.colleague_comments?.length));
  const left = members.filter((each) => each.may_review).sort((one, other) => hasComment(other) - hasComment(one));
  if (left.length === 0) return false;
  const post = poster();
  const comment = h('textarea', {name: 'comment', rows: 2, maxlength: 4000});
  const notes = left.map((each) => /** @type {HTMLElement[]} */ ([emergencyRemark(each), reasonBlock(each), ...warningsToDecide(each)].filter(Boolean)));
  const isShared = (/** @type {HTMLElement} */ note) => notes.every((some) => some.some((each) => each.isEqualNode(note)));
  const items = left.map((each, at) => h('li', {}, h('p', {class: 'choice'}, h('span', {}, h('strong', {}, secretText(each)), ...shortKeys(each))),
    h('div', {}, ...notes[at].filter((note) => !isShared(note)))));
  const fields = [h('p', {}, setSentence(left[0], await sharedPlace(left[0]))),
    h('p', {}, `This closes ${counted(left.length, 'review')} for all approvers. Nothing will be undone.`),
    h('div', {class: 'alike remarks'}, ...notes[0].filter(isShared)), h('ul', {class: 'alike'}, ...items), pinnedField('Comment', comment, noValue)];
  return ask({title: 'Review this set\'s emergency approval', submit: `Close ${counted(left.length, 'review')}`, fields, async action() {
    if (!comment.value.trim()) throw new Slip(comment, 'Describe what you found.');
    /** @type {string[]} */
    const alreadyClosed = [];
    for (; left.length > 0; left.shift()) {
      const [member] = left;
      try {
        await post(`requests/${member.id}/review`, {comment: comment.value.trim()});
      } catch (error) {
        const isClosed = await get(`requests/${member.id}`).then(({emergency}) => emergency.reviewed_at, () => false);
        if (!isClosed) throw new Error(`Could not close the review of ${secretText(member)}. ${messageOf(error)}`, {cause: error});
        alreadyClosed.push(secretText(member));
      }
    }
    if (alreadyClosed.length === 0) return;
    await ask({title: 'Already reviewed', submit: 'OK', cancel: '',
      fields: [h('p', {}, `Your comment may not have been saved for ${alreadyClosed.join(', ')}, because the review was already closed.`)]});
  }});
}
