// Formats times, using the server's clock and the user's time zone.
import {counted} from './words.js';

/** In seconds. We don't correct for a smaller difference from the server's clock. */
export const maxClockError = 5;
let serverIsAhead = 0;

/**
 * Records the offset between our clock and the server's.
 * @param {string | null} header A response's Date header, which only has whole seconds.
 */
export function setServerTime(header) {
  const difference = Date.parse(header ?? '') - Date.now();
  if (!Number.isNaN(difference)) serverIsAhead = Math.abs(difference) < maxClockError * 1000 ? 0 : difference;
}

/** @param {string} time */
export function secondsUntil(time) {
  return (Date.parse(time) - Date.now() - serverIsAhead) / 1000;
}

/**
 * @param {number} seconds
 * @param {(days: number) => number} round How to round days. A week that has just begun should have 7 days left, not 6.
 */
function span(seconds, round = Math.floor) {
  const minutes = Math.floor(seconds / 60);
  const hours = Math.floor(minutes / 60);
  if (hours >= 48) return counted(round(hours / 24), 'day');
  if (minutes >= 120) return counted(hours, 'hour');
  return minutes < 1 ? 'less than a minute' : counted(minutes, 'minute');
}

/** @param {string} time */
export function timeLeft(time) {
  return span(secondsUntil(time), Math.round);
}

/** @param {string} time */
export function ago(time) {
  const seconds = -secondsUntil(time);
  return seconds < 60 ? 'just now' : `${span(seconds)} ago`;
}

/**
 * Like `ago`, for something that happened at this time or earlier.
 * @param {string} time
 */
export function atLeastAgo(time) {
  return -secondsUntil(time) < 60 ? 'just now or earlier' : `at least ${ago(time)}`;
}

/**
 * Returns an abbreviated age for a narrow column.
 * @param {string} time
 */
export function shortAge(time) {
  const minutes = Math.floor(-secondsUntil(time) / 60);
  if (minutes >= 1440) return `${Math.floor(minutes / 1440)} d`;
  if (minutes >= 60) return `${Math.floor(minutes / 60)} h`;
  return minutes < 1 ? 'now' : `${minutes} min`;
}

/** @param {string} time */
export function exact(time) {
  return new Date(time).toLocaleString(undefined, {dateStyle: 'medium', timeStyle: 'short'});
}

/**
 * Formats a scheduled time. It includes the weekday and the time zone, because people plan around it.
 * @param {string} time
 */
export function planned(time) {
  const year = new Date(time).getFullYear() === new Date().getFullYear() ? undefined : 'numeric';
  return new Date(time).toLocaleString(undefined,
    {weekday: 'short', year, month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit', timeZoneName: 'short'});
}
