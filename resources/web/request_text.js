// What the pages say about a request. Its progress, warnings and the effect of an approval come from the server.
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
/** @param {AccessRequest} request Something is still to happen. */
export const isOpen = (request) => ['pending', 'approved'].includes(request.status) || isReadyToReveal(request);
/** @param {AccessRequest} request True for a change whose set hasn't been written completely. It must not look like a success. */
export const isSetUnfinished = ({type, set}) => type === 'patch' && set !== undefined && set.counts.executed < set.size;
/** @param {AccessRequest} request */
export const secretText = (request) => visible(request.secret_name);
/** @param {AccessRequest} request */
export const requesterName = (request) => nameText(request.requester_name ?? 'the requester');

/** @param {AccessRequest} request */
export function actionText(request) {
  return request.summary.action.replace(/^./, (letter) => letter.toUpperCase());
}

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
const tones = {pending: 'plain', approved: 'accent', executed: 'good', failed: 'bad', rejected: 'bad'};

/**
 * @param {AccessRequest} request
 * @returns {Tone}
 */
function toneOf(request) {
  if (request.outcome === 'unknown' || request.rollout_failure) return 'bad';
  if (request.undo) return 'muted';
  if (isUnchecked(request) || request.status === 'executed' && isSetUnfinished(request)) return 'plain';
  return isReadyToReveal(request) ? 'accent' : tones[request.status] ?? 'muted';
}

/** @param {AccessRequest} request */
export const reviewText = ({emergency}) => emergency && !emergency.reviewed_at ? ' This emergency approval has not been reviewed yet.' : '';
/** @param {AccessRequest} request An emergency is no success until somebody has reviewed it. */
export const resultTone = (request) => reviewText(request) ? 'bad' : toneOf(request);

/** @param {AccessRequest} request Unless its votes, its access or another tag say the same. */
export function statusTag(request) {
  if (request.status === 'pending' || request.undo) return false;
  if (accessLeft(request)) return accessTag(request);
  const label = request.status === 'cancelled' ? 'withdrawn' : request.status;
  // In a set, red must single out the members that failed. An unreviewed emergency has its own tag.
  const isPlain = hasFailedRollout(request) || request.set && request.status === 'executed' && reviewText(request);
  return tag(isReadyToReveal(request) ? 'ready to reveal' : label, isPlain ? 'plain' : resultTone(request));
}

/** @param {AccessRequest} request */
export function productionTag(request) {
  return isProduction(request) && tag('Production', 'production');
}

/** @type {Record<string, Tone | undefined>} */
const levels = {warning: 'warning', danger: 'bad'};

/** @param {Tag} apiTag */
const rankOf = ({level}) => ['warning', 'danger'].indexOf(level);

/** @param {Tag[]} tags Returns each text once, the most serious first. */
export function levelTags(tags) {
  return [...new Map(tags.map((each) => [each.text, each])).values()].sort((one, other) => rankOf(other) - rankOf(one))
    .map(({text, level, code}) => tag(text, code === 'production' ? 'production' : levels[level] ?? 'plain'));
}

/** @param {AccessRequest} request What is unusual about it. */
export function summaryTags({summary, order, deletes_secret: deletes}) {
  return [...levelTags(summary.tags.map((each) => deletes && each.text === 'delete' ? {...each, level: 'danger'} : each)), lockedTag(order)];
}

/** @param {AccessRequest} request Returns its time if that still lies ahead. */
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

/** @param {string} text From the server. `{time:…}` stands for a time, and `{{` for `{`. */
export function withLocalTimes(text) {
  return withoutDirections(text.replace(/\{\{|\{time:([^{}]+)\}/g, (_, time) => time ? planned(time) : '{'));
}

/** @param {AccessRequest} request What has happened, and what is next. */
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
export const warningLevel = (request, code) => request.warning_levels?.[request.warnings.indexOf(code)] ?? 'danger';

/**
 * @param {Warned} request
 * @param {string[]} [codes] Some of its warnings.
 */
export function warningRemarks(request, codes = request.warnings) {
  const toneOfCode = (/** @type {string} */ code) => code === 'deletes_secret' ? 'bad' : levels[warningLevel(request, code)] ?? 'plain';
  // The title and the keys of an undo already say that it is one.
  return codes.filter((code) => code !== 'undoes_a_change').map((code) => h('p', {class: `remark ${toneOfCode(code)}`}, warningText(request, code)));
}

/** @param {AskedValue} value */
export const supplierText = (value) => value.email ? personText(value.name, value.email) : 'someone with a link';

/** @param {AccessRequest} request */
export const firstRequestText = (request) => request.history?.is_first_for_project
  ? `This is ${requesterName(request)}'s first request in this project.` : '';
