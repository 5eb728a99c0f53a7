// Loads the lists of the inbox.
import {get, getFirst} from './api.js';
import {maxListSize, withSummary} from './request_rows.js';
import {isOpen, isOwn} from './request_text.js';
import {holds, me} from './session.js';
import {isSetOpen} from './sets.js';
import {waitingList} from './waiting_list.js';

export const waitingCache = waitingList(maxListSize);
/** Every list has one entry for each set. */
const folded = {fold_sets: 'true'};
const waitingFilter = {...folded, may_decide: 'true', with_reviews: 'true'};

/**
 * Identifies a row across lists, which may represent a set by different members.
 * @param {AccessRequest} request
 */
export const rowId = ({id, set}) => set?.id ?? id;

/**
 * Whether each of these lists may have rows. They are usually empty, so we skip loading one while its last load was empty and no event can have added
 * a row.
 */
export const mayHave = {emergency: true, wanted: true, mine: true};

/**
 * Sorts the most urgent requests first. Ties are sorted oldest first, so that a new request doesn't move a row that the user is about to tap.
 * @param {AccessRequest[]} requests
 */
const byUrgency = (requests) => requests.reverse().sort((one, other) => other.summary.urgency - one.summary.urgency);

/**
 * @template T
 * @param {keyof typeof mayHave} name
 * @param {() => Promise<{items: T[], hasMore: boolean}>} load
 */
export async function unlessEmpty(name, load) {
  if (!mayHave[name]) return {items: [], hasMore: false};
  mayHave[name] = false;
  let found;
  try {
    found = await load();
    return found;
  } finally {
    if (!found || found.items.length > 0 || found.hasMore) mayHave[name] = true;
  }
}

/**
 * @param {'waiting' | 'emergency'} name
 * @param {number} limit The number of rows that the user asked for, which limits the number of calls.
 * @param {Record<string, string>} [more]
 * @returns {Promise<{items: AccessRequest[], hasMore: boolean}>}
 */
export function getOpen(name, limit, more) {
  const query = {...name === 'waiting' ? waitingFilter : {...folded, may_use_emergency: 'true'}, ...more};
  const load = () => getFirst('requests', query, {limit: maxListSize, maxPages: limit / 10});
  if (more?.search) return load();
  return name === 'waiting' ? waitingCache.load(query) : unlessEmpty(name, load);
}

/**
 * @param {'waiting' | 'emergency'} name
 * @param {number} limit The number of rows that the user asked for, which limits the number of calls.
 * @param {Record<string, string>} [filter]
 */
export async function findOpen(name, limit, filter) {
  const {items, hasMore} = await getOpen(name, limit, {...filter, ...withSummary});
  return {requests: byUrgency(items), running: [], hasOlder: hasMore};
}

/**
 * @param {boolean} isMine True for the user's own requests, false for the ones that they voted on.
 * @param {number} limit
 * @param {Record<string, string>} filter
 */
export async function findPast(isMine, limit, filter) {
  const whose = {...filter, ...folded, ...withSummary, ...isMine ? {requester_id: me().id} : {decided_by_me: 'true'}};
  /**
   * Load requests that need the user's attention separately, so that they are shown even if there are many newer ones.
   * @type {[{items: AccessRequest[], hasMore: boolean}, AccessRequest[], AccessRequest[]]}
   */
  const [newest, tasks, accesses] = await Promise.all([getFirst('requests', whose, {limit, maxPages: limit / 10}),
    isMine ? get('requests', {...whose, awaits_me: 'true'}) : [],
    get('requests', {...filter, ...folded, ...withSummary, running_access: 'true', limit: String(maxListSize)})]);
  const all = [...new Map([...newest.items, ...tasks].map((each) => [rowId(each), each])).values()];
  const rank = (/** @type {AccessRequest} */ request) =>
    isMine ? Number(tasks.includes(request)) + Number(isOpen(request) || Boolean(request.set && isSetOpen(request.set))) : 0;
  // Other people's access normally appears under “Decided”. Users who can't approve don't have that tab, so they see it here.
  const runs = accesses.filter((each) => isOwn(each) === isMine || !holds('secret.approve'));
  return {requests: all.filter((request) => !runs.map(rowId).includes(rowId(request))).sort((one, other) => rank(other) - rank(one)),
    running: runs, hasOlder: newest.hasMore};
}

/** Counts the waiting decisions. Bypasses the cache, which relies on events. */
export const countWaiting = async () => (await getFirst('requests', waitingFilter, {limit: maxListSize, maxPages: 1})).items.length;

export async function findAwaited() {
  if (!holds('secret.request')) return new Set();
  const {items} = await unlessEmpty('mine', () => getFirst('requests', {...folded, awaits_me: 'true'}, {limit: maxListSize, maxPages: 1}));
  return new Set(items.map(rowId));
}
