// Texts that describe a request. Its progress, warnings and the effect of an approval come from the server.
import {accessLeft, accessTag} from './access.js';
import {h, tag} from './dom.js';
import {isUnchecked, lockedTag, uncheckedText} from './locked.js';
import {me} from './session.js';
import {planned, secondsUntil} from './time.js';
import {databaseUserType, nameText, personText, visible, withoutDirections} from './words.js';

/** @param {AccessRequest} request */
export const isOwn = (request) => request.requester_id === me().id;
/** @param {AccessRequest} request */
export const isProduction = (request) => request.target_scope.environment_type === 'prod';
/** @param {AccessRequest} request */
export const deletesOrRestores = (request) => Boolean(request.deletes_secret || request.restores_secret);
/** @param {AccessRequest} request */
export const createsDatabaseUser = (request) => request.location.provider_type === databaseUserType;
/** @param {AccessRequest} request */
export const isReadyToReveal = (request) => request.status === 'executed' && Boolean(request.values_expire_at);
/**
 * True if the request is still waiting for a decision, an agent or a reveal.
 * @param {AccessRequest} request
 */
export const isOpen = (request) => ['pending', 'approved'].includes(request.status) || isReadyToReveal(request);
/**
 * True for a change whose set hasn't been completely written, and which therefore must not look like a success.
 * @param {AccessRequest} request
 */
export const isSetUnfinished = ({type, set}) => type === 'patch' && set !== undefined && set.counts.executed < set.size;
/** @param {AccessRequest} request */
export const secretText = (request) => visible(request.secret_name);
/** @param {AccessRequest} request */
export const requesterName = (request) => nameText(request.requester_name ?? 'the requester');

/**
 * Returns the server's sentence about who asks for what.
 * @param {AccessRequest} request
 * @param {(name: string) => Child} markSecret
 */
export function sentenceParts(request, markSecret) {
  const text = visible(request.summary.sentence);
  const name = secretText(request);
  const at = text.lastIndexOf(name);
  return at < 0 ? [text] : [text.slice(0, at), markSecret(name), text.slice(at + name.length)];
}

/** @param {AccessRequest} request */
export const hasFailedRollout = (request) => request.summary.tags.some(({code}) => code === 'rollout_failed');

/** @type {Record<string, Tone | undefined>} */
const tones = {pending: 'neutral', approved: 'accent', executed: 'good', failed: 'bad', rejected: 'bad'};

/**
 * @param {AccessRequest} request
 * @returns {Tone}
 */
function toneOf(request) {
  if (request.outcome === 'unknown' || request.rollout_failure) return 'bad';
  if (request.undo) return 'muted';
  if (isUnchecked(request) || request.status === 'executed' && isSetUnfinished(request)) return 'neutral';
  return isReadyToReveal(request) ? 'accent' : tones[request.status] ?? 'muted';
}

/** @param {AccessRequest} request */
export const reviewText = ({emergency}) => emergency && !emergency.reviewed_at ? ' This emergency approval has not been reviewed yet.' : '';
/**
 * Returns the color of the request's result. An emergency approval doesn't look like a success until someone has reviewed it.
 * @param {AccessRequest} request
 */
export const resultTone = (request) => reviewText(request) ? 'bad' : toneOf(request);

export const statusName = (/** @type {string} */ status) => status === 'cancelled' ? 'withdrawn' : status;

/**
 * Returns a tag for the request's status, unless its vote count, its access or another tag already shows that.
 * @param {AccessRequest} request
 */
export function statusTag(request) {
  if (request.status === 'pending' || request.undo) return false;
  if (accessLeft(request)) return accessTag(request);
  // In a set, reserve red for the members that failed. An unreviewed emergency has its own tag.
  const isNeutral = hasFailedRollout(request) || request.set && request.status === 'executed' && reviewText(request);
  return tag(isReadyToReveal(request) ? 'ready to reveal' : statusName(request.status), isNeutral ? 'neutral' : resultTone(request));
}

/** @param {AccessRequest} request */
export function productionTag(request) {
  return isProduction(request) && tag('Production', 'production');
}

/** @type {Record<string, Tone | undefined>} */
const levels = {warning: 'warning', danger: 'bad'};

/** @param {string} level The level of a tag, warning or concern. */
export const levelTone = (level) => levels[level] ?? 'neutral';

/** @param {Tag} apiTag */
const rankOf = ({level}) => ['warning', 'danger'].indexOf(level);

/**
 * Renders the tags without duplicates, most serious first.
 * @param {Tag[]} tags
 */
export function levelTags(tags) {
  return [...new Map(tags.map((each) => [each.text, each])).values()].sort((one, other) => rankOf(other) - rankOf(one))
    .map(({text, level, code}) => tag(text, code === 'production' ? 'production' : levelTone(level)));
}

/**
 * Returns tags for whatever is unusual about the request.
 * @param {AccessRequest} request
 */
export function summaryTags({summary, order, deletes_secret: deletes}) {
  return [...levelTags(summary.tags.map((each) => deletes && each.text === 'delete' ? {...each, level: 'danger'} : each)), lockedTag(order)];
}

/**
 * Returns the request's “not before” time if it is still in the future.
 * @param {AccessRequest} request
 */
export function waitsUntil({not_before: time}) {
  return time && secondsUntil(time) > 0 ? time : undefined;
}

/** @param {AccessRequest} request */
export function laterTag(request) {
  const time = isOpen(request) && waitsUntil(request);
  return time && tag(`Not before ${planned(time)}`, 'accent');
}

/** @param {AccessRequest} request */
export function missedTimeText(request) {
  const isLate = request.status === 'pending' && request.not_before && !waitsUntil(request);
  return isLate ? 'The scheduled time has passed, so the change will be written immediately after the last approval.' : '';
}

/**
 * Replaces time placeholders with local times.
 * @param {string} text From the server. `{time:…}` stands for a time, and `{{` for `{`.
 */
export function withLocalTimes(text) {
  return withoutDirections(text.replace(/\{\{|\{time:([^{}]+)\}/g, (_, time) => time ? planned(time) : '{'));
}

/**
 * Describes what has happened to the request, and what comes next.
 * @param {AccessRequest} request
 */
export function progressText(request) {
  const {status, progress_text: text} = request;
  if (isUnchecked(request)) return uncheckedText;
  if (!text) return `Status: ${status}.`;
  return (status === 'approved' ? 'Approved. ' : '') + withLocalTimes([text, request.rollout_failure].filter(Boolean).join(' '));
}

/** @param {AccessRequest} request */
export const approvalEffect = (request) => request.approval_effect ? withLocalTimes(request.approval_effect) : progressText(request);

/**
 * @param {Warned} request
 * @param {string} code One of its warnings.
 */
export function warningText(request, code) {
  return withLocalTimes(request.warning_texts?.[request.warnings.indexOf(code)] ?? `Warning: ${code}`);
}

/**
 * @param {Warned} request
 * @param {string} code One of its warnings.
 */
const warningLevel = (request, code) => request.warning_levels?.[request.warnings.indexOf(code)] ?? 'danger';

/**
 * @param {Warned} request
 * @param {string[]} [codes] Some of its warnings.
 */
export function warningRemarks(request, codes = request.warnings) {
  const toneOfCode = (/** @type {string} */ code) => code === 'deletes_secret' ? 'bad' : levelTone(warningLevel(request, code));
  // Skip the undo warning, because the title and the keys already show that the request is an undo.
  return codes.filter((code) => code !== 'undoes_a_change').map((code) => h('p', {class: `remark ${toneOfCode(code)}`}, warningText(request, code)));
}

/**
 * Returns a set member's warnings about outdated values. Any others are left over from when it was pending.
 * @param {AccessRequest} member
 */
export const valueWarnings = (member) => member.warnings.filter((code) => code === 'read_before_change' || code === 'changed_after_read')
  .map((code) => `${secretText(member)}: ${warningText(member, code)}`);

/** @param {AskedValue} value */
export const supplierText = (value) => value.email ? personText(value.name, value.email) : 'someone with a link';

/** @param {AccessRequest} request */
export const firstRequestText = (request) => request.history?.is_first_for_project
  ? `This is ${requesterName(request)}'s first request in this project.` : '';
