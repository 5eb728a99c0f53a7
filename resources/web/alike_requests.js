// Decides several requests with one confirmation. Each gets a vote of its own.
import {get, getOnce, isProblem, poster} from './api.js';
import {changeText, newConcernText, reviewAgainText, withSeenEffect} from './confirmation.js';
import {h, setText, update} from './dom.js';
import {Cancelled, Slip, ask, field, messageOf} from './forms.js';
import {follow} from './notices.js';
import {projectName} from './project_names.js';
import {keysToDecide, reasonBlock, shortFacts, shortKeys, warningsToDecide} from './request_facts.js';
import {actionText, approvalEffect, firstRequestText, isProduction, laterTag, progressText, secretText} from './request_text.js';
import {me} from './session.js';
import {counted, personText, visible} from './words.js';

/** From shared/api/alike_requests.h, like the rule below. */
const maxAtOnce = 50;

/**
 * Returns the page of the request's set. It is the same for requests that may be decided together, and empty if it must be decided alone.
 * @param {AccessRequest} request
 */
export function alikePath(request) {
  const {project_id: project, environment, environment_type: type} = request.target_scope;
  const isPossible = request.status === 'pending' && request.may_decide && !request.order && !request.deletes_secret &&
    project && environment && type && !isProduction(request);
  return isPossible ? `?${new URLSearchParams({alike: request.requester_id, project, environment})}` : '';
}

/**
 * @param {AccessRequest[]} waiting
 * @returns {Map<string, AccessRequest[]>} By their pages. Only routine requests are in a set.
 */
export function setsOf(waiting) {
  /** @type {Map<string, AccessRequest[]>} */
  const sets = new Map();
  for (const request of waiting.filter((each) => alikePath(each) && each.summary.is_routine)) {
    sets.set(alikePath(request), [...sets.get(alikePath(request)) ?? [], request]);
  }
  return new Map([...sets].filter(([, alike]) => alike.length > 1));
}

/** @param {AccessRequest[]} waiting Returns the requests of each row. A set stands where its first request does. */
export function withSets(waiting) {
  const sets = setsOf(waiting);
  return waiting.flatMap((request) => {
    const members = request.summary.is_routine && sets.get(alikePath(request)) || [request];
    return members[0] === request ? [members] : [];
  });
}

/** @param {AccessRequest[]} members Returns words such as “change 10 secrets”. */
export function actionOfSet(members) {
  return `change ${counted(new Set(members.map(({summary}) => summary.place)).size, 'secret')}`;
}

/** One request of the confirmation. */
class Entry {
  /**
   * @param {AccessRequest} request
   * @param {'approve' | 'reject'} verb
   */
  constructor(request, verb) {
    this.request = request;
    this.verb = verb;
    this.post = poster({isDecision: true});
    this.hasVote = false;
    this.isDifferent = false;
    this.tick = h('input', {type: 'checkbox', checked: true});
    this.keys = h('span');
    this.facts = h('div');
    this.result = h('p');
    this.element = h('li', {}, h('label', {class: 'choice'}, this.tick, h('span', {}, h('strong', {}, secretText(request)), this.keys)),
      this.facts, this.result);
    this.show(request);
  }

  get isRefreshing() {
    return Boolean(this.request.key_changes?.is_refreshing) && !this.tick.disabled;
  }

  get isTicked() {
    return this.tick.checked && !this.tick.disabled;
  }

  /** What the line of the request does not say. */
  notes() {
    const {request} = this;
    return /** @type {HTMLElement[]} */ ([reasonBlock(request), ...warningsToDecide(request),
      ...request.summary.is_routine ? shortFacts(request) : [h('p', {}, actionText(request)), ...keysToDecide(request)],
      laterTag(request) && h('p', {}, laterTag(request)),
      firstRequestText(request) && h('p', {class: 'hint'}, firstRequestText(request)),
      this.verb === 'approve' && h('p', {class: 'hint'}, approvalEffect(request))].filter(Boolean));
  }

  /** @param {HTMLElement[]} common The notes that stand once above all requests. */
  drawNotes(common) {
    update(this.facts, ...this.notes().filter((note) => !common.some((each) => each.isEqualNode(note))));
  }

  /** @param {AccessRequest} request With its warnings, which lists do not have. */
  show(request) {
    const hasNewConcern = Boolean(newConcernText(this.request, request));
    this.request = request;
    update(this.keys, ...request.summary.is_routine ? shortKeys(request) : []);
    this.drawNotes([]);
    if (!alikePath(request)) {
      this.end(false, `Skipped. ${request.status === 'pending' ? 'It is not waiting for your vote.' : progressText(request)}`);
    } else if (this.verb === 'approve' && (hasNewConcern || !request.summary.is_routine && !this.isDifferent)) {
      // Only once for each concern, because the person may tick it again.
      this.isDifferent = true;
      this.tick.checked = false;
      this.element.parentElement?.prepend(this.element);
    }
    this.facts.setAttribute('aria-busy', String(this.isRefreshing));
  }

  /** If loading fails, the entry keeps showing what it already has. */
  async reload() {
    const before = this.request;
    /** @type {AccessRequest} */
    const found = await get(`requests/${before.id}`).catch(() => before);
    if (this.request === before && !this.tick.disabled) this.show(withSeenEffect(before, found));
  }

  /**
   * @param {string} text
   * @param {Tone} tone
   */
  showResult(text, tone) {
    this.result.className = `note ${tone}`;
    setText(this.result, text);
  }

  /**
   * @param {boolean} hasVote
   * @param {string} text
   */
  end(hasVote, text) {
    this.hasVote = this.tick.checked = hasVote;
    this.tick.disabled = this.facts.hidden = true;
    this.facts.removeAttribute('aria-busy');
    this.showResult(text, hasVote ? 'good' : 'bad');
  }

  /**
   * @param {string} text The comment or the reason.
   * @param {AccessRequest} seen As it was shown when the user confirmed.
   * @returns {Promise<boolean>} False if each further vote would wait for the same server or login.
   */
  async vote(text, seen) {
    const {id, approve_count: count, warnings} = seen;
    // With the count, nobody gives the last approval without knowing it.
    const body = this.verb === 'approve' ? {comment: text, approve_count: count, seen_warnings: warnings} : {reason: text};
    try {
      const current = this.verb === 'approve' && await getOnce(`requests/${id}`);
      if (current?.may_decide && changeText(seen, current)) {
        this.showResult(reviewAgainText(changeText(seen, current)), 'bad');
        this.show(current);
        return true;
      }
      /** @type {AccessRequest} */
      const decided = await this.post(`requests/${id}/${this.verb}`, {approver_id: me().id, ...body});
      follow(decided, true);
      this.end(true, (decided.status === 'pending' ? 'Approved. ' : '') + progressText(decided));
      return true;
    } catch (error) {
      return this.explain(error);
    }
  }

  /** @param {unknown} error */
  async explain(error) {
    if (isProblem(error, 'signed_in_again')) throw error;
    if (error instanceof Cancelled) {
      this.showResult('Your vote was not submitted because it requires a recent sign-in.', 'bad');
      return false;
    }
    if (isProblem(error, 'offline', 'in_progress', 'unavailable', 'internal_error')) {
      this.showResult(`Your vote may not have been recorded. You can submit it again. ${messageOf(error)}`, 'bad');
      return false;
    }
    try {
      const current = await get(`requests/${this.request.id}`);
      this.showResult(isProblem(error, 'precondition_failed') ? reviewAgainText(changeText(this.request, current)) : messageOf(error), 'bad');
      this.show(current);
    } catch (other) {
      this.end(false, `Skipped because it could not be loaded. ${messageOf(other)}`);
    }
    return true;
  }
}

/**
 * @param {Entry[]} confirmed
 * @param {string} text
 */
async function voteOnEach(confirmed, text) {
  for (const entry of confirmed) entry.showResult('Not submitted yet.', 'plain');
  for (const [entry, seen] of new Map(confirmed.map((each) => [each, each.request]))) {
    if (entry.tick.disabled) continue;
    if (!entry.isTicked) entry.showResult('Not submitted: this request has a new warning or comment.', 'bad');
    else if (!await entry.vote(text, seen)) return;
  }
}

/**
 * @param {Entry[]} entries
 * @param {HTMLElement} place Gets the notes that all open entries share.
 */
function drawCommonNotes(entries, place) {
  const all = entries.filter((entry) => !entry.tick.disabled).map((entry) => entry.notes());
  const common = all.length < 2 ? [] : all[0].filter((note) => all.every((notes) => notes.some((each) => each.isEqualNode(note))));
  for (const entry of entries) entry.drawNotes(common);
  update(place, common.length > 0 && h('strong', {}, 'Applies to each request'), ...common);
}

/**
 * An agent may report the keys, and so cause a warning, while the dialog is open. One call at a time, because there may be 50.
 * @param {Entry[]} entries
 * @param {() => void} changed
 */
async function followReports(entries, changed) {
  while (entries.some((entry) => entry.isRefreshing)) {
    const waiting = entries.filter((entry) => entry.isRefreshing);
    for (const entry of waiting) {
      await new Promise((resolve) => setTimeout(resolve, Math.max(1000 / waiting.length, 100)));
      if (!entry.element.isConnected) return;
      await entry.reload();
      changed();
    }
  }
}

/**
 * @param {AccessRequest[]} alike The oldest first, so that a newer value is written last. No other request gets a vote.
 * @param {'approve' | 'reject'} verb
 * @returns {Promise<AccessRequest[]>} Those that have got a vote.
 */
export async function decideAlike(alike, verb) {
  const [first] = alike;
  const isApproval = verb === 'approve';
  const project = await projectName(first.target_scope.project_id);
  const entries = await Promise.all(alike.slice(0, maxAtOnce).map(async ({id}) => new Entry(await get(`requests/${id}`), verb)));
  const ticked = () => entries.filter((entry) => entry.isTicked);
  const different = () => entries.filter((entry) => entry.isDifferent && !entry.tick.disabled);
  const label = () => `${isApproval ? 'Approve' : 'Reject'} ${counted(ticked().length, 'request')}`;
  const list = h('ul', {class: 'alike'}, ...[...new Set([...different(), ...entries])].map((entry) => entry.element));
  const buttons = () => [...list.closest('form')?.querySelectorAll('.buttons button') ?? []];
  const oddText = () => different().length === 0 ? ''
    : `${counted(different().length, 'request')} at the top ${different().length === 1 ? 'has' : 'have'} a warning or comment. ` +
      'Select only what you have reviewed.';
  const odd = h('p', {class: 'note bad total', role: 'status'}, oddText());
  const common = h('div', {class: 'alike remarks'});
  drawCommonNotes(entries, common);
  const recount = () => {
    if (!list.isConnected) return;
    drawCommonNotes(entries, common);
    setText(odd, oddText());
    setText(buttons()[1], label());
    buttons()[1].toggleAttribute('hidden', ticked().length === 0);
  };
  list.addEventListener('change', recount);
  const text = h('textarea', {name: isApproval ? 'comment' : 'reason', rows: 2, maxlength: 4000, required: !isApproval});
  const fields = [
    h('p', {}, `${personText(first.requester_name, first.requester_email)} submitted these requests in `,
      h('strong', {}, visible(`${project}/${first.target_scope.environment}`)), '.'),
    alike.length > maxAtOnce && h('p', {}, `Showing the oldest ${maxAtOnce} of ${alike.length}.`),
    odd,
    common,
    // Above the list, so that its focus does not scroll past the requests.
    isApproval ? field('Comment', text, 'Optional. Saved with each vote.')
      : field('Reason', text, 'A single rejection closes a request. The requester will see your reason.'),
    list];
  followReports(entries, recount);
  await ask({title: `${isApproval ? 'Approve' : 'Reject'} these requests?`, submit: label(), isDangerous: !isApproval, fields, action: async () => {
    const confirmed = ticked();
    if (confirmed.length === 0) throw new Error('Select at least one request.');
    if (!isApproval && !text.value.trim()) throw new Slip(text, 'Enter a reason.');
    list.setAttribute('inert', '');
    await voteOnEach(confirmed, text.value.trim()).finally(() => {
      list.removeAttribute('inert');
      recount();
    });
    const missed = confirmed.filter((entry) => !entry.hasVote).map((entry) => secretText(entry.request));
    if (missed.length === 0) return;
    setText(buttons()[0], 'Close');
    const named = missed.slice(0, 3).join(', ') + (missed.length > 3 ? ` and ${missed.length - 3} more` : '');
    throw new Error(`You ${isApproval ? 'approved' : 'rejected'} ${counted(entries.filter((entry) => entry.hasVote).length, 'request')}. ` +
      `See the list for what happened to ${named}.`);
  }});
  return entries.filter((entry) => entry.hasVote).map((entry) => entry.request);
}
