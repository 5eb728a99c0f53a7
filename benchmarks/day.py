"""Measures a working day of the large company.

    benchmarks/run day                      # 1 request a second, for two minutes
    benchmarks/run day --rate 0             # no requests: what open inboxes and waiting agents cost
    benchmarks/run day --rate 2 --raise     # raises the rate by 50 % in each step, until it no longer holds
    benchmarks/run day --full-reloads       # inboxes behave as in version 0.8, for comparing with its server

One process makes the calls of the real clients, at the moments at which they make them:

- 200 approvers have their inbox open, half in a browser and half in the console. Five serve a store, and three the whole company.
- 100 agents wait for work and send heartbeats. Each store is discovered once an hour, and the metrics are scraped every 15 seconds.
- Requests arrive at seeded random times. Each is submitted, opened, approved and executed. 30 % are reads, and 30 % need two groups.

A rate holds if no call fails and every request is executed. An overloaded server answers some calls with 503.
"""

import argparse
import asyncio
import contextlib
import gc
import itertools
import math
import os
import platform
import random
import resource
import time
from collections.abc import Awaitable
from dataclasses import dataclass

import company_rows
from day_calls import Client, Failed, Tally, Traffic
from day_clients import CLAIM, BrowserInbox, ConsoleInbox, Inbox, RunningAgent, Sbctl, every
from large_company import LargeCompany, Person, Secret, Team, add_options, large_company
from load import encode, post
from processes import resident_mib

# These are listed last because they are expected to be slow: the server holds a claim on purpose, and a company-wide approver's inbox
# returns a thousand rows.
LISTED_LAST = (CLAIM, "GET requests that wait, company")
TO_AGENT = "last approval, until the agent has the job"
TO_INBOX = "last approval, until the team's other approver has loaded the change"
TO_WIDE_INBOX = "last approval, until a company-wide approver has loaded the change"
TO_APPROVERS = "submission, until the team's approvers have loaded the request"

# With three inboxes per team and three for the whole company, these add up to 200 inboxes.
WORKING_TEAMS = 64
STORE_INBOXES = 5
SHARE_OF_READS = 0.3
SHARE_WITH_TWO_GROUPS = 0.3
# The range of time between a request appearing in an inbox and the approver opening it. The vote follows after the same delay.
THINKING_SECONDS = (0.5, 2)
# A request that takes longer than this counts as not executed.
TIMEOUT_SECONDS = 60
WARM_UP_SECONDS = 10
RAISE_FACTOR = 1.5


class Office:
    """A team whose approvers and lead have their inboxes open."""

    def __init__(self, team: Team, agent: RunningAgent, approvers: list[Inbox], lead: Inbox):
        self.team = team
        self.agent = agent
        self.approvers = approvers
        self.lead = lead
        # Use the secrets in turn, so that two requests rarely target the same one.
        self.secrets = {name: itertools.cycle(reversed(secrets)) for name, secrets in team.secrets.items()}


@dataclass
class Errand:
    """All the random choices for one request. They are drawn when it arrives, so they don't depend on the server's speed."""
    office: Office
    requester: Person
    secret: Secret
    is_read: bool
    # The last voter completes the approval.
    voters: list[Inbox]
    onlooker: Inbox
    thinking: float


@dataclass
class Step:
    """The results at one rate."""
    rate: float
    tally: Tally
    # CPU use in cores, for the server, PostgreSQL and this process.
    cpu: list[float]
    server_mib: float
    mails: int


async def ends_within(seconds: float, waiting: Awaitable[object]) -> bool:
    try:
        async with asyncio.timeout(seconds):
            await waiting
    except TimeoutError:
        return False
    return True


class Day:
    def __init__(self, company: LargeCompany, traffic: Traffic):
        self.company = company
        self.traffic = traffic
        self.random = random.Random(1)
        self.inboxes: list[Inbox] = []
        self.agents = {agent.id: RunningAgent(traffic, agent) for agent in company.agents}
        self.stores_to_discover = itertools.cycle(company.agents)
        teams = company.teams[::max(1, len(company.teams) // WORKING_TEAMS)][:WORKING_TEAMS]
        self.offices = [Office(team, self.agents[team.agent.id], [self.add_inbox(each, "team") for each in team.approvers],
                               self.add_inbox(team.lead, "team")) for team in teams]
        for agent in company.agents[:STORE_INBOXES]:
            self.add_inbox(agent.keeper, "store")
        self.wide_inboxes = [self.add_inbox(Person("staff", number), "company")
                             for number, role in enumerate(company_rows.STAFF) if role == "approver"]
        # This inbox receives events about every request, but no request needs its approval.
        self.add_inbox(company.staff["security"], "other role")

    def add_inbox(self, person: Person, reach: str) -> Inbox:
        self.inboxes.append(ConsoleInbox(self.traffic, person, reach) if len(self.inboxes) % 2 else BrowserInbox(self.traffic, person, reach))
        return self.inboxes[-1]

    async def open(self) -> None:
        """Starts all the activity that continues even without requests."""
        prometheus = Client(self.traffic)
        self.traffic.start(every(15, 0, lambda: prometheus.send(encode("GET", "/metrics", {}))))
        self.traffic.start(every(0, 0, self.note_loop_lag))
        # Open the inboxes one by one, because people don't all arrive in the same second.
        for inbox in self.inboxes:
            if not await ends_within(TIMEOUT_SECONDS, inbox.open(self.random.random())):
                raise SystemExit(f"The inbox of {inbox.person.email} has not loaded. Failed calls: {self.traffic.tally.problems or 'none'}")
        for agent in self.agents.values():
            agent.start(self.random.random())

    async def note_loop_lag(self) -> None:
        due = time.monotonic() + 0.05
        await asyncio.sleep(0.05)
        self.traffic.tally.loop_lags.append(time.monotonic() - due)

    async def discover_next_store(self) -> None:
        store = next(self.stores_to_discover).store
        job = {"job_type": "discover", "agent_scope": {"provider": "vault", "cluster_name": store},
               "payload": {"target_provider_type": "vault", "cluster_name": store}}
        with contextlib.closing(Client(self.traffic)) as client:
            await client.send(post("/api/v1/jobs", self.company.staff["admin"].headers, job))

    def draw_errand(self) -> Errand:
        office = self.random.choice(self.offices)
        has_two_groups = self.random.random() < SHARE_WITH_TWO_GROUPS
        approver, onlooker = self.random.sample(office.approvers, 2)
        return Errand(office, self.random.choice(office.team.developers), next(office.secrets["prod" if has_two_groups else "dev"]),
                      is_read=self.random.random() < SHARE_OF_READS, voters=[office.lead, approver] if has_two_groups else [approver],
                      onlooker=onlooker, thinking=self.random.uniform(*THINKING_SECONDS))

    async def run_errand(self, errand: Errand, tally: Tally) -> None:
        tally.submitted += 1
        with contextlib.closing(Sbctl(self.traffic, errand.office.team, errand.requester)) as sbctl, contextlib.suppress(TimeoutError):
            async with asyncio.timeout(TIMEOUT_SECONDS):
                request_id = await sbctl.submit(errand.secret, errand.is_read)
                deciding = self.traffic.start(self.decide(errand, request_id, tally))
                if errand.is_read:
                    is_executed = await sbctl.wait_and_reveal(request_id)
                else:
                    # sbctl doesn't wait for a change. The requester checks on it later, with another command.
                    sbctl.close()
                    await errand.office.agent.completion_of(request_id).wait()
                    is_executed = await sbctl.is_executed(request_id)
                tally.executed += is_executed
                await asyncio.wait([deciding])

    async def decide(self, errand: Errand, request_id: str, tally: Tally) -> None:
        async def note_delay(name: str, since: float, waiting: Awaitable[object]) -> None:
            await ends_within(TIMEOUT_SECONDS / 2, waiting)
            tally.delays[name].append(time.monotonic() - since)

        inboxes = [*errand.voters, errand.onlooker]
        submitted_at = time.monotonic()
        for inbox in inboxes:
            await inbox.wait_until_listed(request_id)
        tally.delays[TO_APPROVERS].append(time.monotonic() - submitted_at)
        for voter in errand.voters:
            await asyncio.sleep(errand.thinking)
            # The vote doesn't depend on these calls, so ignore failures.
            with contextlib.suppress(Failed):
                await voter.show(request_id)
            await asyncio.sleep(errand.thinking)
            # The agent can receive the job before the approver gets the response, so measure from the start of the call.
            voted_at = time.monotonic()
            await voter.approve(request_id)
        agent = errand.office.agent
        await asyncio.gather(note_delay(TO_INBOX, voted_at, errand.onlooker.wait_until_gone(request_id, voted_at)),
                             *(note_delay(TO_WIDE_INBOX, voted_at, each.wait_until_gone(request_id, voted_at)) for each in self.wide_inboxes))
        await agent.completion_of(request_id).wait()
        tally.delays[TO_AGENT].append(agent.claimed_at[request_id] - voted_at)

    async def let_requests_arrive(self, rate: float, seconds: float) -> list[asyncio.Task[None]]:
        """Starts requests at random times, regardless of how slow the server is. Returns their tasks."""
        began = time.monotonic()
        errands = []
        for moment in sorted(self.random.uniform(0, seconds) for _ in range(math.ceil(rate * seconds))):
            await asyncio.sleep(began + moment - time.monotonic())
            errands.append(self.traffic.start(self.run_errand(self.draw_errand(), self.traffic.tally)))
        await asyncio.sleep(began + seconds - time.monotonic())
        return errands

    def cpu_seconds(self) -> list[float]:
        return [*self.company.server.cpu_seconds(), time.process_time()]

    async def measure(self, rate: float, seconds: float) -> Step:
        await self.let_requests_arrive(rate, min(WARM_UP_SECONDS, seconds))
        cpu_before, mails_before = self.cpu_seconds(), self.company.mail.count
        tally = self.traffic.tally = Tally()
        discoveries = self.traffic.start(every(3600 / len(self.agents), 0, self.discover_next_store))
        errands = await self.let_requests_arrive(rate, seconds)
        discoveries.cancel()
        cpu = [(after - before) / seconds for before, after in zip(cpu_before, self.cpu_seconds())]
        server_mib, mails = resident_mib(self.company.server.pid), self.company.mail.count - mails_before
        if errands:
            await asyncio.wait(errands)
        self.traffic.tally = Tally()
        return Step(rate, tally, cpu, server_mib, mails)


def percentile(times: list[float], share: float) -> float:
    return sorted(times)[math.ceil(len(times) * share) - 1] if times else math.inf


def in_ms(times: list[float]) -> str:
    """Returns the cells for p50, p99 and the longest time."""
    return " | ".join(f"{percentile(times, share) * 1000:,.0f}" for share in (0.5, 0.99, 1))


def faults_of(tally: Tally) -> list[str]:
    faults = [f"{kind}: {count} failed, the first with {tally.problems[kind]}" for kind, count in tally.failures.items()]
    if tally.executed < tally.submitted:
        faults.append(f"{tally.submitted - tally.executed} requests are not executed")
    return faults


def report(step: Step) -> str:
    tally = step.tally
    lines = [f"\n{step.rate:g} requests a second, in milliseconds:\n",
             "| call | count | p50 | p99 | max | failed |", "|---|---|---|---|---|---|"]
    for kind, times in sorted(tally.calls.items(), key=lambda row: (row[0] in LISTED_LAST, -percentile(row[1], 0.99))):
        lines.append(f"| {kind} | {len(times):,} | {in_ms(times)} | {tally.failures[kind]} |")
    if tally.submitted:
        lines += ["", "| from | count | p50 | p99 | max |", "|---|---|---|---|---|"]
        for name in (TO_AGENT, TO_INBOX, TO_WIDE_INBOX, TO_APPROVERS):
            times = tally.delays[name]
            lines.append(f"| {name} | {len(times):,} | {in_ms(times)} |")
    server, database, generator = step.cpu
    return "\n".join([
        *lines, "",
        f"Requests: {tally.executed:,} of {tally.submitted:,} executed. Mails: {step.mails:,} delivered while requests arrived.",
        f"CPU in cores: server {server:.3f}, PostgreSQL {database:.3f}, generator {generator:.2f}. The server has {step.server_mib:.0f} MiB.",
        f"The generator's event loop lags by {percentile(tally.loop_lags, 0.99) * 1000:.0f} ms (p99), and by "
        f"{percentile(tally.loop_lags, 1) * 1000:.0f} ms at most. All times include that lag."])


async def run_steps(company: LargeCompany, options: argparse.Namespace) -> list[Step]:
    """Runs the steps, up to and including the first whose rate can't be sustained, and returns them."""
    steps: list[Step] = []
    async with asyncio.TaskGroup() as tasks:
        day = Day(company, Traffic(company.port, tasks, options.full_reloads))
        print(f"{os.cpu_count()} cores, {platform.platform()}; {company.describe()}; {len(day.inboxes)} inboxes, {len(day.agents)} agents\n"
              f"server: PID {company.server.pid}, {resident_mib(company.server.pid):.0f} MiB; generator: PID {os.getpid()}; "
              f"PostgreSQL: PID {company.server.postmaster}, {company.server.owner}", flush=True)
        await day.open()
        while not steps or options.raises and not faults_of(steps[-1].tally):
            rate = float(f"{options.rate * RAISE_FACTOR ** len(steps):.3g}")
            print(f"\nMeasuring {rate:g} requests a second for {options.seconds:g} s, after a warm-up", flush=True)
            steps.append(await day.measure(rate, options.seconds))
            print(report(steps[-1]), flush=True)
        # Keep cancelling, because a task misses its cancellation if one of its calls fails at the same moment.
        while others := asyncio.all_tasks() - {asyncio.current_task()}:
            for task in others:
                task.cancel()
            await asyncio.wait(others, timeout=1)
    return steps


def positive(text: str) -> float:
    if not 0 < float(text) < math.inf:
        raise argparse.ArgumentTypeError("must be a number above 0")
    return float(text)


def not_negative(text: str) -> float:
    if not 0 <= float(text) < math.inf:
        raise argparse.ArgumentTypeError("must be 0 or a number above 0")
    return float(text)


def main() -> None:
    parser = argparse.ArgumentParser()
    add_options(parser)
    parser.add_argument("--seconds", type=positive, default=120, help="for each rate, after a warm-up")
    parser.add_argument("--rate", type=not_negative, default=1, help="requests a second; 0 measures what open windows and agents cost")
    parser.add_argument("--raise", dest="raises", action="store_true", help="raises the rate in steps until a call or a request fails")
    parser.add_argument("--full-reloads", action="store_true", help="inboxes reload every row after an event, as in version 0.8")
    options = parser.parse_args()
    if options.raises and not options.rate:
        parser.error("--raise needs a rate above 0")
    # The clients need more connections than the usual limit of 1,024 open files allows.
    _, most_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (most_files, most_files))
    with large_company(options.programs, options.size, options.keep) as company:
        # Otherwise the garbage collector would stall the event loop while it scans all the people and secrets.
        gc.freeze()
        *held, last = asyncio.run(run_steps(company, options))
    faults = faults_of(last.tally)
    print("\n  ".join([f"\nFailed at {last.rate:g} requests a second:", *faults]) if faults else "\nNothing failed.")
    if held:
        print(f"\nThe highest rate that held is {held[-1].rate:g} requests a second.")
    elif faults:
        raise SystemExit(1)


if __name__ == "__main__":
    main()
