// The remarks, links and offers on a request's page.
import {createLink} from './asked_values.js';
import {copy} from './clipboard.js';
import {button, h, setText} from './dom.js';
import {messageOf} from './forms.js';
import {similarPath} from './group_rows.js';
import {countSimilar} from './inbox.js';
import {colleagueComments, correctionBlock, earlierComments} from './request_facts.js';
import {isOwn, missedTimeText, secretText, sentenceParts, warningRemarks} from './request_text.js';
import {addressOf, navigate} from './router.js';
import {visible} from './words.js';

/**
 * @param {AccessRequest} request
 * @param {DecisionConcern[]} shownAbove The warnings that the page shows for the request's whole set.
 */
export function remarks(request, shownAbove) {
  // Skip the warnings that the progress text already covers.
  const warnings = request.warnings.filter((code) => code !== 'values_missing' && (request.status !== 'approved' || code !== 'no_live_agent') &&
    !shownAbove.some((each) => each.code === code && each.request_ids.includes(request.id)));
  const texts = (/** @type {Tone} */ tone, /** @type {(string | undefined)[]} */ all) =>
    all.map((text) => Boolean(text) && h('p', {class: `remark ${tone}`}, text));
  const link = (/** @type {string | undefined} */ id, /** @type {string} */ label) =>
    Boolean(id) && h('p', {class: 'remark accent'}, h('a', {href: addressOf(`requests/${id}`)}, label));
  return [...texts('bad', [request.what_to_check]), ...warningRemarks(request, warnings), link(request.other_request_id, 'Show the other request'),
    ...texts('accent', [request.note, missedTimeText(request)]), ...colleagueComments(request), correctionBlock(request), earlierComments(request),
    link(request.corrected_by_id, 'Show correction'), link(request.corrects_id, 'Show original request'),
    link(request.access_request_id, 'Show original access request'),
    !request.undone?.is_hidden && link(request.undoes_id, `Show original ${request.restores_secret ? 'deletion' : 'change'}`),
    link(request.undo?.request_id, 'Show undo request')];
}

/** @param {AccessRequest} request */
export function linkOffers(request) {
  const open = isOwn(request) && request.status === 'pending' ? request.asked_values?.filter((each) => !each.email && !each.entered_at) : [];
  return (open ?? []).map(({key_name: key}) =>
    h('p', {class: 'remark accent'}, `Send a link to the person who has the value for “${visible(key)}”. `,
    button('Create link…', () => createLink(request.id, key), {'data-key': `link ${key}`})));
}

/** @param {AccessRequest} request */
export function secretLink(request) {
  const link = {'href': addressOf(`secrets/${request.secret_id}`), 'title': 'Show the secret', 'data-key': 'secret', 'aria-keyshortcuts': 'S'};
  return request.may_see_secret ? h('a', link, secretText(request)) : h('span', {}, secretText(request));
}

/**
 * Returns the sentence that describes the request, with the secret's name linked to its page.
 * @param {AccessRequest} request
 */
export const sentence = (request) => h('span', {}, ...sentenceParts(request, () => secretLink(request)));

/** @param {AccessRequest} request */
export function similarOffer(request) {
  const size = countSimilar(request);
  const offer = (/** @type {string} */ label, /** @type {string} */ state) =>
    button(label, () => navigate(similarPath(request), {state}), {'class': 'quiet', 'aria-keyshortcuts': `Shift+${label[0]}`});
  return size > 1 && h('p', {class: 'remark accent'}, `This is one of ${size} similar requests. `,
    offer('Approve all…', 'approve'), offer('Reject all…', 'reject'));
}

/** @param {() => AccessRequest} current */
export function links(current) {
  const statusLine = h('span', {class: 'hint', role: 'status'});
  const copyLink = () => copy(current().url ?? addressOf(`requests/${current().id}`))
    .then(() => setText(statusLine, 'Link copied.'), (error) => setText(statusLine, messageOf(error)));
  return h('p', {class: 'links'}, button('Copy link', copyLink, {class: 'quiet'}),
    h('a', {class: 'button quiet with-desktop', href: `sbroker://request/${current().id}`}, 'Open in the console'), statusLine);
}
