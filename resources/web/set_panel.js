// The top of a set member's page: the state of the whole set, each secret in it, and the buttons that decide it.
import {hasCommentOrProblem, needsAttention, otherApproversText} from './alike_requests.js';
import {button, h, setText, tag, update} from './dom.js';
import {reasonBlock, shortKeys} from './request_facts.js';
import {isOwn, levelTags, progressText, secretText, statusTag} from './request_text.js';
import {addressOf} from './router.js';
import {approveSet, approveSetInEmergency, emergencyMembers, rejectSet, reviewSet, withdrawSet} from './set_decisions.js';
import {isSetOpen, setProgressText, setTone} from './sets.js';
import {canUndoSet, undoSet} from './undo.js';
import {counted} from './words.js';

/** @typedef {(members: SetMember[]) => Promise<boolean>} SetDecision */

/** @param {AccessRequest} member */
const hasFailed = (member) => member.status === 'failed' || member.outcome === 'unknown' || Boolean(member.rollout_failure);

/**
 * Sorts failures first, then the members that need attention, then the open reviews, because a long list scrolls.
 * @template {AccessRequest} Member
 * @param {Member[]} members
 */
export function inPageOrder(members) {
  const rank = (/** @type {Member} */ each) =>
    [hasFailed(each), each.status === 'pending' ? needsAttention(each) : hasCommentOrProblem(each), each.may_review, true].findIndex(Boolean);
  return [...members].sort((one, other) => rank(one) - rank(other));
}

/**
 * @param {SetMember} member
 * @param {boolean} isCurrent
 */
function memberItem(member, isCurrent) {
  // Omit redundant tags. The title already says that the set is for production, and the keys show what is new or wrong with them.
  const tags = member.summary.tags.filter(({code, level}) => level !== 'info' && code !== 'production' && code !== 'value_problem');
  const state = member.status !== 'pending' ? statusTag(member)
    : member.set.needs_approval < member.set.size && h('span', {class: 'hint'}, member.waits_for_set ? 'waiting for the rest' : 'needs approval');
  return h('li', {'aria-current': isCurrent && 'true'},
    h('span', {}, h('a', {'href': addressOf(`requests/${member.id}`), 'data-key': member.id}, secretText(member)), ...shortKeys(member)),
    h('span', {class: 'tags'}, ...levelTags(tags), member.hasOwnApproval && tag('you approved', 'accent'), state),
    hasFailed(member) && h('p', {class: 'fault'}, [progressText(member), member.what_to_check].filter(Boolean).join(' ')));
}

/**
 * @param {SetMember[]} members
 * @param {(decision: SetDecision) => unknown} decide
 */
export function setButtons(members, decide) {
  const any = (/** @type {(member: SetMember) => unknown} */ test) => members.some(test);
  return [any((each) => each.may_cancel) && button('Withdraw set…', () => decide(withdrawSet)),
    any((each) => each.may_reject && !isOwn(each)) && button('Reject set…', () => decide(rejectSet), {'aria-keyshortcuts': 'R Shift+R'}),
    emergencyMembers(members).length > 0 && button('Emergency…', () => decide(approveSetInEmergency), {'aria-keyshortcuts': 'E'}),
    canUndoSet(members) && button('Undo set…', () => decide(undoSet)),
    any((each) => each.may_review) && button('Review set…', () => decide(reviewSet), {'class': 'primary', 'aria-keyshortcuts': 'E'}),
    any((each) => each.may_decide) && button('Approve set…', () => decide(approveSet), {'class': 'primary', 'aria-keyshortcuts': 'A Shift+A'})];
}

export function setPanel() {
  const progress = h('p', {class: 'note', role: 'status'});
  const reason = h('div');
  const list = h('ul', {'class': 'members', 'aria-label': 'Secrets in this set'});
  const others = h('p', {class: 'hint'});
  const element = h('div', {class: 'remarks whole-set'}, progress, reason, list, others);

  return {
    element,
    /**
     * @param {SetMember} request The member in the page's URL. If it has been corrected, it is not among `members`.
     * @param {SetMember[]} members
     */
    draw(request, members) {
      const {set} = request;
      const isFirstDraw = !progress.textContent;
      const hidden = Object.values(set.counts).reduce((sum, count) => sum + count) - members.length;
      const decidable = members.filter((each) => each.may_decide).length;
      progress.className = `note ${setTone(set, members)}`;
      // Reads aren't counted, because those that the user approved may no longer be pending.
      const approved = members.filter((each) => each.hasOwnApproval && each.type === 'patch').length;
      setText(progress, setProgressText(set, members) + (approved > 0 ? ` You approved ${approved} of the ${set.size} requests.` : ''));
      update(reason, reasonBlock(request));
      update(list, ...inPageOrder(members).map((each) => memberItem(each, each.id === request.id)));
      setText(others, [hidden > 0 && `This set has ${counted(hidden, 'more secret')} that you don't have permission to view.`,
        isSetOpen(set) && decidable > 0 && otherApproversText(set, decidable),
        emergencyMembers(members).length === 0 && members.some((each) => each.may_use_emergency && !each.waits_for_set) &&
          'Emergency approval must cover the whole set, and you can only give it for some of its secrets.'].filter(Boolean).join(' '));
      others.hidden = !others.textContent;
      // Scroll to the current member, unless it is the set's first member. Emails always link to the first member, and their readers should see the
      // failures and concerns at the top.
      const current = /** @type {HTMLElement | null} */ (list.querySelector('[aria-current]'));
      if (isFirstDraw && current && request.id !== set.id) list.scrollTop = current.offsetTop + current.offsetHeight - list.clientHeight;
    },
  };
}
