// The notices below the page. Each one tracks a request that the user created or decided, until it ends.
import {get, isProblem} from './api.js';
import {button, h, part, update} from './dom.js';
import {isOwnAction, isStep} from './event_effects.js';
import {isOpen as isRequestOpen, progressText, resultTone, secretText} from './request_text.js';
import {addressOf, currentPath} from './router.js';
import {me} from './session.js';
import {hasSetFailed, isSetOpen, setProgressText, setTone} from './sets.js';
import {visible} from './words.js';

/** @type {Map<string, AccessRequest>} By ID, the oldest first. */
const followed = new Map();
/** @type {Set<string>} IDs of the requests that were decided together. Their own page shows them, so they only get a notice if they fail. */
const quiet = new Set();
/** @type {Set<string>} IDs of the `followed` requests that may have changed since they were last loaded. */
const stale = new Set();
/** More notices would take up too much of a phone's screen. The others are still followed, and reappear if they fail. */
const maxShown = 2;
/** We limit the followed requests, because each costs a call whenever anything may have changed. One confirmation can decide at most this many. */
const maxFollowed = 50;

/**
 * Returns the request's set if it is a set of changes. We follow only one of its members, whose notice covers the whole set.
 * @param {AccessRequest} request
 */
const setOf = (request) => request.type === 'patch' ? request.set : undefined;

/** @param {AccessRequest} request */
function hasGoneWrong(request) {
  const set = setOf(request);
  return set ? hasSetFailed(set) : request.status === 'failed' || request.outcome === 'unknown';
}

/** @param {AccessRequest} request */
function isOpen(request) {
  const set = setOf(request);
  return set ? isSetOpen(set) : isRequestOpen(request);
}

/**
 * Returns the followed request that represents this one: either itself or a member of its set.
 * @param {AccessRequest} request
 */
const followedFor = (request) => [...followed.values()].find((each) => each.id === request.id || setOf(each) && each.set?.id === request.set?.id);
/** @param {AccessRequest} request */
const isOnPage = (request) => currentPath() === `requests/${request.id}`;

/** @param {AccessRequest} request */
export function follow(request, isQuiet = false) {
  if (isQuiet) quiet.add(request.id);
  for (const each of followed.values()) {
    if (!isOpen(each) && !hasGoneWrong(each)) followed.delete(each.id);
  }
  followed.delete(followedFor(request)?.id ?? '');
  followed.set(request.id, request);
  // Reload it once, because an agent may have acted before the server's response reached us.
  stale.add(request.id);
  for (const {id} of [...followed.values()].filter(isOpen).slice(0, -maxFollowed)) followed.delete(id);
  draw();
}

/**
 * Called when the request's own page has loaded and shown it. If it has ended, its notice is only kept for a failure.
 * @param {AccessRequest} request
 */
export function seen(request) {
  const before = followedFor(request);
  if (!before) return;
  const goesOn = isOpen(request) || hasGoneWrong(request);
  if (!goesOn || before.id !== request.id) followed.delete(before.id);
  if (goesOn) followed.set(request.id, request);
  if (quiet.has(before.id)) quiet.add(request.id);
  draw();
}

/**
 * @param {AccessRequest} request
 * @param {Tone} tone
 * @param {string} text
 */
function notice(request, tone, text) {
  const {id} = request;
  const isAboutSet = setOf(request);
  const place = request.target_scope.environment || request.location.cluster_name || 'the default store';
  const name = isAboutSet ? `Set in ${visible(place)}` : secretText(request);
  const dismiss = () => {
    followed.delete(id);
    draw();
  };
  return h('div', {class: `notice ${tone}`},
    h('p', {}, h('a', {'href': addressOf(`requests/${id}`), 'data-key': id}, name), isAboutSet ? ': ' : ' ', text),
    button('×', dismiss, {'class': 'quiet', 'aria-label': `Dismiss the notice about ${name}`}));
}

/** @param {AccessRequest} request */
function progressNotice(request) {
  const set = setOf(request);
  return set ? notice(request, setTone(set, [request]), setProgressText(set, [request]))
    : notice(request, resultTone(request), `${progressText(request)} ${request.what_to_check ?? request.note ?? ''}`.trim());
}

function draw() {
  // Show failures even on the request's own page, because on a phone the result may be out of view.
  const others = [...followed.values()].filter((each) => hasGoneWrong(each) || !quiet.has(each.id) && !isOnPage(each));
  others.sort((one, other) => Number(hasGoneWrong(one)) - Number(hasGoneWrong(other)));
  update(part('notices'), ...others.slice(-maxShown).map(progressNotice));
}

/**
 * Records an event, and returns whether the notices must be refreshed.
 * @param {RequestEvent} [event] If omitted, anything may have changed.
 */
export function noteForNotices(event) {
  const isAffected = (/** @type {AccessRequest} */ request) => !event || !isOwnAction(event, me().id) &&
    (request.id === event.request_id || Boolean(event.set_id) && setOf(request)?.id === event.set_id && !isStep(event));
  const ids = [...followed.values()].filter(isAffected).map(({id}) => id);
  for (const id of ids) stale.add(id);
  // Always refresh if there is no event, because only a refresh clears the error message from a failed load.
  return !event || ids.length > 0;
}

export const followedRequests = () => [...followed.values()];

export async function refreshNotices() {
  draw();
  const all = [...followed.values()].filter((each) => isOpen(each) && stale.has(each.id));
  stale.clear();
  // Skip the request on the current page, which loads it itself. It stays stale, because the user may leave before that load finishes.
  for (const {id} of all.filter(isOnPage)) stale.add(id);
  const due = all.filter((each) => !isOnPage(each));
  await Promise.all(due.map(async ({id}) => {
    try {
      const request = await get(`requests/${id}`);
      if (followed.has(id)) followed.set(id, request);
    } catch (error) {
      if (!isProblem(error, 'not_found')) {
        stale.add(id);
        throw error;
      }
      followed.delete(id);
    }
  }));
  draw();
}
