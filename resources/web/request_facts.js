// The parts of a request's page that only show something.
import {accessText} from './access.js';
import {undoEffect} from './change_text.js';
import {h} from './dom.js';
import {keyState, keySummary} from './key_changes.js';
import {prose} from './links.js';
import {actionText, missedTimeText, supplierText, warningText} from './request_text.js';
import {ago, exact, planned, timeLeft} from './time.js';
import {alphabetText, nameText, personText, storeText, visible} from './words.js';

/**
 * @param {string} name
 * @param {...Child} content Without any, there is no fact.
 */
export function fact(name, ...content) {
  return content.some(Boolean) && h('div', {}, h('dt', {}, name), h('dd', {}, ...content));
}

/**
 * @param {AccessRequest} request
 * @param {string} key
 */
function askedHint(request, key) {
  const asked = request.asked_values?.find((each) => each.key_name === key);
  const missing = request.status === 'pending' ? 'waits for' : 'not entered by';
  return asked && h('span', {class: 'hint'}, ` ${asked.entered_at ? 'entered by' : missing} ${supplierText(asked)}`);
}

/** @param {AccessRequest} request Suspicious keys come first, because many keys scroll. */
function keyList(request) {
  const generated = new Map(Object.entries(request.generated_values ?? {}));
  const changes = new Map(request.key_changes?.keys.map((each) => [each.key_name, each]));
  const isSuspicious = (/** @type {string} */ key) => Boolean(changes.get(key)?.is_suspicious);
  const keys = [...request.target_keys].sort((one, other) => Number(isSuspicious(other)) - Number(isSuspicious(one)));
  const item = (/** @type {string} */ key) => h('li', {class: isSuspicious(key) && 'suspicious'}, h('code', {}, visible(key)),
    request.removed_keys?.includes(key) && changes.get(key)?.state !== 'removed' && h('strong', {class: 'fault'}, ' remove'),
    ...keyState(changes.get(key)), askedHint(request, key),
    generated.has(key) && h('span', {class: 'hint'}, ` random, ${generated.get(key)?.length} characters of ${alphabetText(generated.get(key)?.alphabet)}`));
  return [keys.length > 0 && h('ul', {class: changes.size > 0 ? 'key-list changes' : 'key-list'}, ...keys.map(item)),
    request.key_changes && h('p', {class: 'hint'}, keySummary(request.key_changes))];
}

/**
 * What every dialog shows that approves a request, with a vote or without. Warnings come first, because many keys scroll.
 * @param {AccessRequest} request
 * @param {string} [aboveKeys]
 */
export function factsToDecide(request, aboveKeys = request.target_keys.length > 0 ? 'Keys' : '') {
  const warnings = [missedTimeText(request), ...request.warnings.map((code) => warningText(request, code))];
  return [...warnings.map((text) => Boolean(text) && h('p', {class: 'remark bad'}, text)),
    Boolean(aboveKeys || request.key_changes) && h('div', {}, aboveKeys && h('p', {}, aboveKeys), ...keyList(request)),
    request.due_at && h('p', {}, `With this change, the secret is due on ${exact(request.due_at)}.`),
    request.undone && h('p', {}, undoEffect(request.undone.version_before))];
}

/**
 * @param {AccessRequest} request
 * @param {string} project Its name.
 */
export function facts(request, project) {
  return [
    fact('Action', actionText(request), ...keyList(request)),
    fact('Requester', personText(request.requester_name, request.requester_email)),
    fact('Justification', request.justification ? prose(request.justification) : 'None'),
    fact('Project', project),
    fact('Environment', request.target_scope.environment),
    fact('Store', storeText(request.location)),
    fact('Requested', exact(request.created_at)),
    fact('Access', accessText(request)),
    fact('Undo', request.undone && undoEffect(request.undone.version_before)),
    fact('Not before', request.not_before && planned(request.not_before)),
    fact('Due date of the secret', request.due_at && exact(request.due_at)),
    fact('Expires', ['pending', 'approved'].includes(request.status) && `In ${timeLeft(request.expires_at)}`),
  ];
}

/** @param {Approval} vote */
function voteItem(vote) {
  const isApproval = vote.decision === 'approve';
  return h('li', {class: isApproval ? 'good' : 'bad'},
    h('span', {}, personText(vote.approver_name, vote.approver_email)),
    h('span', {class: 'hint'}, `${isApproval ? 'Approved' : 'Rejected'} ${ago(vote.created_at)}`, vote.counts === false && '. This no longer counts.'),
    vote.comment && prose(vote.comment));
}

/**
 * @param {GroupVotes} group
 * @param {boolean} isPending
 */
function groupItem(group, isPending) {
  const people = group.approvers.map(nameText).join(', ') + (group.has_more_approvers ? ' and others' : '');
  const open = people ? `Open. Can approve: ${people}` : 'Open. Nobody can approve.';
  return h('li', {class: group.is_open ? 'muted' : 'good'},
    h('span', {}, `${group.min_approvers} from ${group.role_name ? `“${nameText(group.role_name)}”` : 'any approver'}`),
    h('span', {class: 'hint'}, !group.is_open ? 'Complete' : isPending ? open : 'Not complete'));
}

/** @param {Emergency} emergency */
function emergencyItems(emergency) {
  const reviewers = (emergency.reviewers ?? []).map(nameText).join(', ');
  return h('ul', {'class': 'votes', 'aria-label': 'Emergency'},
    h('li', {class: 'bad'}, h('span', {}, personText(emergency.user_name, emergency.user_email)),
      h('span', {class: 'hint'}, `Approved in an emergency ${ago(emergency.created_at)}`), prose(emergency.reason)),
    emergency.reviewed_at
      ? h('li', {class: 'good'}, h('span', {}, personText(emergency.reviewer_name, emergency.reviewer_email)),
        h('span', {class: 'hint'}, `Closed the review ${ago(emergency.reviewed_at)}`), prose(emergency.review_comment))
      : h('li', {class: 'muted'}, h('span', {}, 'The review is open'), h('span', {class: 'hint'},
        reviewers ? `Can close it: ${reviewers}` : 'Nobody can close it. Ask an administrator to make another person an approver of this request.')));
}

/**
 * @param {AccessRequest} request
 * @param {string[]} approvers The names of those who can still approve.
 */
export function votes(request, approvers) {
  const given = request.approvals ?? [];
  const more = approvers.length > 8 ? ' and others' : '';
  return [
    h('h2', {}, request.required_approvals > 0 ? `Approvals: ${request.approve_count} of ${request.required_approvals}` : 'No approval needed'),
    request.emergency && emergencyItems(request.emergency),
    request.quorum && h('ul', {'class': 'votes', 'aria-label': 'Groups'},
      ...request.quorum.groups.map((group) => groupItem(group, request.status === 'pending'))),
    given.length > 0 && h('ul', {class: 'votes'}, ...given.map(voteItem)),
    approvers.length > 0 && h('p', {class: 'hint'}, `Can approve: ${approvers.slice(0, 8).join(', ')}${more}`),
  ];
}

/** @param {RequestComment[]} all */
export function comments(all) {
  return all.length > 0 && h('ul', {class: 'votes'}, ...all.map((each) => h('li', {class: 'accent'},
    h('span', {}, personText(each.author_name, each.author_email)),
    h('span', {class: 'hint'}, ago(each.created_at)),
    prose(each.text))));
}
