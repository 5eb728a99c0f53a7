// Throttles reloads of each part of the page, so that many open windows don't overload the server.
import {part, setText} from './dom.js';
import {messageOf} from './forms.js';

/** The part of each load that we attribute to the network, which costs the server nothing. */
const networkMs = 50;
const minRestMs = 1000;
const maxRestMs = 10000;
/** The pause between two loads that the user triggers, for example by typing. */
const pauseMs = 250;

/** @type {Map<() => unknown, string>} The error message of each part whose last load failed. */
const problems = new Map();

/**
 * Returns how long to rest before the next load, based on the faster of the last two. One slow response must not hold up the page, whereas an
 * expensive list is slow every time. console/session/change_follower.cpp has the same rule.
 * @param {number} loadMs
 * @param {number} loadBeforeMs
 */
export const restAfter = (loadMs, loadBeforeMs) =>
  Math.min(Math.max(10 * (Math.min(loadMs, loadBeforeMs) - networkMs), minRestMs), maxRestMs);

/** True while the page says that it may be out of date. */
export const hasFailedLoad = () => problems.size > 0;

/**
 * Runs `refresh` immediately, and shows any failure on the page.
 * @param {() => unknown} refresh
 */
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

/**
 * Returns a throttled reloader. All changes during a load or the rest after it are coalesced into one more load.
 * @param {() => unknown} refresh Loads one part of the page.
 */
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
    // A hidden tab can skip the load, because the event stream triggers a reload once the tab is visible again.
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
    // After a user action, only pause briefly, because its result is about to arrive.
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
