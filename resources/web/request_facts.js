// The read-only parts of a request's page.
import {accessTag, accessText} from './access.js';
import {undoText} from './change_text.js';
import {h, tag} from './dom.js';
import {keyState, keySummary} from './key_changes.js';
import {askedHint} from './key_table.js';
import {prose} from './links.js';
import {laterTag, levelTags, productionTag, sentenceParts, withLocalTimes} from './request_text.js';
import {ago, exact, planned, timeLeft} from './time.js';
import {findingMarks, problemsOf} from './value_checks.js';
import {nameText, personText, storeText, typesWithValueKey, valueKey, visible} from './words.js';

/**
 * Returns a labeled item for a definition list, or false if there is no content.
 * @param {string} name
 * @param {...Child} content
 */
export function fact(name, ...content) {
  return content.some(Boolean) && h('div', {}, h('dt', {}, name), h('dd', {}, ...content));
}

/** @param {string} time */
export const timeAgo = (time) => h('time', {class: 'hint', datetime: time, title: exact(time)}, ago(time));

/**
 * Wraps user-written content in a scrolling box, so that a long text can't push the warnings out of view.
 * @param {...Child} content
 */
export const userText = (...content) => h('div', {class: 'user-text', tabindex: 0}, ...content);

/**
 * Returns the first line of a dialog about one request.
 * @param {AccessRequest} request
 */
export const subjectLine = (request) =>
  h('p', {}, ...sentenceParts(request, (name) => h('strong', {}, name)), ' ', productionTag(request), ' ', laterTag(request), accessTag(request));

/**
 * Shows the requester's reason. Their email address is always included, because users can take a colleague's name.
 * @param {AccessRequest} request
 */
export function reasonBlock({requester_name: name = '', requester_email: email = '', justification}) {
  const hasName = Boolean(name && email) && !name.includes('@');
  return h('div', {class: 'reason'},
    h('p', {class: 'hint'}, `${hasName ? nameText(name) : personText(name, email)}'s reason`, hasName && ` · ${email}`),
    justification ? userText(prose(justification)) : h('p', {class: 'hint'}, 'No reason given'));
}

/** @param {RequestComment} comment */
const commentHeader = (comment, verb = 'commented') => h('p', {class: 'hint'},
  h('strong', {}, personText(comment.author_name, comment.author_email)), ` ${verb} `, timeAgo(comment.created_at));

/**
 * True if the comment's author approved the request after writing it.
 * @param {AccessRequest} request
 * @param {RequestComment} comment
 */
const hasSinceApproved = ({approvals = []}, comment) => approvals.some((vote) =>
  vote.approver_id === comment.author_id && vote.decision === 'approve' && Date.parse(vote.created_at) > Date.parse(comment.created_at));

/**
 * Shows the latest comment from each colleague.
 * @param {AccessRequest} request
 */
export const colleagueComments = (request) => (request.colleague_comments ?? []).map((comment) => h('div', {class: 'remark warning comment'},
  commentHeader(comment, comment.request_id === request.id ? 'commented' : 'commented on the previous request'), userText(prose(comment.text)),
  hasSinceApproved(request, comment) && h('p', {}, h('strong', {}, `${nameText(comment.author_name)} has since approved this request.`))));

/** @param {AccessRequest} request */
export const correctionBlock = ({correction}) => Boolean(correction?.changes.length) &&
  h('div', {class: 'remark accent correction'}, h('p', {class: 'hint'}, 'Changes since the previous request'),
    h('ul', {}, ...(correction?.changes ?? []).map((text) => h('li', {}, withLocalTimes(text)))));

/**
 * Shows the comments on the request that this one corrects. The newest comes first, because the others may scroll out of view.
 * @param {AccessRequest} request
 */
export function earlierComments({correction, colleague_comments: shownAbove = []}) {
  const comments = (correction?.comments ?? []).filter(({id}) => !shownAbove.some((each) => each.id === id));
  return comments.length > 0 && h('div', {class: 'remark warning earlier-comments'}, h('p', {class: 'hint'}, 'Comments on the previous request'),
    userText(...comments.reverse().flatMap((comment) => [commentHeader(comment), prose(comment.text)])));
}

/**
 * Shows the request's keys on one line, or each on its own if there are plain values. Similar requests mostly replace keys, so they only get the
 * “replaced” tag next to plain values.
 * @param {AccessRequest} request
 * @param {boolean} withValues
 */
function shortKeys(request, withValues) {
  const generated = Object.keys(request.generated_values ?? {});
  const isSingle = typesWithValueKey.includes(request.location.provider_type) && request.target_keys.join() === valueKey;
  const changes = new Map(request.key_changes?.keys.map((each) => [each.key_name, each]));
  const valuesOf = (/** @type {string} */ key) => withValues ? changes.get(key)?.value_text : undefined;
  const hasValues = request.target_keys.some(valuesOf);
  const shown = request.target_keys.filter((key) => !changes.get(key)?.is_unchanged || problemsOf(request, key).length > 0);

  /** @param {string} key */
  function item(key) {
    const change = changes.get(key);
    const showsState = change && (request.set || change.state !== 'replaced' || hasValues);
    return h('span', {class: hasValues ? 'key own-line' : 'key'}, ' ', !isSingle && h('code', {}, visible(key)),
      request.removed_keys?.includes(key) && change?.state !== 'removed' && !valuesOf(key) && h('strong', {}, ' remove'),
      ...showsState ? keyState({...change, value_text: valuesOf(key), note: change.is_suspicious ? change.note : undefined}) : [],
      ...findingMarks(request, key), h('span', {class: 'hint'}, generated.includes(key) ? ' random' : ` ${askedHint(request, key) ?? ''}`));
  }

  const summary = shown.length < request.target_keys.length && h('span', {class: 'hint own-line'}, keySummary(request.key_changes));
  return hasValues ? {inline: [], below: [...shown.map(item), summary]} : {inline: shown.map(item), below: []};
}

/**
 * Returns the tags that need a closer look, and that all the requests have.
 * @param {AccessRequest[]} all
 */
export const sharedTags = (all) => all[0].summary.tags.filter(({text, level}) => level !== 'info' &&
  all.every(({summary}) => summary.tags.some((each) => each.text === text)));

/**
 * Returns what follows a secret's name in a list of requests that are decided together: its keys, and tags for whatever needs a closer look.
 * @param {AccessRequest} request
 * @param {AccessRequest[]} all The requests in that list.
 * @param {{withValues?: boolean}} how Only leave plain values out if the list itself shows them.
 */
export function memberLine(request, all, {withValues = true} = {}) {
  // Omit redundant tags. Those that all requests have are shown above the list, and the keys show what is wrong with their values.
  const shared = sharedTags(all).map(({text}) => text);
  const tags = request.summary.tags.filter(({text, code, level}) => level !== 'info' && code !== 'value_problem' && !shared.includes(text));
  const {inline, below} = shortKeys(request, withValues);
  return [...inline, ...levelTags(tags).map((each) => h('span', {}, ' ', each)), ...below];
}

/** @param {AccessRequest} request */
function databaseUsers({database_users: users = [], folded_users_text: folded}) {
  const lines = (/** @type {boolean} */ isFolded) => users.filter((user) => Boolean(user.is_folded) === isFolded).map((user) => h('p', {},
    user.state === 'not_removed' && (user.is_expired_unconfirmed ? tag('Not confirmed', 'neutral') : tag('Not removed', 'bad')), ' ',
    withLocalTimes(user.text)));
  return [...lines(false), Boolean(folded) && h('details', {}, h('summary', {}, folded), ...lines(true))];
}

/**
 * Returns the details that only some requests have.
 * @param {AccessRequest} request
 */
export function optionalFacts(request) {
  return [
    fact('Undo', undoText(request)),
    fact('Access', withLocalTimes(accessText(request))),
    fact('Database users', ...databaseUsers(request)),
    fact('Not before', request.not_before && planned(request.not_before)),
    fact('Secret due date', request.due_at && exact(request.due_at)),
    fact('Ticket', visible(request.ticket ?? '')),
    fact('Pipeline', visible(request.pipeline_text ?? '')),
  ];
}

/**
 * @param {AccessRequest} request
 * @param {string} project The project's name.
 * @param {TimelineEvent[]} events
 */
export function details(request, project, events) {
  const steps = events.filter((event) => !event.text).map(({type, status, at}) => h('li', {}, `${exact(at)} `, h('code', {}, type), ` ${status}`));
  return [
    fact('Store', storeText(request.location)),
    fact('Environment', [project, request.target_scope.environment].filter(Boolean).join('/')),
    fact('Requested', exact(request.created_at)),
    fact('Expires', ['pending', 'approved'].includes(request.status) && `In ${timeLeft(request.expires_at)}`),
    fact('ID', h('code', {}, request.id)),
    fact('Technical steps', steps.length > 0 && h('ul', {}, ...steps)),
  ];
}
