// Loads the lists of what waits for the person.
import {getFirst} from './api.js';
import {maxListSize, withSummary} from './request_rows.js';

/** Emergencies and wanted values are rare. False while the last load was empty, and no event can have added a row. */
export const mayHave = {emergency: true, wanted: true};

/** @param {AccessRequest[]} requests Among equal ones the oldest come first, so a new request moves no row away from under a finger. */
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
 * @param {number} limit Rows that the person has asked for. It limits the number of calls.
 * @param {Record<string, string>} [more]
 * @returns {Promise<{items: AccessRequest[], hasMore: boolean}>}
 */
export function getOpen(name, limit, more) {
  const query = {...name === 'waiting' ? {may_decide: 'true', with_reviews: 'true'} : {may_use_emergency: 'true'}, ...more};
  const load = () => getFirst('requests', query, {limit: maxListSize, maxPages: limit / 10});
  return name === 'emergency' && !more?.search ? unlessEmpty(name, load) : load();
}

/**
 * @param {'waiting' | 'emergency'} name
 * @param {number} limit Rows that the person has asked for. It limits the number of calls.
 * @param {Record<string, string>} [filter]
 */
export async function findOpen(name, limit, filter) {
  const {items, hasMore} = await getOpen(name, limit, {...filter, ...withSummary});
  return {requests: byUrgency(items), running: [], hasOlder: hasMore};
}
