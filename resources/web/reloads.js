// Decides when a part of the page is loaded again, so that many open windows do not overload the server.
import {part, setText} from './dom.js';
import {messageOf} from './forms.js';

/** So much of a load is the network's time, which costs the server nothing. */
const networkMs = 50;
const minRestMs = 1000;
const maxRestMs = 10000;
/** Between two loads that the person causes, for example by typing. */
const pauseMs = 250;

/** @type {Map<() => unknown, string>} Why the last load of a part has failed. */
const problems = new Map();

/**
 * Returns the rest after two loads. One slow answer must not hold up the page, and a costly list is slow each time.
 * console/session/change_follower.cpp has the same rule.
 * @param {number} loadMs
 * @param {number} loadBeforeMs
 */
export const restAfter = (loadMs, loadBeforeMs) =>
  Math.min(Math.max(10 * (Math.min(loadMs, loadBeforeMs) - networkMs), minRestMs), maxRestMs);

/** True while the page says that it may be out of date. */
export const hasFailedLoad = () => problems.size > 0;

/** @param {() => unknown} refresh Runs at once. The page shows its failure. */
export async function load(refresh) {
  try {
    await refresh();
    problems.delete(refresh);
  } catch (error) {
    problems.set(refresh, messageOf(error));
  }
  const [problem] = problems.values();
  setText(part('connection'), problems.size > 0 ? `This page may be out of date. ${problem}` : '');
}

/** @param {() => unknown} refresh Loads one part. All that happens during a load or a rest leads to one more load. */
export function reloader(refresh) {
  let isStale = false;
  let hasActed = false;
  let isLoading = false;
  let pauseEnd = 0;
  let restEnd = 0;
  let loadBeforeMs = Infinity;
  let timer = 0;

  async function loadIfDue() {
    clearTimeout(timer);
    // The event stream reports a change when the tab is shown again.
    if (!isStale || isLoading || document.hidden) return;
    const start = performance.now();
    const wait = (hasActed ? pauseEnd : restEnd) - start;
    if (wait > 0) {
      timer = setTimeout(loadIfDue, wait);
      return;
    }
    const isForAction = hasActed;
    [isStale, hasActed, isLoading] = [false, false, true];
    await load(refresh);
    const end = performance.now();
    pauseEnd = end + pauseMs;
    // The result of the person's action is about to arrive.
    restEnd = isForAction ? pauseEnd : end + restAfter(end - start, loadBeforeMs);
    loadBeforeMs = end - start;
    isLoading = false;
    loadIfDue();
  }

  return {
    afterChange() {
      isStale = true;
      loadIfDue();
    },
    afterAction() {
      isStale = hasActed = true;
      loadIfDue();
    },
  };
}
