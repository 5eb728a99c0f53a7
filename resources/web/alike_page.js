// A batch of similar requests: its members, the requests that were pulled out of it, and one decision for all members.
import {actionOfBatch, batchPath} from './alike_requests.js';
import {get} from './api.js';
import {decideBatch} from './batch_dialog.js';
import {button, h, heading, setText, update} from './dom.js';
import {faultLine, runner} from './forms.js';
import {followInbox, onwardLink} from './inbox.js';
import {projectName} from './project_names.js';
import {maxListSize, row, section, withSummary} from './request_rows.js';
import {requesterName} from './request_text.js';
import {reloadData} from './router.js';
import {counted, visible} from './words.js';

/** @returns {Page} */
export function alikePage() {
  const query = new URLSearchParams(location.search);
  const filter = {requester_id: query.get('alike') ?? '', project_id: query.get('project') ?? '', environment: query.get('environment') ?? '',
    limit: String(maxListSize)};
  /** @type {'approve' | 'reject' | null} The dialog to open on arrival, if a button asked for one. A URL or the Back button never opens it. */
  let firstDialog = history.state;
  history.replaceState(null, '');
  /** @type {AccessRequest[]} The oldest first. */
  let members = [];
  /** @type {AccessRequest[]} */
  const voted = [];
  /** @type {Map<ReturnType<typeof section>, AccessRequest[]>} */
  let rows = new Map();
  let isDeciding = false;
  let isClosed = false;
  let lastLoad = 0;
  const title = heading('Similar requests');
  const statusLine = h('p', {class: 'note plain', role: 'status'});
  const fault = faultLine();
  const [decided, different, alike] = ['Decided', 'To review individually', 'Similar'].map(section);
  const body = h('div', {class: 'request'}, statusLine, fault, different.element, decided.element, alike.element);
  const actions = h('div', {class: 'buttons'});
  const run = runner(fault, actions);

  const decide = (/** @type {'approve' | 'reject'} */ verb) => run(async () => {
    isDeciding = true;
    const now = await decideBatch(members, verb).finally(() => isDeciding = false);
    // Discard any load that started during the voting, because it only reflects some of the votes.
    ++lastLoad;
    voted.push(...now);
    const failed = now.filter(({status}) => status === 'failed').length;
    if (now.length > 0) {
      statusLine.className = `note ${failed > 0 ? 'bad' : 'plain'}`;
      const failures = failed > 0 ? `, but ${failed} failed` : '';
      setText(statusLine, `You ${verb === 'approve' ? 'approved' : 'rejected'} ${counted(now.length, 'request')}${failures}.`);
    }
    reloadData();
  });

  /**
   * Reloads the requests that the user voted on here, because their status keeps changing until an agent has written them.
   * @returns {Promise<AccessRequest[]>}
   */
  async function findVoted() {
    if (voted.length === 0) return [];
    const since = new Date(Math.min(...voted.map((each) => Date.parse(each.created_at))) - 1).toISOString();
    /** @type {AccessRequest[]} */
    const found = await get('requests', {...filter, ...withSummary, decided_by_me: 'true', since});
    return found.filter(({id}) => voted.some((each) => each.id === id)).reverse();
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
    if (isClosed || isDeciding || load !== lastLoad) return;
    const waiting = found.filter((each) => !each.set).reverse();
    members = waiting.filter(batchPath);
    if (members.length > 0) setText(title,
      `${requesterName(members[0])} wants to ${actionOfBatch(members)} in ${visible(`${project}/${filter.environment}`)}.`);
    else if (voted.length === 0) setText(statusLine, 'No similar requests are waiting for your decision.');
    rows = new Map([[decided, done], [different, waiting.filter((each) => !members.includes(each))], [alike, members]]);
    drawRows();
    update(actions, ...members.length === 0 ? [onwardLink()] : [
      button('Reject all…', () => decide('reject'), {'aria-keyshortcuts': 'R Shift+R'}),
      button('Approve all…', () => decide('approve'), {'class': 'primary', 'aria-keyshortcuts': 'A Shift+A'})]);
    if (firstDialog && members.length > 0) decide(firstDialog);
    firstDialog = null;
  }

  return {title: 'Similar requests', layout: 'beside', content: [title, body], actions, refresh,
    requests: () => [...rows.values()].flat(),
    redraw: drawRows,
    // Update the link to the next request whenever the inbox loads, because only then is that request known.
    opened: () => followInbox(() => voted.length > 0 && members.length === 0 && update(actions, onwardLink())),
    close() {
      isClosed = true;
      followInbox(undefined);
    }};
}
