// The views of the request list: their names, their tabs, and what they say when they're empty.
import {h} from './dom.js';
import {addressOf, currentLayout, currentPath} from './router.js';
import {holds} from './session.js';

/** @type {Record<View, {title: string, none: string}>} */
export const views = {
  waiting: {title: 'Waiting', none: 'No requests are waiting for your decision.'},
  emergency: {title: 'Emergency', none: 'There are no requests you can give emergency approval for.'},
  mine: {title: 'Mine', none: 'You have no requests yet.'},
  decided: {title: 'Decided', none: 'You have not approved or rejected any requests yet.'},
};

/**
 * @param {View} view The current view.
 * @param {Record<'waiting' | 'emergency' | 'mine', number>} counts
 */
export function tabLinks(view, counts) {
  const tab = (/** @type {string} */ path, /** @type {string} */ label, /** @type {boolean} */ isCurrent, count = 0) => ({path, label, isCurrent, count});
  const ofView = (/** @type {View} */ name, count = 0) => tab(`?view=${name}`, views[name].title, Boolean(currentLayout()) && view === name, count);
  const all = [(holds('secret.approve') || counts.waiting > 0) && ofView('waiting', counts.waiting),
    (counts.emergency > 0 || view === 'emergency') && ofView('emergency', counts.emergency),
    ofView('mine', counts.mine), holds('secret.approve') && ofView('decided'),
    holds('secret.list') && tab('secrets', 'Secrets', currentPath().startsWith('secrets'))];
  return all.filter(Boolean).map((each, at) => each && h('a',
    {'href': addressOf(each.path), 'data-key': each.label, 'aria-current': each.isCurrent && 'page', 'aria-keyshortcuts': at + 1},
    h('span', {}, each.label), each.count > 0 && ' ', each.count > 0 && h('span', {class: 'count'}, String(each.count))));
}

/**
 * @param {View} view
 * @param {number} emergencies The number of requests in “Emergency”.
 */
export function emptyText(view, emergencies) {
  if (holds('secret.request') || holds('secret.approve') || emergencies > 0 || view === 'emergency') return views[view].none;
  return holds('request.read_all') ? 'You can view all requests in the console, with sbctl, or in each secret\'s history.'
    : 'You do not have permission to create or approve requests. Ask an administrator for a role.';
}
