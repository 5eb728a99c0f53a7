// Learns from the server's event stream (docs/events.md) when requests change. EventSource cannot
// send the header that the cookie needs, so the stream is read with fetch.
import {send} from './api.js';
import {isAgentProgress, isInspectionResult} from './event_effects.js';
import {recover} from './session.js';
import {onReturn} from './tabs.js';

/** The server sends something at least every 15 seconds. */
const maxSilenceMs = 35000;

/** Empty while the stream is not open. */
let position = '';
let positionAtCheck = '';
/** Whether an event unrelated to any request has arrived since the last check. */
let hasOtherEvents = false;

/**
 * Returns whether the stream has reported every change since the last call. An open transaction in the database holds events back, and the
 * stream's position stands still then. A quiet server looks the same, and can afford the calls.
 */
export function checkStream() {
  const hasReportedAll = position !== '' && position !== positionAtCheck && !hasOtherEvents;
  [positionAtCheck, hasOtherEvents] = [position, false];
  return hasReportedAll;
}

/**
 * Reads the stream until it ends or the tab is hidden. Browsers allow only six connections to a server.
 * @param {(event?: RequestEvent) => void} changed
 */
async function listen(changed) {
  const stream = new AbortController();
  const stop = () => stream.abort();
  let watchdog = setTimeout(stop, maxSilenceMs);
  document.addEventListener('visibilitychange', stop, {signal: stream.signal});
  try {
    const reply = await send('events', {signal: stream.signal});
    const reader = /** @type {ReadableStream} */ (reply.body).pipeThrough(new TextDecoderStream()).getReader();
    // Whatever has happened while nobody listened.
    changed();
    let rest = '';
    for (let piece = await reader.read(); !piece.done; piece = await reader.read()) {
      clearTimeout(watchdog);
      watchdog = setTimeout(stop, maxSilenceMs);
      const lines = (rest + piece.value).split('\n');
      rest = lines.pop() ?? '';
      position = lines.filter((each) => each.startsWith('id: ')).pop() ?? position;
      for (const line of lines.filter((each) => each.startsWith('data: '))) {
        const event = JSON.parse(line.slice(6));
        if (event.request_id || isInspectionResult(event)) changed(event);
        // A colleague who is asked for a value may not see its request.
        else if (event.type === 'value.ask') changed();
        else if (!isAgentProgress(event)) hasOtherEvents = true;
      }
    }
  } finally {
    position = '';
    clearTimeout(watchdog);
    stop();
  }
}

/** @param {number} milliseconds Ends early when the person or the network comes back. */
async function pause(milliseconds) {
  const waiting = new AbortController();
  await new Promise((resolve) => {
    setTimeout(resolve, milliseconds);
    onReturn(() => resolve(undefined), waiting.signal);
    window.addEventListener('online', resolve, {signal: waiting.signal});
  });
  waiting.abort();
}

/** @param {(event?: RequestEvent) => void} changed Without an event, anything may have changed, or the server may be away. */
export async function watchRequests(changed) {
  for (let failures = 0; ; await pause(Math.min(1000 * 2 ** failures, 15000))) {
    if (document.hidden) continue;
    try {
      await listen(changed).catch(recover);
      failures = 0;
    } catch {
      ++failures;
      // Loading the data shows whether the server is away, and keeps the page current without a stream.
      changed();
    }
  }
}
