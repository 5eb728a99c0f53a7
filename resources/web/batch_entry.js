// One entry in the dialog that confirms several requests: what it shows, and how it casts its vote.
import {alikePath, needsAttention, startsUnselected} from './alike_requests.js';
import {get, getOnce, isProblem, isUnclear, poster} from './api.js';
import {changeText, commentIds, newConcernText, reviewAgainText, seenMembers, withSeenEffect} from './confirmation.js';
import {h, setText, update} from './dom.js';
import {Cancelled, messageOf} from './forms.js';
import {follow} from './notices.js';
import {colleagueComments, keysToDecide, reasonBlock, shortFacts, shortKeys, warningsToDecide} from './request_facts.js';
import {actionText, approvalEffect, firstRequestText, laterTag, levelTags, progressText, secretText, warningLevel, warningRemarks,
  whyNoVote} from './request_text.js';
import {me} from './session.js';
import {holdsBackSet} from './sets.js';

/** @typedef {'approve' | 'reject' | 'emergency'} Verb */

/**
 * @param {AccessRequest} request
 * @param {Verb} verb
 */
export function canDecide(request, verb) {
  if (!request.set) return Boolean(alikePath(request));
  return Boolean({approve: request.may_decide, reject: request.may_reject, emergency: request.may_use_emergency && !request.waits_for_set}[verb]);
}

/** @param {unknown} error */
export const isUnseenComment = (error) => isProblem(error, 'precondition_failed') && error.names('/seen_comments');

/**
 * Returns the IDs of the comments that the entries show for a set of changes.
 * @param {Entry[]} entries
 */
export const setCommentIds = (entries) => entries.map(({request}) => request).filter(holdsBackSet).flatMap(commentIds);

/**
 * Removes the server's reminder that a member waits for its set, because the dialog says that once for all members.
 * @param {string} text
 */
const withoutSetReminder = (text) => text.replace(/ (It's|This request is) part of a set\. Nothing is written[^.]*\./, '');

export class Entry {
  /**
   * @param {AccessRequest} request
   * @param {Verb} verb
   */
  constructor(request, verb) {
    this.request = request;
    this.verb = verb;
    this.post = poster({isDecision: true});
    this.hasVote = false;
    /** A vote was sent, but its response was lost. */
    this.mayHaveVote = false;
    /** The vote was recorded, but the request then failed. */
    this.hasFailed = false;
    this.needsAttention = false;
    this.tick = h('input', {type: 'checkbox', checked: true});
    this.keys = h('span');
    this.facts = h('div');
    this.result = h('p');
    const line = h('span', {}, h('strong', {}, secretText(request)), this.keys);
    // An emergency approval covers all members or none, so it has no checkboxes.
    const choice = verb === 'emergency' ? h('p', {class: 'choice'}, line) : h('label', {class: 'choice'}, this.tick, line);
    this.element = h('li', {}, choice, this.facts, this.result);
    this.show(request);
    // A member that the user can't decide is still listed, so that they see the whole set.
    if (request.set && !canDecide(request, verb)) {
      this.element.classList.add('listed');
      this.showResult((request.hasOwnApproval ? 'You approved. ' : '') + withoutSetReminder(progressText(request)), 'listed');
    }
  }

  get isOpen() {
    return !this.tick.disabled;
  }

  get isRefreshing() {
    return Boolean(this.request.key_changes?.is_refreshing) && this.isOpen;
  }

  get isTicked() {
    return this.tick.checked && this.isOpen;
  }

  /** True if the user's approval is the only one that the request still needs. */
  get needsOnlyThisVote() {
    const {approve_count: given, required_approvals: needed, quorum} = this.request;
    return given + 1 === needed && (!quorum || quorum.groups.some((group) => group.is_open && group.includes_caller));
  }

  /** If the user can't vote on this entry, returns its warnings and comments, because a vote on another member can get it written too. */
  notesForSet() {
    const {request} = this;
    if (this.isOpen || this.verb === 'reject' || !holdsBackSet(request)) return [];
    return [...warningRemarks(request, request.warnings.filter((code) => warningLevel(request, code) !== 'info')), ...colleagueComments(request)];
  }

  get affectsOtherVotes() {
    return this.notesForSet().length > 0;
  }

  /** True if the request's keys are shown inline, next to its name. */
  get isShort() {
    return Boolean(this.request.set) || this.request.summary.is_routine;
  }

  /** Returns the details to show below the request's first line. */
  notes() {
    const {request} = this;
    const saysAction = !this.isShort || request.target_keys.length === 0 || request.undoes_id;
    // Omit the effect of a member's last approval. Its text assumes that this is the only vote, and the dialog already states the effect for the
    // whole set.
    const saysEffect = this.verb === 'approve' && (!request.set || request.approve_count + 1 < request.required_approvals);
    return /** @type {HTMLElement[]} */ ([reasonBlock(request), ...warningsToDecide(request), saysAction && h('p', {}, actionText(request)),
      ...this.isShort ? shortFacts(request) : keysToDecide(request),
      laterTag(request) && h('p', {}, laterTag(request)),
      firstRequestText(request) && h('p', {class: 'hint'}, firstRequestText(request)),
      saysEffect && h('p', {class: 'hint'}, withoutSetReminder(approvalEffect(request)))].filter(Boolean));
  }

  /** @param {Set<string>} shared The HTML of the notes that are shown once, above all requests. */
  drawNotes(shared) {
    if (this.isOpen) update(this.facts, ...this.notes().filter((note) => !shared.has(note.outerHTML)));
    else update(this.facts, ...this.notesForSet());
  }

  /** @param {AccessRequest} request Must include its warnings. */
  show(request) {
    const hasNewConcern = Boolean(newConcernText(this.request, request));
    this.request = request;
    // Tag dangerous warnings here too, even if their text is only shown once above all requests.
    const dangers = request.set ? levelTags(request.summary.tags.filter(({level}) => level === 'danger')) : [];
    update(this.keys, ...this.isShort ? shortKeys(request) : [], ...dangers.map((each) => h('span', {}, ' ', each)));
    this.drawNotes(new Set());
    if (!canDecide(request, this.verb)) {
      this.end(false, `Skipped. ${whyNoVote(request)}`);
    } else if (this.verb !== 'reject' && (hasNewConcern || needsAttention(request) && !this.needsAttention)) {
      // Do this only once per concern, because the user may select the request again.
      this.needsAttention = true;
      if (hasNewConcern || startsUnselected(request)) this.tick.checked = false;
      this.element.parentElement?.prepend(this.element);
    }
    this.facts.setAttribute('aria-busy', String(this.isRefreshing));
  }

  /** @param {AccessRequest | undefined} request The member's current state, or undefined if a correction has replaced it. */
  showInSet(request) {
    if (!request) {
      this.request = {...this.request, colleague_comments: [], warnings: []};
      this.end(false, 'Skipped. It is no longer part of the set.');
    } else if (this.isOpen) {
      this.show(request);
    } else {
      this.request = request;
      this.drawNotes(new Set());
      if (this.affectsOtherVotes) this.element.parentElement?.prepend(this.element);
    }
  }

  /**
   * Reloads the request. If loading fails, the entry keeps showing what it already has.
   * @param {() => Promise<AccessRequest | undefined>} load
   */
  async reload(load) {
    const before = this.request;
    const found = await load().catch(() => before);
    if (this.request !== before || !this.isOpen) return;
    // A member that has just closed stays where it is in the list, so a new comment on it doesn't count as seen.
    if (found?.set && !canDecide(found, this.verb)) found.colleague_comments = before.colleague_comments;
    // Keep the `correction` and `approvals` that we already have, because lists omit them.
    if (found) this.show(withSeenEffect(before, {correction: before.correction, approvals: before.approvals, ...found}));
    else this.end(false, 'Skipped. It is not waiting for your vote.');
  }

  /**
   * @param {string} text
   * @param {Tone | 'listed'} tone
   */
  showResult(text, tone) {
    this.result.className = tone === 'listed' ? 'hint' : `note ${tone}`;
    setText(this.result, text);
  }

  /**
   * @param {boolean} hasVote
   * @param {string} text
   */
  end(hasVote, text) {
    this.hasVote = this.tick.checked = hasVote;
    this.tick.disabled = true;
    this.drawNotes(new Set());
    this.facts.removeAttribute('aria-busy');
    // Don't show a set member as a success, because one vote doesn't complete the set.
    this.showResult(text, !hasVote || this.hasFailed ? 'bad' : this.request.set ? 'plain' : 'good');
  }

  /**
   * Casts the vote.
   * @param {string} text The comment or the reason.
   * @param {AccessRequest} seen The request as it was shown when the user confirmed.
   * @param {string[]} setComments The IDs of the comments that were shown for its set.
   * @returns {Promise<boolean>} False if voting should stop, because the remaining votes would run into the same server or sign-in problem.
   */
  async vote(text, seen, setComments) {
    // Send the approval count that the user saw, so that nobody gives the last approval without knowing it.
    const body = this.verb === 'approve' ? {comment: text, approve_count: seen.approve_count, ...seenMembers(seen, setComments)} : {reason: text};
    let isSent = false;
    try {
      // Check for changes before approving, except in a set. There, each vote changes the effect of the next, so we rely on the server's checks.
      const current = this.verb === 'approve' && !seen.set && await getOnce(`requests/${seen.id}`);
      if (current?.may_decide && changeText(seen, current)) {
        this.showResult(reviewAgainText(changeText(seen, current)), 'warning');
        this.show(current);
        return true;
      }
      isSent = true;
      /** @type {AccessRequest} */
      const decided = await this.post(`requests/${seen.id}/${this.verb}`, {approver_id: me().id, ...body});
      follow(decided, true);
      this.hasFailed = decided.status === 'failed';
      const isApprovedMember = decided.set && this.verb === 'approve' && !this.hasFailed;
      this.end(true, isApprovedMember ? 'Approved.' : (decided.status === 'pending' ? 'Approved. ' : '') + progressText(decided));
      return true;
    } catch (error) {
      this.mayHaveVote = this.mayHaveVote || isSent && isUnclear(error);
      return this.explain(error);
    }
  }

  /** @param {unknown} error */
  async explain(error) {
    if (isProblem(error, 'signed_in_again') || holdsBackSet(this.request) && isUnseenComment(error)) throw error;
    if (error instanceof Cancelled) {
      this.showResult('Your vote was not submitted because it requires a recent sign-in.', 'bad');
      return false;
    }
    if (isUnclear(error)) {
      const outcome = this.mayHaveVote ? 'Your vote may not have been recorded.' : 'Your vote was not submitted.';
      this.showResult(`${outcome} You can submit it again. ${messageOf(error)}`, 'bad');
      return false;
    }
    try {
      const current = await get(`requests/${this.request.id}`);
      if (isProblem(error, 'precondition_failed')) this.showResult(reviewAgainText(changeText(this.request, current)), 'warning');
      else this.showResult(messageOf(error), 'bad');
      this.show(current);
    } catch (other) {
      this.end(false, `Skipped because it could not be loaded. ${messageOf(other)}`);
    }
    return true;
  }
}

/**
 * Returns the entries in the order that the dialog lists them.
 * @param {Entry[]} entries
 */
export function inListOrder(entries) {
  const rank = (/** @type {Entry} */ entry) =>
    [entry.affectsOtherVotes || entry.isOpen && entry.needsAttention, entry.isOpen && entry.request.set && entry.request.corrects_id, entry.isOpen, true]
      .findIndex(Boolean);
  return [...entries].sort((one, other) => rank(one) - rank(other));
}

/**
 * @param {Entry[]} some
 * @param {Entry[]} all
 */
function appliesText(some, all) {
  const names = (/** @type {Entry[]} */ entries) => entries.map((entry) => secretText(entry.request)).join(', ');
  const others = all.filter((entry) => !some.includes(entry));
  if (others.length === 0) return 'Applies to each request';
  return others.length < some.length - 1 ? `Applies to each request except ${names(others)}` : `Applies to ${names(some)}`;
}

/**
 * If all open entries have the same note, shows it only once, above the list. In a set, this also applies to notes that only some of them share.
 * @param {Entry[]} entries
 * @param {HTMLElement} place The container for the shared notes.
 */
export function drawSharedNotes(entries, place) {
  const open = entries.filter((entry) => entry.isOpen);
  /** @type {Map<string, {note: HTMLElement, owners: Entry[]}>} */
  const notes = new Map();
  for (const entry of open) {
    for (const [html, note] of new Map(entry.notes().map((each) => [each.outerHTML, each]))) {
      notes.set(html, {note, owners: [...notes.get(html)?.owners ?? [], entry]});
    }
  }
  const shared = [...notes.values()].filter(({owners}) => owners.length > 1 && (owners.length === open.length || owners[0].request.set))
    .sort((one, other) => other.owners.length - one.owners.length);
  const sharedHtml = new Set(shared.map(({note}) => note.outerHTML));
  for (const entry of entries) entry.drawNotes(sharedHtml);
  const titles = shared.map(({owners}) => appliesText(owners, open));
  update(place, ...[...new Set(titles)].flatMap((title) =>
    [h('strong', {}, title), ...shared.filter((_, at) => titles[at] === title).map(({note}) => note)]));
}
