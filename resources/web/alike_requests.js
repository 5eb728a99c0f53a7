// Decides several requests with one confirmation. Each gets a vote of its own.
import {accessTag} from './access.js';
import {get, isProblem, poster} from './api.js';
import {h, say, update} from './dom.js';
import {Cancelled, Slip, ask, field, messageOf} from './forms.js';
import {prose} from './links.js';
import {follow} from './notices.js';
import {projectName} from './project_names.js';
import {factsToDecide} from './request_facts.js';
import {actionText, approvalEffect, historyText, isProduction, laterTag, progressText, secretText} from './request_text.js';
import {me} from './session.js';
import {counted, personText, storeText, visible} from './words.js';

/** From shared/api/alike_requests.h, like the rule below. */
const maxAtOnce = 50;

/**
 * Returns a text that is the same for requests that may be decided together. Empty if it must be decided alone.
 * @param {AccessRequest} request
 */
export function likeness(request) {
  const {project_id: project, environment, environment_type: type} = request.target_scope;
  const isPossible = request.status === 'pending' && request.may_decide && project && environment && type && !isProduction(request);
  return isPossible ? `${request.requester_id} ${project} ${environment}` : '';
}

/**
 * @param {AccessRequest[]} waiting The oldest first, so that a newer value is written last.
 * @returns {Map<string, AccessRequest[]>} By their likeness.
 */
export function alikeSets(waiting) {
  /** @type {Map<string, AccessRequest[]>} */
  const sets = new Map();
  for (const request of waiting.filter(likeness)) {
    const alike = sets.get(likeness(request)) ?? [];
    if (alike.length < maxAtOnce) sets.set(likeness(request), [...alike, request]);
  }
  return new Map([...sets].filter(([, alike]) => alike.length > 1));
}

/**
 * From shared/api/alike_requests.cpp.
 * @param {AccessRequest} request
 * @returns {[string, string]} A noun, and what follows it.
 */
function kindOf(request) {
  if (request.undoes_id) return ['undo', ''];
  if (request.target_provider_config?.wholeValue) return ['replacement', ' of a whole secret'];
  if (request.type === 'patch') return [request.removed_keys?.length ? 'removal' : 'write', ''];
  return ['read', (request.target_keys.length === 0 ? ' of all keys' : '') + (request.access_seconds ? ' with access for some time' : '')];
}

/** @param {AccessRequest[]} requests Counts each kind, because the list is longer than the screen. */
function totalText(requests) {
  const kinds = requests.map(kindOf);
  const sums = kinds.map((kind) => counted(kinds.filter((each) => String(each) === String(kind)).length, kind[0]) + kind[1]);
  return requests.length > 0 ? `In total: ${[...new Set(sums)].join(', ')}.` : '';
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
    this.post = poster();
    this.hasVote = false;
    this.tick = h('input', {type: 'checkbox', checked: true});
    this.facts = h('div');
    this.result = h('p');
    this.element = h('li', {}, h('label', {class: 'choice'}, this.tick, h('strong', {}, secretText(request))), this.facts, this.result);
    this.show(request);
  }

  get isTicked() {
    return this.tick.checked && !this.tick.disabled;
  }

  /** @param {AccessRequest} request With its warnings, which lists do not have. */
  show(request) {
    this.request = request;
    const history = historyText(request);
    update(this.facts, ...factsToDecide(request, `${actionText(request)} (${storeText(request.location)})`),
      Boolean(request.access_seconds) && h('p', {}, accessTag(request)),
      laterTag(request) && h('p', {}, laterTag(request)),
      Boolean(request.comment_count) && h('p', {class: 'hint'}, `Its page has ${counted(request.comment_count ?? 0, 'comment')}.`),
      request.justification && prose(request.justification),
      history && h('p', {class: 'hint'}, history),
      this.verb === 'approve' && h('p', {class: 'hint'}, approvalEffect(request)));
    if (!likeness(request)) this.end(false, `Left out. ${request.status === 'pending' ? 'It does not wait for your vote.' : progressText(request)}`);
  }

  /**
   * @param {string} text
   * @param {Tone} tone
   */
  tell(text, tone) {
    this.result.className = `note ${tone}`;
    say(this.result, text);
  }

  /**
   * @param {boolean} hasVote
   * @param {string} text
   */
  end(hasVote, text) {
    this.hasVote = this.tick.checked = hasVote;
    this.tick.disabled = this.facts.hidden = true;
    this.tell(text, hasVote ? 'good' : 'bad');
  }

  /**
   * @param {string} text The comment or the reason.
   * @returns {Promise<boolean>} False if each further vote would wait for the same server or login.
   */
  async vote(text) {
    const {id, approve_count: count} = this.request;
    // With the count, nobody gives the last approval without knowing it.
    const body = this.verb === 'approve' ? {comment: text, approve_count: count} : {reason: text};
    try {
      /** @type {AccessRequest} */
      const decided = await this.post(`requests/${id}/${this.verb}`, {approver_id: me().id, ...body});
      follow(decided);
      this.end(true, (decided.status === 'pending' ? 'Approved. ' : '') + progressText(decided));
      return true;
    } catch (error) {
      return this.explain(error);
    }
  }

  /** @param {unknown} error */
  async explain(error) {
    if (error instanceof Cancelled) {
      this.tell('Your vote was not sent, because it needs a recent sign-in.', 'bad');
      return false;
    }
    if (isProblem(error, 'offline', 'in_progress', 'unavailable', 'internal_error')) {
      this.tell(`It is unclear whether your vote counts. You can send it again. ${messageOf(error)}`, 'bad');
      return false;
    }
    const hasChanged = isProblem(error, 'precondition_failed');
    this.tell(hasChanged ? 'The approvals have changed meanwhile. Read the effect above, then approve again.' : messageOf(error), 'bad');
    try {
      this.show(await get(`requests/${this.request.id}`));
    } catch (other) {
      this.end(false, `Left out, because it was not loaded. ${messageOf(other)}`);
    }
    return true;
  }
}

/**
 * @param {Entry[]} confirmed
 * @param {string} text
 */
async function voteOnEach(confirmed, text) {
  for (const entry of confirmed) entry.tell('Not sent yet.', 'plain');
  for (const entry of confirmed) {
    if (!await entry.vote(text)) return;
  }
}

/**
 * @param {AccessRequest[]} alike No other request gets a vote.
 * @param {'approve' | 'reject'} verb
 * @returns {Promise<number>} The number of votes.
 */
export async function decideAlike(alike, verb) {
  const [first] = alike;
  const isApproval = verb === 'approve';
  const project = await projectName(first.target_scope.project_id);
  const entries = await Promise.all(alike.map(async ({id}) => new Entry(await get(`requests/${id}`), verb)));
  const ticked = () => entries.filter((entry) => entry.isTicked);
  const label = () => `${isApproval ? 'Approve' : 'Reject'} ${counted(ticked().length, 'request')}`;
  const list = h('ul', {class: 'alike'}, ...entries.map((entry) => entry.element));
  const buttons = () => [...list.closest('form')?.querySelectorAll('.buttons button') ?? []];
  const sum = () => totalText(ticked().map((entry) => entry.request));
  const total = h('p', {class: 'note plain total', role: 'status'}, sum());
  const recount = () => {
    say(total, sum());
    say(buttons()[1], label());
    buttons()[1].toggleAttribute('hidden', ticked().length === 0);
  };
  list.addEventListener('change', recount);
  const warned = ticked().filter((entry) => entry.request.warnings.length > 0).length;
  const text = h('textarea', {name: isApproval ? 'comment' : 'reason', rows: 2, maxlength: 4000, required: !isApproval});
  const fields = [
    h('p', {}, `${personText(first.requester_name, first.requester_email)} asks for these in `,
      h('strong', {}, visible(`${project}/${first.target_scope.environment}`)), '.'),
    total,
    warned > 0 && h('p', {class: 'remark bad'}, `${counted(warned, 'request')} below ${warned === 1 ? 'has' : 'have'} a warning.`),
    // Above the list, so that its focus does not scroll past the requests.
    isApproval ? field('Comment', text, 'Optional. It is kept with each vote.')
      : field('Reason', text, 'One rejection ends a request. The requester sees your reason.'),
    list];
  await ask({title: `${isApproval ? 'Approve' : 'Reject'} these requests?`, submit: label(), isDangerous: !isApproval, fields, action: async () => {
    const confirmed = ticked();
    if (confirmed.length === 0) throw new Error('No request is ticked.');
    if (!isApproval && !text.value.trim()) throw new Slip(text, 'Enter a reason.');
    list.setAttribute('inert', '');
    await voteOnEach(confirmed, text.value.trim());
    list.removeAttribute('inert');
    const missed = confirmed.filter((entry) => !entry.hasVote).map((entry) => secretText(entry.request));
    if (missed.length === 0) return;
    say(buttons()[0], 'Close');
    recount();
    const named = missed.slice(0, 3).join(', ') + (missed.length > 3 ? ` and ${missed.length - 3} more` : '');
    throw new Error(`You have ${isApproval ? 'approved' : 'rejected'} ${counted(entries.filter((entry) => entry.hasVote).length, 'request')}. ` +
      `The list says what has happened to ${named}.`);
  }});
  return entries.filter((entry) => entry.hasVote).length;
}
