// All tabs of a browser share one cookie, so they tell each other what happens to the session.

/** @typedef {'signed-in' | 'proven' | 'signed-out'} News */

const channel = new BroadcastChannel('sb.session');

/** @param {News} news */
export function tellTabs(news) {
  channel.postMessage(news);
}

/**
 * @param {News} news
 * @param {() => unknown} listener
 * @param {AbortSignal} [signal] Ends the listening.
 */
export function onNews(news, listener, signal) {
  channel.addEventListener('message', (event) => event.data === news && listener(), {signal});
}

/**
 * @param {() => unknown} listener Runs whenever the person comes back to this tab.
 * @param {AbortSignal} [signal]
 */
export function onReturn(listener, signal) {
  document.addEventListener('visibilitychange', () => document.hidden || listener(), {signal});
}
