// Timed access: its texts, which match shared/api/access_text.h, and its form field.
import {h, setText, tag, update} from './dom.js';
import {field} from './forms.js';
import {secondsUntil} from './time.js';
import {counted} from './words.js';

/**
 * Formats a duration. Nothing is rounded, because people approve this exact time.
 * @param {number} seconds
 */
function lengthText(seconds) {
  /** @type {[number, string][]} */
  const parts = [[seconds / 86400, 'day'], [seconds % 86400 / 3600, 'hour'], [seconds % 3600 / 60, 'minute'], [seconds % 60, 'second']];
  return parts.filter(([count]) => count >= 1).map(([count, unit]) => counted(Math.floor(count), unit)).join(' ');
}

/**
 * Returns the remaining access time as text, or an empty string if no access is active.
 * @param {AccessRequest} request
 */
export function accessLeft({access_is_running: isRunning, access_ends_at: end}) {
  const left = isRunning && end ? secondsUntil(end) : 0;
  if (left <= 0) return '';
  return left < 60 ? 'less than a minute' : lengthText(left - left % 60);
}

/** @param {AccessRequest} request */
function canStart(request) {
  return !request.access_ends_at && (['pending', 'approved'].includes(request.status) || Boolean(request.values_expire_at));
}

/** @param {AccessRequest} request */
export function accessTag(request) {
  if (!request.access_seconds) return request.access_request_id && tag('Repeat reveal', 'muted');
  if (accessLeft(request)) return tag(`Access ends in ${accessLeft(request)}`, 'accent');
  return canStart(request) && tag(`Access for ${lengthText(request.access_seconds)}`, 'warning');
}

/**
 * Describes the request's timed access. The text can contain timestamps, so pass it through `withLocalTimes`.
 * @param {AccessRequest} request
 */
export function accessText(request) {
  if (!request.access_seconds && !request.access_request_id) return '';
  // This warning already states the duration, so don't repeat it.
  if (request.warnings.includes('allows_repeated_reveals')) return '';
  if (request.database_access_text) return request.database_access_text;
  const what = request.access_seconds ? `Access for ${lengthText(request.access_seconds)}` : 'Repeat reveal during timed access';
  if (accessLeft(request)) return `${what}. Ends in ${accessLeft(request)}.`;
  if (request.access_ends_at || request.access_request_id) return `${what}. Ended.`;
  return canStart(request) ? `${what}, starting at the first reveal.` : `${what}. Never started.`;
}

/** @param {number} [first] */
export function accessField(first = 0) {
  const input = h('select', {name: 'access'});
  const hint = h('span');
  let wanted = first;
  input.addEventListener('change', () => wanted = Number(input.value));

  /**
   * Updates the durations that the user can choose from.
   * @param {number} [max] The workflow's maximum, once it is known.
   * @param {boolean} [isForUser] True for a temporary database user, which needs a duration. Its time runs from the approval.
   */
  function limitTo(max, isForUser = false) {
    const min = isForUser && max !== 0 ? 1 : 0;
    const all = [0, 900, 1800, 3600, 7200, 14400, 28800, 43200, 86400, 259200, 604800, first, max ?? 0];
    const lengths = [...new Set(all)].filter((seconds) => seconds >= min && seconds <= (max ?? Infinity)).sort((one, other) => one - other);
    const start = isForUser ? ' from approval' : ' from the first reveal';
    update(input, ...lengths.map((value) => h('option', {value}, value ? lengthText(value) + start : 'Single reveal')));
    input.value = String(lengths.filter((seconds) => seconds <= (wanted || min * 3600)).pop() ?? lengths[0]);
    setText(hint, max === 0 ? 'The workflow allows only one reveal.'
      : `During this time, you can ${isForUser ? 'get more database users' : 'reveal the values again'} without another approval. ` +
      (max ? `The workflow allows up to ${lengthText(max)}.` : 'The maximum depends on the workflow.'));
  }
  limitTo();

  return {input, element: h('div', {class: 'for-reads'}, field('Access', input, hint)), limitTo, read: () => Number(input.value) || undefined};
}
