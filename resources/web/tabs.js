// All tabs of a browser share one cookie, so they notify each other when the session changes.

/** @typedef {'signed-in' | 'proven' | 'signed-out'} SessionChange */

const channel = new BroadcastChannel('sb.session');

/** @param {SessionChange} change */
export function notifyTabs(change) {
  channel.postMessage(change);
}

/**
 * @param {SessionChange} change
 * @param {() => unknown} listener
 * @param {AbortSignal} [signal] Removes the listener when aborted.
 */
export function onSessionChange(change, listener, signal) {
  channel.addEventListener('message', (event) => event.data === change && listener(), {signal});
}

/**
 * @param {() => unknown} listener Runs whenever the user returns to this tab.
 * @param {AbortSignal} [signal]
 */
export function onReturn(listener, signal) {
  document.addEventListener('visibilitychange', () => document.hidden || listener(), {signal});
}
