// The top of a set member's page: the state of the whole set, each secret in it, and the buttons that decide it.
import {concernRemark} from './decision_view.js';
import {button, h, setText, tag, update} from './dom.js';
import {memberLine, reasonBlock} from './request_facts.js';
import {isOwn, progressText, secretText, statusTag} from './request_text.js';
import {addressOf} from './router.js';
import {me} from './session.js';
import {setProgressText, setTone} from './sets.js';
import {counted} from './words.js';

/**
 * Returns what went wrong with a member, or an empty string.
 * @param {AccessRequest} member
 */
const failureText = (member) => member.status === 'failed' || member.outcome === 'unknown' || member.rollout_failure
  ? [progressText(member), member.what_to_check].filter(Boolean).join(' ') : '';

/** @param {AccessRequest} member */
const hasOwnApproval = ({status, approvals}) => status === 'pending' && Boolean(approvals?.some((vote) => vote.approver_id === me().id));

/**
 * Returns the warnings that several members have. The panel shows them once, so a member's own remarks leave them out.
 * @param {WholeSet} whole
 */
export const sharedWarnings = ({concerns}) => concerns.filter((each) => each.kind === 'warning' && each.request_ids.length > 1);

/**
 * Returns the set's comments and earlier rejections, except for the comments that the member's own remarks show.
 * @param {WholeSet} whole
 * @param {SetMember} member
 */
function setComments({concerns}, {id, correction, colleague_comments: latest = []}) {
  const own = [...latest, ...correction?.comments ?? []];
  const isShownBelow = (/** @type {DecisionConcern} */ {level, quote, request_ids: ids}) =>
    level === 'warning' && ids.includes(id) && own.some(({text}) => text === quote);
  return concerns.filter((each) => each.kind === 'comment' && each.level !== 'info' && !isShownBelow(each));
}

/**
 * @param {SetMember} member
 * @param {SetMember[]} members
 * @param {boolean} isCurrent
 * @param {string} failure
 */
function memberItem(member, members, isCurrent, failure) {
  const state = member.status !== 'pending' ? statusTag(member)
    : member.set.needs_approval < member.set.size && h('span', {class: 'hint'}, member.waits_for_set ? 'waiting for the rest' : 'needs approval');
  return h('li', {'aria-current': isCurrent && 'true'},
    h('span', {}, h('a', {'href': addressOf(`requests/${member.id}`), 'data-key': member.id}, secretText(member)), ...memberLine(member, members)),
    h('span', {class: 'tags'}, hasOwnApproval(member) && tag('you approved', 'accent'), state), failure && h('p', {class: 'fault'}, failure));
}

/**
 * @param {SetMember[]} members
 * @param {(action: DecisionAction) => unknown} decide
 */
export function setButtons(members, decide) {
  const any = (/** @type {(member: SetMember) => unknown} */ test) => members.some(test);
  return [any((each) => each.may_cancel) && button('Withdraw set…', () => decide('withdraw')),
    any((each) => each.may_reject && !isOwn(each)) && button('Reject set…', () => decide('reject'), {'aria-keyshortcuts': 'R Shift+R'}),
    any((each) => each.may_use_emergency && !each.waits_for_set) && button('Emergency…', () => decide('emergency'), {'aria-keyshortcuts': 'E'}),
    any((each) => each.may_review) && button('Review set…', () => decide('review'), {'class': 'primary', 'aria-keyshortcuts': 'E'}),
    any((each) => each.may_decide) && button('Approve set…', () => decide('approve'), {'class': 'primary', 'aria-keyshortcuts': 'A Shift+A'})];
}

export function setPanel() {
  const progress = h('p', {class: 'note', role: 'status'});
  const above = h('div', {class: 'remarks'});
  const list = h('ul', {'class': 'members', 'aria-label': 'Secrets in this set'});
  // The shared notes follow the list, so that they can't push its worst member off a phone's screen.
  const below = h('div', {class: 'remarks'});
  const element = h('div', {class: 'remarks whole-set'}, progress, above, list, below);

  return {
    element,
    /**
     * @param {SetMember} request The member in the page's URL. If it has been corrected, it is not among the set's members.
     * @param {WholeSet} whole
     */
    draw(request, whole) {
      const {set} = request;
      const {members} = whole;
      const isFirstDraw = !progress.textContent;
      const hidden = Object.values(set.counts).reduce((sum, count) => sum + count) - members.length;
      progress.className = `note ${setTone(set, members)}`;
      // Reads aren't counted, because those that the user approved may no longer be pending.
      const approved = members.filter((each) => hasOwnApproval(each) && each.type === 'patch').length;
      setText(progress, setProgressText(set, members) + (approved > 0 ? ` You approved ${approved} of the ${set.size} requests.` : ''));
      update(above, set.open_undo_id && h('p', {class: 'remark accent'}, 'An undo has been requested. ',
        h('a', {href: addressOf(`requests/${set.open_undo_id}`)}, 'Show undo request')), reasonBlock(request));

      const failures = members.map(failureText).filter(Boolean);
      const countOf = (/** @type {string} */ text) => failures.filter((each) => each === text).length;
      update(list, ...members
        .map((each) => memberItem(each, members, each.id === request.id, countOf(failureText(each)) === 1 ? failureText(each) : '')));
      update(below, hidden > 0 && h('p', {class: 'hint'}, `This set has ${counted(hidden, 'more secret')} that you don't have permission to view.`),
        ...[...new Set(failures)].filter((text) => countOf(text) > 1)
          .map((text) => h('div', {class: 'remark bad'}, h('strong', {}, `For ${countOf(text)} secrets`), h('p', {}, text))),
        ...[...setComments(whole, request), ...sharedWarnings(whole)].map(concernRemark));
      // Scroll to the current member, unless that could hide a failure or a concern at the top.
      const current = /** @type {HTMLElement | null} */ (list.querySelector('[aria-current]'));
      const isRoutine = failures.length === 0 && whole.concerns.every((each) => each.level === 'info');
      if (isFirstDraw && current && isRoutine) list.scrollTop = current.offsetTop + current.offsetHeight - list.clientHeight;
    },
  };
}
