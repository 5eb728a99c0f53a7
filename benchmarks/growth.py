"""Compares the CPU time of each daily call in a large company and in one a tenth of its size.

A call's cost should depend on its response, not on the company's size. Only searches, reports, the coverage, some sweeps, and company-wide
lists or totals may grow with it. Each call is sent on its own to an idle server. The last rows measure the sweepers and the emails.

A single row can miss its limit by chance. Repeat it with more rounds: `--only "two groups,overview" --rounds 200`.
"""

import argparse
import contextlib
import os
import platform
import sys
import time
from collections.abc import Iterator
from typing import Any

from daily_calls import Scene, Scenario, scenarios
from harness import psql
from large_company import add_options, large_company
from load import TIMEOUT_SECONDS
from processes import RESTING
from visit import Expect, Samples, Visit

MAX_RATIO = 2
# The tolerance for a cost that may grow in proportion to the company or the response.
SLACK = 1.5
# Names and counts have more digits in a larger company.
MAX_SIZE_RATIO = 1.25
# PostgreSQL may change a prepared statement's plan on its sixth run.
WARM_UP_ROUNDS = 6
# With the minimum number of connections, the server has a single worker for calls, so a short warm-up is enough.
SETTINGS: dict[str, Any] = RESTING | {"DATABASE_MAX_CONNS": "10"}
# These sweepers check every open request, and a larger company has more. tst_list_plans checks that they don't read the history.
WITH_OPEN_WORK = {"SB_METRICS_REFRESH", "SB_WORKER_REQUESTS_EXPIRED_INTERVAL"}
MAILS = "a submission with its mails"
SUBMISSIONS = 18

# A row's name, what to expect, and the samples for the small and the large company.
Row = tuple[str, Expect, Samples, Samples]


def play(scenario: Scenario, visits: list[Visit], rounds: int) -> Iterator[Row]:
    for count in (WARM_UP_ROUNDS, rounds):
        for visit in visits:
            visit.begin()
        for number in range(count):
            for visit in reversed(visits) if number % 2 else visits:
                scenario.play(visit)
    small, large = visits
    for step, samples in small.samples.items():
        yield f"{scenario.name}: {step}" if step else scenario.name, scenario.expect, samples, large.samples[step]


def restart(visits: list[Visit], **settings: str) -> None:
    for visit in visits:
        visit.company.server.restart(**settings)
        visit.company.send_heartbeats()
    for visit in visits:
        visit.begin()
        # Every sweeper runs once at startup, so wait for them to finish.
        visit.cpu_at_rest(0.3)


def idle_second(name: str, visits: list[Visit], settings: dict[str, str], seconds: int, rounds: int) -> Row:
    """Measures both servers at once while they get no calls. Each round lasts `seconds`, long enough for this row's sweepers to run."""
    restart(visits, **settings)
    small, large = Samples(), Samples()
    for _ in range(rounds):
        for visit in visits:
            visit.begin()
        before = [visit.cpu() for visit in visits]
        time.sleep(seconds)
        for samples, visit, first in zip((small, large), visits, before):
            samples.add(first, visit.cpu(), 0, seconds)
    # Other sweepers and PostgreSQL's own processes inflate some rounds, so use the cheapest one.
    for samples in (small, large):
        samples.server, samples.database = [min(samples.server)], [min(samples.database)]
    return name, Expect.SEARCH if WITH_OPEN_WORK & settings.keys() else Expect.SAME, small, large


def mails(visit: Visit) -> Samples:
    """Measures submissions including their emails. The sample's size is the number of emails."""
    server, sink = visit.company.server, visit.company.mail
    psql(server.owner, "DELETE FROM notification_outbox")
    restart([visit], SB_WORKER_NOTIFICATIONS_INTERVAL="200ms")
    before, earlier = server.cpu_seconds(), sink.count
    for _ in range(SUBMISSIONS):
        Scene(visit, "prod").submit(None)
    deadline = time.monotonic() + TIMEOUT_SECONDS
    count = earlier
    # Watch the mail sink, because querying the database would add to its CPU time.
    while count == earlier or count != sink.count:
        if time.monotonic() > deadline:
            raise SystemExit("The mails do not arrive.")
        count = sink.count
        time.sleep(1)
    samples = Samples()
    samples.add(before, server.cpu_seconds(), count - earlier, SUBMISSIONS)
    return samples


def measure(visits: list[Visit], options: argparse.Namespace) -> Iterator[Row]:
    def is_wanted(name: str) -> bool:
        return any(word in name for word in options.only)

    heartbeats_at = time.monotonic()
    for scenario in scenarios():
        if time.monotonic() > heartbeats_at + 60:
            heartbeats_at = time.monotonic()
            for visit in visits:
                visit.company.send_heartbeats()
        if is_wanted(scenario.name):
            yield from play(scenario, visits, options.rounds)
    # Pending emails would add noise to the sweepers' rows.
    for visit in visits:
        psql(visit.company.server.owner, "DELETE FROM notification_outbox")
    if is_wanted(name := "an idle second, with only the sweepers that have no setting"):
        yield idle_second(name, visits, {}, seconds=5, rounds=3)
    for setting in RESTING:
        if is_wanted(name := f"an idle second with `{setting}=1s`"):
            yield idle_second(name, visits, {setting: "1s"}, seconds=2, rounds=4)
    if is_wanted(MAILS):
        small, large = map(mails, visits)
        yield MAILS, Expect.SAME, small, large


def judge(expect: Expect, small: Samples, large: Samples, scale: float) -> tuple[float, float, str]:
    """Returns the ratio of the CPU times, its limit, and a description of any failure."""
    ratio = sum(large.milliseconds()) / sum(small.milliseconds())
    size_ratio = max(1, large.size()) / max(1, small.size())
    limit = max(MAX_RATIO, SLACK * {Expect.SEARCH: scale, Expect.WHOLE: size_ratio}.get(expect, 1))
    if any(each.is_empty != (expect == Expect.EMPTY) for each in (small, large)):
        return ratio, limit, "not empty" if expect == Expect.EMPTY else "empty"
    if expect == Expect.SAME and not 1 / MAX_SIZE_RATIO <= size_ratio <= MAX_SIZE_RATIO:
        return ratio, limit, "unequal answers"
    return ratio, limit, "missed" if ratio > limit else ""


def read_options() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="benchmarks/run growth")
    add_options(parser)
    parser.add_argument("--only", metavar="WORD,…", type=lambda text: text.split(","), default=[""],
                        help="runs the reads and scenarios with one of these words in their name")
    parser.add_argument("--rounds", type=int, default=5)
    options = parser.parse_args()
    if options.rounds < 1:
        parser.error("--rounds must be above 0.")
    return options


def main() -> None:
    options = read_options()
    faults = []
    with contextlib.ExitStack() as stack:
        small, large = (stack.enter_context(large_company(options.programs, size, options.keep, **SETTINGS))
                        for size in (options.size / 10, options.size))
        visits = [Visit(small), Visit(large)]
        for visit in visits:
            visit.cpu_at_rest(0.3)
        print(f"large: PostgreSQL has PID {large.server.postmaster} at {large.server.owner}, sb-server {large.server.pid}", file=sys.stderr)
        print(f"{os.cpu_count()} cores, {platform.platform()}; CPU time in ms as server + PostgreSQL, medians of {options.rounds} rounds\n"
              f"small: {small.describe()}\nlarge: {large.describe()}\n\n"
              "| call | small | large | ratio | limit | answers, bytes | |\n|---|---|---|---|---|---|---|", flush=True)
        for name, expect, *samples in measure(visits, options):
            ratio, limit, fault = judge(expect, samples[0], samples[1], len(large.teams) / len(small.teams))
            times = " | ".join("{:.1f} + {:.1f}".format(*each.milliseconds()) for each in samples)
            sizes = " / ".join(f"{each.size():,}" for each in samples)
            print(f"| {name} | {times} | {ratio:.1f} | {limit:.0f} | {sizes} | {fault and f'**{fault}**'} |", flush=True)
            faults.append(fault)
    if not faults:
        raise SystemExit("\nNo call has one of these words in its name.")
    if any(faults):
        raise SystemExit(f"\nMissed: {sum(map(bool, faults))} of {len(faults)}.")
    print(f"\nAll {len(faults)} kept their limit.")


if __name__ == "__main__":
    main()
