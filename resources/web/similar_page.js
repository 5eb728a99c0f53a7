// Similar requests: those that can be decided with one confirmation, those that need their own, and those that were just decided.
import {get} from './api.js';
import {decide} from './decision.js';
import {button, h, heading, setText, update} from './dom.js';
import {faultLine, runner} from './forms.js';
import {rowKeyOf, similarAction} from './group_rows.js';
import {followInbox, onwardLink} from './inbox.js';
import {projectName} from './project_names.js';
import {maxListSize, row, section, withSummary} from './request_rows.js';
import {requesterName} from './request_text.js';
import {reloadData} from './router.js';
import {maxSetSize} from './sets.js';
import {counted, visible} from './words.js';

/** @returns {Page} */
export function similarPage() {
  const query = new URLSearchParams(location.search);
  const filter = {requester_id: query.get('similar') ?? '', project_id: query.get('project') ?? '', environment: query.get('environment') ?? '',
    limit: String(maxListSize)};
  /** @type {'approve' | 'reject' | null} The dialog to open on arrival, if a button asked for one. A URL or the Back button never opens it. */
  let firstDialog = history.state;
  history.replaceState(null, '');
  /** @type {AccessRequest[]} The oldest first. */
  let members = [];
  /** @type {Record<'approve' | 'reject', AccessRequest[]>} The requests that were decided on this page. */
  const votes = {approve: [], reject: []};
  const voted = () => [...votes.approve, ...votes.reject];
  /** @type {Map<ReturnType<typeof section>, AccessRequest[]>} */
  let rows = new Map();
  let isClosed = false;
  let lastLoad = 0;
  const title = heading('Similar requests');
  const statusLine = h('p', {class: 'note neutral', role: 'status'});
  const fault = faultLine();
  const [decided, different, similar] = ['Decided', 'To review individually', 'Similar'].map(section);
  const body = h('div', {class: 'request'}, statusLine, fault, different.element, decided.element, similar.element);
  const actions = h('div', {class: 'buttons'});
  const run = runner(fault, actions);

  const decideAll = (/** @type {'approve' | 'reject'} */ action) => run(async () => {
    const note = members.length > maxSetSize ? `Showing the oldest ${maxSetSize} of ${members.length}.` : '';
    votes[action].push(...await decide(action, members.slice(0, maxSetSize).map(({id}) => id), {note}));
    // Discard any load that started before the decision.
    ++lastLoad;
    reloadData();
  });

  /**
   * @param {AccessRequest[]} done The current state of the requests that were decided on this page.
   * @param {string} place
   */
  function drawOutcome(done, place) {
    const subject = members.length > 0 ? members : done;
    const verb = members.length > 0 ? 'wants' : 'requested';
    if (subject.length > 0) setText(title, `${requesterName(subject[0])} ${verb} to ${similarAction(subject)} in ${place}.`);
    const failed = done.filter(({status}) => status === 'failed').length;
    const counts = [votes.approve.length > 0 && `approved ${counted(votes.approve.length, 'request')}`,
      votes.reject.length > 0 && `rejected ${counted(votes.reject.length, 'request')}`].filter(Boolean).join(' and ');
    statusLine.className = `note ${failed > 0 ? 'bad' : 'neutral'}`;
    if (counts) setText(statusLine, `You ${counts}${failed > 0 ? `, but ${failed} failed` : ''}.`);
    else setText(statusLine, members.length === 0 ? 'No similar requests are waiting for your decision.' : '');
  }

  /**
   * Reloads the requests that the user voted on here, because their status keeps changing until an agent has written them.
   * @returns {Promise<AccessRequest[]>}
   */
  async function findVoted() {
    if (voted().length === 0) return [];
    const since = new Date(Math.min(...voted().map((each) => Date.parse(each.created_at))) - 1).toISOString();
    /** @type {AccessRequest[]} */
    const found = await get('requests', {...filter, ...withSummary, decided_by_me: 'true', since});
    return found.filter(({id}) => voted().some((each) => each.id === id)).reverse();
  }

  function drawRows() {
    for (const [{element, list}, requests] of rows) {
      element.hidden = requests.length === 0;
      update(list, ...requests.map((each) => row(each)));
    }
  }

  async function refresh() {
    const load = ++lastLoad;
    /** @type {[AccessRequest[], AccessRequest[], string]} */
    const [found, done, project] = await Promise.all([get('requests', {...filter, ...withSummary, may_decide: 'true'}), findVoted(),
      projectName(filter.project_id)]);
    if (isClosed || load !== lastLoad) return;
    const waiting = found.filter((each) => !each.set).reverse();
    members = waiting.filter(rowKeyOf);
    drawOutcome(done, visible(`${project}/${filter.environment}`));
    rows = new Map([[decided, done], [different, waiting.filter((each) => !members.includes(each))], [similar, members]]);
    drawRows();
    update(actions, ...members.length === 0 ? [onwardLink()] : [
      button('Reject all…', () => decideAll('reject'), {'aria-keyshortcuts': 'R Shift+R'}),
      button('Approve all…', () => decideAll('approve'), {'class': 'primary', 'aria-keyshortcuts': 'A Shift+A'})]);
    if (firstDialog && members.length > 0) decideAll(firstDialog);
    firstDialog = null;
  }

  return {title: 'Similar requests', layout: 'beside', content: [title, body], actions, refresh,
    requests: () => [...rows.values()].flat(),
    redraw: drawRows,
    // Update the link to the next request whenever the inbox loads, because only then is that request known.
    opened: () => followInbox(() => voted().length > 0 && members.length === 0 && update(actions, onwardLink())),
    close() {
      isClosed = true;
      followInbox(undefined);
    }};
}
