// Watches the server's event stream (docs/events.md) for changes to requests. We read it with fetch, because EventSource can't send the header that
// cookie authentication requires.
import {send} from './api.js';
import {isAgentProgress, isInspectionResult} from './event_effects.js';
import {recover} from './session.js';
import {onReturn} from './tabs.js';

/** How long the stream may be silent before we drop it. The server sends something at least every 15 seconds. */
const maxSilenceMs = 35000;

/** The stream's latest position, or an empty string while it isn't open. */
let position = '';
let positionAtCheck = '';
/** Whether an event unrelated to any request has arrived since the last check. */
let hasOtherEvents = false;

/**
 * Returns whether the stream has reported every change since the last call. An open database transaction holds events back, so we return false if the
 * stream's position hasn't advanced. A quiet server looks the same, but it can afford the extra calls.
 */
export function checkStream() {
  const hasReportedAll = position !== '' && position !== positionAtCheck && !hasOtherEvents;
  [positionAtCheck, hasOtherEvents] = [position, false];
  return hasReportedAll;
}

/**
 * Reads the stream until it ends or the tab is hidden. Hidden tabs give up their stream, because browsers allow only six connections to a server.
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
    // Reload everything, to catch up on what happened while we weren't listening.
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
        // A colleague who is asked for a value may not be allowed to see the request, so this event can come without its ID.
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

/**
 * Waits, but ends early when the user returns or the network comes back.
 * @param {number} milliseconds
 */
async function pause(milliseconds) {
  const waiting = new AbortController();
  await new Promise((resolve) => {
    setTimeout(resolve, milliseconds);
    onReturn(() => resolve(undefined), waiting.signal);
    window.addEventListener('online', resolve, {signal: waiting.signal});
  });
  waiting.abort();
}

/** @param {(event?: RequestEvent) => void} changed Called without an event if anything may have changed, or if the server may be down. */
export async function watchRequests(changed) {
  for (let failures = 0; ; await pause(Math.min(1000 * 2 ** failures, 15000))) {
    if (document.hidden) continue;
    try {
      await listen(changed).catch(recover);
      failures = 0;
    } catch {
      ++failures;
      // Reloading reveals whether the server is down, and keeps the page current without a stream.
      changed();
    }
  }
}
