// The start page: what waits for the person's decision, then their own requests.
import {accessTag} from './access.js';
import {alikeSets, decideAlike} from './alike_requests.js';
import {get} from './api.js';
import {wantedValues} from './asked_values.js';
import {markedKeys} from './change_text.js';
import {button, h, heading, part, say, update} from './dom.js';
import {faultLine, runner} from './forms.js';
import {actionText, emergencyTag, isOpen, isOwn, isReadyToReveal, laterTag, productionTag, requesterName, secretText,
  statusTag} from './request_text.js';
import {addressOf, reloadData, setTitle} from './router.js';
import {me} from './session.js';
import {ago, timeLeft} from './time.js';
import {counted, nameText, personText, visible} from './words.js';

/** The most that the API returns at once. */
export const maxListSize = 1000;
const step = 20;

/** The lists outlive the page, so that coming back shows the same place at once. */
const kept = {
  /** @type {AccessRequest[] | undefined} */
  waiting: undefined,
  /** @type {AccessRequest[]} */
  own: [],
  /** @type {AccessRequest[]} */
  running: [],
  hasOlder: false,
  ownLimit: step,
  scrollTop: 0,
  /** The row that was opened, and its position. */
  opened: {id: '', at: -1},
};

/**
 * The oldest come first, so a new request moves no row away from under a finger.
 * @returns {Promise<AccessRequest[]>}
 */
export async function loadWaiting() {
  /** @type {AccessRequest[]} */
  const requests = await get('requests', {may_decide: 'true', with_reviews: 'true', limit: String(maxListSize)});
  kept.waiting = requests.reverse();
  return kept.waiting;
}

async function loadOwn() {
  const own = {requester_id: me().id};
  /** @type {AccessRequest[][]} Values that wait are shown even if many requests are newer. */
  const [newest, reads] = await Promise.all([get('requests', {...own, limit: String(kept.ownLimit)}),
    get('requests', {...own, type: 'read', status: 'executed'})]);
  const all = [...new Map([...reads.filter(isReadyToReveal), ...newest].map((each) => [each.id, each])).values()];
  const rank = (/** @type {AccessRequest} */ request) => Number(isReadyToReveal(request)) + Number(isOpen(request));
  kept.own = all.sort((one, other) => rank(other) - rank(one) || Date.parse(other.created_at) - Date.parse(one.created_at));
  kept.hasOlder = newest.length === kept.ownLimit && kept.ownLimit < maxListSize;
}

/** @param {AccessRequest} request Names the open groups, and a few of their people. */
function openText({quorum}) {
  if (!quorum?.waits_for) return '';
  const people = [...new Set(quorum.groups.flatMap((group) => group.approvers))].map(nameText);
  const names = people.slice(0, 3).join(', ') + (people.length > 3 ? ', …' : '');
  return `waits for ${quorum.waits_for}${names && ` (${names})`}, `;
}

async function loadRunning() {
  kept.running = await get('requests', {running_access: 'true', limit: String(maxListSize)});
}

/** @param {AccessRequest} request */
function timeText(request) {
  if (request.values_expire_at) return `${timeLeft(request.values_expire_at)} left`;
  if (request.status !== 'pending') return ago(request.created_at);
  if (request.asked_values?.some((each) => !each.entered_at)) return `waits for a value, expires in ${timeLeft(request.expires_at)}`;
  const votes = request.required_approvals > 1 ? `${request.approve_count} of ${request.required_approvals} approvals, ` : '';
  return `${votes}${openText(request)}expires in ${timeLeft(request.expires_at)}`;
}

/**
 * @param {AccessRequest} request
 * @param {boolean} withStatus
 */
export function row(request, withStatus) {
  const keys = markedKeys(request).join(', ');
  const who = !isOwn(request) && personText(request.requester_name, request.requester_email);
  return h('li', {}, h('a', {'class': 'row', 'href': addressOf(`requests/${request.id}`), 'data-key': request.id},
    h('span', {class: 'what'}, h('strong', {}, secretText(request)), ' ', productionTag(request), ' ', withStatus && statusTag(request), ' ',
      laterTag(request), accessTag(request), ' ', emergencyTag(request)),
    h('span', {class: 'keys'}, actionText(request), keys && ': ', keys && h('code', {}, keys)),
    who && h('span', {class: 'who'}, who),
    request.justification && h('span', {class: 'why', dir: 'auto'}, request.justification),
    h('span', {class: 'when'}, timeText(request))));
}

/** @param {string} title */
export function section(title) {
  const top = h('h2', {'aria-live': 'polite'}, title);
  const list = h('ul', {class: 'rows'});
  const below = h('div', {class: 'below'});
  return {top, list, below, element: h('section', {hidden: true}, top, list, below)};
}

/** Offers to decide the waiting requests that are alike. */
function alikeOffers() {
  const offers = h('div');
  const told = h('p', {role: 'status'});
  const fault = faultLine();
  const element = h('div', {class: 'together'}, offers, told, fault);
  const run = runner(fault, element);
  const decide = (/** @type {string} */ key, /** @type {'approve' | 'reject'} */ verb) => run(async () => {
    const alike = alikeSets(kept.waiting ?? []).get(key);
    const votes = alike ? await decideAlike(alike, verb) : 0;
    say(told, votes > 0 ? `You have ${verb === 'approve' ? 'approved' : 'rejected'} ${counted(votes, 'request')}.` : '');
    reloadData();
  });
  const offer = (/** @type {[string, AccessRequest[]]} */ [key, alike]) => h('div', {class: 'card'},
    h('p', {}, `${alike.length} requests of ${requesterName(alike[0])} are for “${visible(alike[0].target_scope.environment)}”.`),
    h('div', {class: 'buttons'}, button(`Reject ${alike.length} alike…`, () => decide(key, 'reject'), {'data-key': `reject ${key}`}),
      button(`Approve ${alike.length} alike…`, () => decide(key, 'approve'), {'data-key': `approve ${key}`})));
  return {element, draw: () => update(offers, ...[...alikeSets(kept.waiting ?? [])].map(offer))};
}

/** @returns {Page} */
export function listPage() {
  const waiting = section('Waiting for you');
  // Below the rows, which must not move when an offer appears.
  const alike = alikeOffers();
  waiting.element.append(alike.element);
  const own = section('My requests');
  const wanted = wantedValues();
  const running = section('Running access');
  const lists = h('div', {}, waiting.element, running.element, own.element);
  const rows = () => [...lists.querySelectorAll('a')];
  const empty = (/** @type {string} */ text) => h('p', {class: 'empty'}, text);
  let isClosed = false;

  const showOlder = () => {
    kept.ownLimit = Math.min(kept.ownLimit + step, maxListSize);
    reloadData();
  };

  function draw() {
    if (!kept.waiting || isClosed) return;
    const count = kept.waiting.length;
    const mayRequest = me().permissions.includes('secret.request');
    waiting.element.hidden = count === 0 && !me().permissions.includes('secret.approve');
    const ownRows = kept.own.filter(({id}) => !kept.running.some((each) => each.id === id));
    own.element.hidden = ownRows.length === 0 && (kept.own.length > 0 || !mayRequest && !waiting.element.hidden);
    setTitle(count > 0 ? `(${count}) Requests` : 'Requests');
    say(waiting.top, count > 0 ? `Waiting for you (${count})` : 'Waiting for you');
    update(waiting.list, ...kept.waiting.map((request) => row(request, false)));
    update(waiting.below, count === 0 && empty('No request waits for your decision.'),
      count === maxListSize && empty(`These are the newest ${maxListSize}. Older ones appear when you have decided some.`));
    alike.draw();
    running.element.hidden = kept.running.length === 0;
    update(running.list, ...kept.running.map((request) => row(request, false)));
    update(own.list, ...ownRows.map((request) => row(request, true)));
    update(own.below, kept.hasOlder && button('Show older requests', showOlder), kept.own.length === 0 &&
      empty(mayRequest ? 'You have no requests yet.' : 'You may not create or approve requests. Ask an administrator for a role.'));
  }

  lists.addEventListener('click', (event) => {
    const link = event.target instanceof Element && event.target.closest('a');
    if (link) kept.opened = {id: link.dataset.key ?? '', at: rows().indexOf(link)};
  });

  return {
    title: 'Requests',
    content: [heading('Requests'), wanted.element, lists],
    opened() {
      draw();
      part('scroller').scrollTop = kept.scrollTop;
      // After a decision, the next request has taken the place of the one that was opened.
      const {id, at} = kept.opened;
      (rows().find((each) => each.dataset.key === id) ?? rows()[at])?.focus({preventScroll: true});
    },
    async refresh() {
      await Promise.all([loadWaiting(), loadRunning(), wanted.load(), loadOwn()]);
      draw();
    },
    close() {
      isClosed = true;
      kept.scrollTop = part('scroller').scrollTop;
    },
  };
}
