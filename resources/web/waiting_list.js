// Caches the requests that await the user's decision, so that an event reloads only the requests for its secret.
// console/requests/inbox/waiting_list.cpp follows the same rules.
import {getFirst} from './api.js';
import {isInspectionResult, isStep, mayChangeQueue} from './event_effects.js';

/** One extra call costs the server about as much as loading this many rows. */
const rowsPerCallCost = 5;
const maxSecretsPerUpdate = 20;

/**
 * @typedef {object} CachedRows
 * @property {Record<string, string>} query
 * @property {AccessRequest[]} rows Every row up to the cursor, in the server's order.
 * @property {string} cursor Empty if `rows` is the whole list.
 * @property {string} cursorKey
 */

/**
 * Returns a key that sorts like the server's order: by creation time and ID, descending. Times are compared as strings, because Date would lose the
 * microseconds. The fraction varies in length, which works because a space sorts before digits.
 * @param {AccessRequest} request
 */
const sortKeyOf = (request) => `${request.created_at.replace('Z', '')} ${request.id}`;

/**
 * Fetches older rows until there are `size` of them.
 * @param {CachedRows} cache
 * @param {number} size
 * @returns {Promise<CachedRows>}
 */
async function fillUp({query, rows, cursor}, size) {
  const page = await getFirst('requests', {...query, ...cursor && {cursor}}, {limit: size - rows.length, maxPages: 1});
  const last = page.items[page.items.length - 1];
  return {query, rows: [...rows, ...page.items], cursor: page.cursor, cursorKey: last ? sortKeyOf(last) : ''};
}

/**
 * Reloads the rows of the given secrets. Returns undefined if a full reload is cheaper.
 * @param {CachedRows} cache
 * @param {string[]} secretIds
 * @param {number} size
 */
async function reloadSecrets(cache, secretIds, size) {
  if (secretIds.length > 1 + cache.rows.length / rowsPerCallCost) return undefined;
  let {rows} = cache;
  for (const secretId of secretIds) {
    const {items, hasMore} = await getFirst('requests', {...cache.query, secret_id: secretId}, {limit: size, maxPages: 1});
    // A set may already be listed, but represented by another member.
    if (hasMore || items.some(({set}) => set)) return undefined;
    // A secret can have several IDs, and the server returns the requests for all of them.
    const returned = new Set(items.map(({id}) => id));
    rows = [...rows.filter((row) => row.secret_id !== secretId && !returned.has(row.id)),
      ...items.filter((row) => !cache.cursor || sortKeyOf(row) >= cache.cursorKey)];
  }
  rows.sort((one, other) => sortKeyOf(one) < sortKeyOf(other) ? 1 : -1);
  return cache.cursor && rows.length < size ? fillUp({...cache, rows}, size) : {...cache, rows};
}

/** @param {number} size The maximum number of rows. */
export function waitingList(size) {
  /** @type {CachedRows | undefined} Unset during a load, and after one that failed. */
  let cache;
  /** @type {Set<string>} */
  let staleSecrets = new Set();
  let needsFullReload = true;
  let loadCount = 0;

  return {
    /**
     * Records an event, and returns whether the list may have changed.
     * @param {RequestEvent} [event] If omitted, anything may have changed.
     */
    noteEvent(event) {
      if (event && !isInspectionResult(event) && (cache ? !mayChangeQueue(event, cache.rows) : isStep(event))) return false;
      // Some events need a full reload. Assigning a store can move a request away from a secret that the event doesn't name, and an event for a set
      // can affect all its members.
      if (!event?.secret_id || event.set_id || event.type === 'request.place' || staleSecrets.size >= maxSecretsPerUpdate) needsFullReload = true;
      else staleSecrets.add(event.secret_id);
      return true;
    },

    /** @param {Record<string, string>} query */
    async load(query) {
      const number = ++loadCount;
      const previous = !needsFullReload && JSON.stringify(query) === JSON.stringify(cache?.query) && cache;
      const secretIds = [...staleSecrets];
      [cache, staleSecrets, needsFullReload] = [undefined, new Set(), false];
      const loaded = previous && await reloadSecrets(previous, secretIds, size) || await fillUp({query, rows: [], cursor: '', cursorKey: ''}, size);
      if (number === loadCount) cache = loaded;
      return {items: loaded.rows.slice(0, size), hasMore: loaded.rows.length > size || Boolean(loaded.cursor)};
    },
  };
}
