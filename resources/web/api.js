// Calls the API of the server that served this file. The browser adds the session cookie.
import {setServerTime} from './time.js';

/** The URL of the start page, including the path of SB_PUBLIC_URL, if it has one. */
export const root = new URL('../..', import.meta.url);

/** An API error (docs/errors.md). The code can also be `offline` if there was no response, or `signed_in_again` from `callOnce`. */
export class Problem extends Error {
  /**
   * @param {string} code
   * @param {string} message
   * @param {{pointer: string, detail: string}[]} [errors]
   */
  constructor(code, message, errors = []) {
    super(message);
    this.code = code;
    this.errors = errors;
    /** For `fresh_login_required`: how many seconds a login counts as fresh. */
    this.maxAge = 0;
  }

  /** @param {string} pointer */
  names(pointer) {
    return this.errors.some((each) => each.pointer === pointer);
  }
}

/**
 * @param {unknown} error
 * @param {...string} codes
 * @returns {error is Problem}
 */
export function isProblem(error, ...codes) {
  return error instanceof Problem && codes.includes(error.code);
}

/**
 * True if the call may have reached the server and taken effect despite the error.
 * @param {unknown} error
 */
export const isUnclear = (error) => isProblem(error, 'offline', 'in_progress', 'unavailable', 'internal_error');

/** @typedef {{method?: string, body?: unknown, key?: string, prefer?: string, signal?: AbortSignal, seeHeaders?: (headers: Headers) => void}} Options */

const timeoutSignal = () => /** @type {AbortSignalWithTimeout} */ (AbortSignal).timeout(30000);
const apiFailure = () => new Problem('offline', 'The server is not responding. Check your connection and try again.');

/** @type {Record<string, string | undefined>} The names that error messages use for the fields of a request body. */
const fieldNames = {
  '/code': 'The code',
  '/comment': 'The comment',
  '/cluster_name': 'The store',
  '/due_at': 'The due date',
  '/justification': 'The reason',
  '/new_password': 'The new password',
  '/password': 'The password',
  '/reason': 'The reason',
  '/target_provider_config/kvMount': 'The KV mount',
  '/target_secret_ref': 'The secret path',
  '/text': 'The comment',
};

/**
 * Returns the secret key that an error refers to, if any.
 * @param {string} pointer A JSON pointer into the body of a change request.
 */
export const keyAt = (pointer) => /^\/key_values(?:_b64)?\/([^/]+)/.exec(pointer)?.[1].replaceAll('~1', '/').replaceAll('~0', '~');

/**
 * Builds the message for an API error. Details that start in lowercase are prefixed with the name of their field.
 * @param {{detail: string, errors?: Problem['errors']}} body
 */
function messageIn({detail, errors = []}) {
  const sentences = errors.map((each) => {
    // The members of a set have the same fields as single requests.
    const pointer = each.pointer.replace(/^\/requests\/\d+/, '');
    const key = keyAt(pointer);
    const name = key ? `The key “${key}”` : fieldNames[pointer];
    return name && /^[a-z]/.test(each.detail) && `${name} ${each.detail.replace(/\.?$/, '.')}`;
  });
  return sentences.length > 0 && sentences.every(Boolean) ? sentences.join(' ') : detail;
}

/** @param {{error: string, detail: string, errors?: Problem['errors'], correlation_id?: string}} body */
export function problemFrom(body) {
  const reference = body.error === 'internal_error' ? ` ${body.correlation_id}` : '';
  return new Problem(body.error, messageIn(body) + reference, body.errors);
}

/** @param {Response} reply */
async function problemOf(reply) {
  const body = reply.headers.get('Content-Type') === 'application/problem+json' && await reply.json().catch(() => undefined);
  // A response that isn't in our error format came from a proxy.
  if (typeof body?.error !== 'string') {
    if (reply.status >= 500) return apiFailure();
    // Gateways send an HTML page or a 404 while the server is down, so treat those as offline.
    const text = `A proxy or another service responded instead of the server, with status ${reply.status}.`;
    return new Problem(reply.ok || reply.status === 404 ? 'offline' : 'proxy', text);
  }
  const problem = problemFrom(body);
  problem.maxAge = Number(/max_age="?(\d+)/.exec(reply.headers.get('WWW-Authenticate') ?? '')?.[1] ?? 0);
  return problem;
}

/**
 * Returns the size of the JSON-encoded body in bytes, which is what the server limits.
 * @param {unknown} body
 */
export const sizeOf = (body) => new Blob([JSON.stringify(body)]).size;

/**
 * Makes one call, and throws a Problem unless it succeeds.
 * @param {string} path Relative to /api/v1/.
 * @param {Options} options
 */
export async function send(path, {method = 'GET', body, key, prefer, signal = timeoutSignal()}) {
  const headers = new Headers({'X-Secret-Broker': '1'});
  if (body !== undefined) headers.set('Content-Type', 'application/json');
  if (key) headers.set('Idempotency-Key', key);
  if (prefer) headers.set('Prefer', prefer);
  const reply = await fetch(new URL(`api/v1/${path}`, root), {method, headers, signal, body: JSON.stringify(body), cache: 'no-store'})
    .catch(() => Promise.reject(apiFailure()));
  setServerTime(reply.headers.get('Date'));
  const isOfApi = reply.status === 204 || /^(application\/json|text\/event-stream)\b/.test(reply.headers.get('Content-Type') ?? '');
  if (!reply.ok || !isOfApi) throw await problemOf(reply);
  return reply;
}

/**
 * Like `send`, but returns the parsed body. Use it for the sign-in steps, because `get` and `poster` would wait for the sign-in to finish.
 * @param {string} path
 * @param {Options} [options]
 * @returns {Promise<any>}
 */
export async function call(path, options = {}) {
  const reply = await send(path, options);
  options.seeHeaders?.(reply.headers);
  return reply.status === 204 ? undefined : reply.json().catch(() => Promise.reject(apiFailure()));
}

/** @type {(error: unknown) => Promise<void>} */
let recover = (error) => Promise.reject(error);

/**
 * Sets the handler for failed calls.
 * @param {typeof recover} handler Either lets the user sign in so that the call can be retried, or rethrows the error.
 */
export function recoverWith(handler) {
  recover = handler;
}

/**
 * @param {string} path
 * @param {Options} options
 */
async function callSignedIn(path, options) {
  for (;;) {
    try {
      return await call(path, options);
    } catch (error) {
      await recover(error);
    }
  }
}

/**
 * Like `callSignedIn`, but doesn't retry after a sign-in. Used for decisions, because the sign-in may happen hours later or in another tab.
 * @param {string} path
 * @param {Options} options
 */
async function callOnce(path, options) {
  try {
    return await call(path, options);
  } catch (error) {
    await recover(error);
    throw new Problem('signed_in_again', 'Signing in did not submit your decision. Review the details, then confirm again.');
  }
}

/**
 * Sends a POST request that changes nothing, and therefore needs no Idempotency-Key.
 * @param {string} path
 * @param {unknown} body
 */
export const inspect = (path, body) => callSignedIn(path, {method: 'POST', body});

/**
 * Returns the cursor for a list's next page, or an empty string.
 * @param {Headers} headers
 */
const cursorIn = (headers) => decodeURIComponent(/[?&]cursor=([^&>]+)/.exec(headers.get('Link') ?? '')?.[1] ?? '');

/**
 * Returns the body. If the server ends a list's page early because of its size, this also fetches the missing rows.
 * @param {string} path
 * @param {Record<string, string>} [query]
 * @param {Options['seeHeaders']} [seeHeaders] Receives the headers of the last response.
 * @returns {Promise<any>}
 */
export async function get(path, query, seeHeaders) {
  let headers = new Headers();
  const body = await callSignedIn(query ? `${path}?${new URLSearchParams(query)}` : path, {seeHeaders: (seen) => headers = seen});
  const limit = headers.get('X-Remaining-Limit');
  if (!limit) {
    seeHeaders?.(headers);
    return body;
  }
  // The remaining limit must shrink with each page, so that a faulty server can't cause an endless loop.
  if (!(Number(limit) < Number(query?.limit ?? Infinity))) throw apiFailure();
  const rest = await get(path, {...query, limit, cursor: cursorIn(headers)}, seeHeaders);
  return Array.isArray(body) ? [...body, ...rest] : {...body, items: [...body.items, ...rest.items]};
}

/**
 * Fetches a request, including its `possible_approvers`.
 * @param {string} id
 */
export function getWithApprovers(id) {
  return callSignedIn(`requests/${id}`, {prefer: 'approvers'});
}

/**
 * Like `get`, but lets the server hold the call while it waits for agents.
 * @param {string} path
 * @param {Record<string, string>} query
 * @param {number} seconds The longest wait.
 */
export const getWhenReady = (path, query, seconds) => callSignedIn(`${path}?${new URLSearchParams(query)}`, {prefer: `wait=${seconds}`});

/**
 * Fetches the first items of a list. This can take several pages, because the server ends a page early once a search has scanned many rows.
 * @param {string} path
 * @param {Record<string, string>} query
 * @param {{limit: number, maxPages: number}} bounds
 * @returns {Promise<{items: any[], hasMore: boolean, cursor: string}>}
 */
export async function getFirst(path, query, {limit, maxPages}) {
  const items = [];
  let cursor = '';
  const seeHeaders = (/** @type {Headers} */ headers) => cursor = cursorIn(headers);
  for (let page = 0; page === 0 || cursor && page < maxPages && items.length < limit; ++page) {
    items.push(...await get(path, {...query, limit: String(limit - items.length), ...cursor && {cursor}}, seeHeaders));
  }
  return {items, hasMore: Boolean(cursor), cursor};
}

/**
 * @param {string} path
 * @param {unknown} body
 */
export function put(path, body) {
  return callSignedIn(path, {method: 'PUT', body});
}

/** @param {string} path */
export function remove(path) {
  return callSignedIn(path, {method: 'DELETE'});
}

/**
 * Returns a function that sends the POST requests of one button. Each press gets its own Idempotency-Key. If a response is lost, the call is retried
 * with the same key, so the server acts only once.
 * @param {{isDecision?: boolean, seeError?: (error: unknown) => void}} options `seeError` receives the error of every attempt.
 */
export function poster({isDecision = false, seeError} = {}) {
  let pending = {text: '', key: ''};
  return async (/** @type {string} */ path, /** @type {unknown} */ body = undefined) => {
    const text = JSON.stringify([path, body]);
    if (pending.text !== text) pending = {text, key: crypto.randomUUID()};
    for (let attempt = 1; ; ++attempt) {
      try {
        const result = await (isDecision ? callOnce : callSignedIn)(path, {method: 'POST', body, key: pending.key});
        pending = {text: '', key: ''};
        return result;
      } catch (error) {
        seeError?.(error);
        // The server doesn't store errors under the key, so the next press can reuse it.
        if (attempt === 3 || !isProblem(error, 'offline', 'in_progress', 'unavailable')) throw error;
        await new Promise((resolve) => setTimeout(resolve, attempt * 500));
      }
    }
  };
}
