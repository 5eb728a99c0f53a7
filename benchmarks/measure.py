"""Compares the server with a baseline in one run.

It compares the CPU time of a call, in the server and in PostgreSQL. benchmarks/run names and builds the baseline. The result is the
baseline's time divided by ours, so 1.2 means that the baseline needs a fifth more. A floor is the lowest ratio that passes.

Both servers get the same data through the API, and the calls of our clients over 8 connections. After a round to warm up, they take
turns, so a busy machine affects both. A round has a fixed number of calls, so both databases grow alike.

    read, submit, approve   read a pending change, submit one with 3 values, or give the approval that completes it
    set                     preview and approve a set of 50. Its baseline is the same server with 50 similar requests
    list, summaries         list 50 pending changes, without and with summaries
    claim                   an agent claims a job and completes it, without fetching the values
    whole                   a change from submission to completion (whole_changes.py). Also shows its calls and database round trips
    crowd                   `read`, while another secret has 8,000 open changes. Its baseline is the same server without them
    bulk                    the time of an agent's report of 50,000 secrets in one call
    herd                    claims per second and CPU use while 1,000 agents ask for work without a pause. The server must pace them
    memory                  resident memory after the start
    large-…                 calls in the large company with 40,000 requests. Their floors hold only for size 1
    large-rules             the lint, after each team has added two rules that select by project
    large-discovery         has a company of at most size 0.04, with 6,000 requests
    large-series            a dry run and an `apply` of 100 policies must be complete
    large-preview, -save    edit the rule for one team's folder as the console does, making it stricter and weaker in turn
    growth-preview, -save   the same calls. Their baseline is the same server with a tenth of the company

To profile, add `--only submit --alone --rounds 30`. That prints the PIDs of the server and of PostgreSQL for `perf record -p`.
"""

import argparse
import contextlib
import math
import os
import platform
import resource
import statistics
import sys
import tempfile
import time
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any

from cases import CASES, Case, Program, Setup, changes_in, large, running, series_of_policies
from large_company import add_options
from load import CONNECTIONS, Caller, Round, drive, encode, post, send, send_all, senders
from processes import MeasuredServer, resident_mib
from small_company import Company

MAX_MEMORY_MIB = 48
IDLE_AGENTS = 1000
# The server paces idle agents to 200 claims a second (server/execution/idle_agents.h).
MIN_HERD_CLAIMS, MAX_HERD_CLAIMS = 100, 220
MAX_HERD_CORES = 0.6
MAX_LARGE_SUBMIT_MS = 50
BULK_SECRETS = 50_000
MAX_BULK_SECONDS = 60
SERIES = 100


@dataclass
class Side:
    """One of the two servers in a comparison, and the measurements from its rounds."""

    server: MeasuredServer
    callers: Round
    calls: int
    rates: list[float] = field(default_factory=list)
    # The microseconds per call in each round.
    server_cpu: list[float] = field(default_factory=list)
    database_cpu: list[float] = field(default_factory=list)
    # The HTTP calls and database round trips of all rounds.
    responses: int = 0
    round_trips: int = 0

    def counting(self, caller: Caller) -> Caller:
        with contextlib.suppress(StopIteration):
            call = next(caller)
            while True:
                body = yield call
                self.responses += 1
                call = caller.send(body)

    def run_round(self) -> None:
        callers = [self.counting(caller) for caller in self.callers(self.calls)]
        trips_before = self.server.round_trips()
        before = self.server.cpu_seconds()
        self.rates.append(self.calls / drive(self.server.port, callers))
        after = self.server.cpu_seconds()
        self.server_cpu.append((after[0] - before[0]) * 1e6 / self.calls)
        self.database_cpu.append((after[1] - before[1]) * 1e6 / self.calls)
        self.round_trips += self.server.round_trips() - trips_before

    def costs(self, counted: tuple[Program, ...]) -> list[float]:
        times = {"server": self.server_cpu, "database": self.database_cpu}
        return [sum(parts) for parts in zip(*(times[program] for program in counted))]

    def steps(self) -> str:
        jobs = self.calls * len(self.rates)
        return f"{self.responses / jobs:.1f} calls and {self.round_trips / jobs:.1f} database round trips"

    def cells(self) -> str:
        return "{:,.0f} | {:,.0f} + {:,.0f}".format(*(statistics.median(each) for each in (self.rates, self.server_cpu, self.database_cpu)))


def setup_of(options: argparse.Namespace) -> Setup:
    return Setup(options.programs, options.size, options.keep)


def compare(case: Case[Any], options: argparse.Namespace) -> bool:
    """Prints one row of the table. Returns False if the floor is missed."""
    setups = [(setup_of(options), case.prepare)]
    if not options.alone:
        # The baseline can't read a later version's tables, so it seeds its own copy of the same rows.
        other = Setup(options.baseline, options.size, os.path.join(options.keep, "baseline"))
        if case.prepare_baseline:
            other = Setup(options.programs, options.size * case.baseline_scale, options.keep)
        setups.append((other, case.prepare_baseline or case.prepare))
    # With a fixed number of calls, both servers' tables grow at the same rate.
    batch = case.batch or 1
    calls = math.ceil(case.rate * options.seconds / batch) * batch
    with contextlib.ExitStack() as stack:
        sides = []
        for setup, prepare in setups:
            company = stack.enter_context(case.start(setup))
            sides.append(Side(company.server, prepare(company, calls * (options.rounds + 1)), calls))
        # A warm-up round opens the database connections and prepares the statements.
        for side in sides:
            drive(side.server.port, side.callers(calls))
        if options.alone:
            server = sides[0].server
            print(f"measuring now: sb-server has PID {server.pid}, PostgreSQL {server.postmaster} at {server.owner}", file=sys.stderr)
        for number in range(options.rounds):
            for side in reversed(sides) if number % 2 else sides:
                side.run_round()
    title = case.title + (": " + ", baseline ".join(side.steps() for side in sides) if case.batch else "")
    if options.alone:
        print(f"| {case.name} | {title} | {sides[0].cells()} | | | | |", flush=True)
        return True
    now, baseline = sides
    ratios = [theirs / ours for ours, theirs in zip(now.costs(case.counted), baseline.costs(case.counted))]
    ratio = round(statistics.median(ratios), 2)
    print(f"| {case.name} | {title} | {now.cells()} | {baseline.cells()} | **{ratio:.2f}** ({min(ratios):.2f}–{max(ratios):.2f}) "
          f"| {case.floor}{'' if ratio >= case.floor else ', missed'} |", flush=True)
    return ratio >= case.floor


def memory(options: argparse.Namespace) -> bool:
    with running(options.programs) as server:
        time.sleep(2)
        resident = resident_mib(server.pid)
    print(f"\nResident memory after the start: **{resident:.1f} MiB** (limit: {MAX_MEMORY_MIB}).", flush=True)
    return resident < MAX_MEMORY_MIB


def p99(port: int, calls: Iterator[bytes], seconds: float) -> float:
    """Returns the p99 in milliseconds for a user who makes these calls."""
    times = []
    end = time.perf_counter() + seconds

    def user() -> Caller:
        while (began := time.perf_counter()) < end:
            yield next(calls)
            times.append((time.perf_counter() - began) * 1000)

    drive(port, [user()])
    return sorted(times)[int(len(times) * 0.99)]


def herd(options: argparse.Namespace) -> bool:
    """Measures the load from agents that have no work and ask again immediately."""
    _, max_files = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (max_files, max_files))
    with running(options.programs) as server:
        company = Company(server)
        claims = [encode("POST", path + "/jobs/claim", headers, {}) for path, headers in (company.add_agent("file") for _ in range(IDLE_AGENTS))]
        company.analyze()
        # An agent's first claim costs several times as much as later ones.
        send_all(server.port, claims)
        # The wall-clock time and CPU time at the start and end of the measurement.
        marks: list[tuple[float, float]] = []
        seconds = options.seconds * options.rounds
        warming_up, measured = len(claims), 0

        def agent(claim: bytes) -> Caller:
            nonlocal warming_up, measured
            # All agents start at once, so the first claims only fill the queue.
            yield claim
            warming_up -= 1
            while len(marks) < 2:
                if marks:
                    measured += 1
                if (not marks and warming_up == 0) or (marks and time.perf_counter() >= marks[0][0] + seconds):
                    marks.append((time.perf_counter(), sum(server.cpu_seconds())))
                yield claim

        drive(server.port, map(agent, claims))
    (began, cpu_before), (ended, cpu_after) = marks
    rate, cores = measured / (ended - began), (cpu_after - cpu_before) / (ended - began)
    print(f"\nWhile {IDLE_AGENTS:,} agents ask for work without a pause, the server handles **{rate:.0f} claims per second** "
          f"(expected: {MIN_HERD_CLAIMS} to {MAX_HERD_CLAIMS}), using **{cores:.2f} cores** with PostgreSQL (limit: {MAX_HERD_CORES}).", flush=True)
    return MIN_HERD_CLAIMS <= rate <= MAX_HERD_CLAIMS and cores <= MAX_HERD_CORES


def large_submit(options: argparse.Namespace) -> bool:
    """Measures how long one person waits for a submission."""
    with large(setup_of(options)) as company:
        changes = changes_in(company, "dev")
        p99(company.port, changes, options.seconds)
        took = p99(company.port, changes, options.seconds * options.rounds)
    print(f"\np99 of a submission in the large company: **{took:.1f} ms** (limit: {MAX_LARGE_SUBMIT_MS}).", flush=True)
    return took < MAX_LARGE_SUBMIT_MS


def large_series(options: argparse.Namespace) -> bool:
    """Checks that a long series finishes within the server's time limit."""
    with large(setup_of(options)) as company:
        admin, body = company.staff["admin"].headers, next(series_of_policies(company, SERIES))
        responses = send(company.port, encode("POST", "/api/v1/dry-run", {**admin, "Prefer": "lint-once"}, body))["answers"]
        tried = sum(response["status"] == 201 for response in responses)
        print(f"\nA dry run has tried **{tried} of {SERIES}** policies.", flush=True)
        if tried < SERIES:
            return False
        took = drive(company.port, senders([post("/api/v1/apply", admin, body)])[:1])
    print(f"`apply` has saved them in **{took:.1f} s**.", flush=True)
    return True


def bulk(options: argparse.Namespace) -> bool:
    """Measures an agent's report of a whole store in one call, first with new secrets and then with known ones."""
    items = [{"secret_ref": f"team/{number:06}/db", "labels": {"team": f"t{number % 50}", "tier": "gold"}, "version": "7",
              "created_at_source": "2026-01-02T03:04:05Z"} for number in range(BULK_SECRETS)]
    report = {"cluster_name": "eu", "provider_type": "vault", "items": items}
    with running(options.programs) as server:
        company = Company(server)
        call = encode("POST", company.agent_path + "/secrets/bulk", company.agent, report)
        # Use a single connection, because the server would close idle ones in the meantime.
        times = [drive(server.port, senders([call])[:1]) for _ in range(2)]
    print(f"\nA report of {BULK_SECRETS:,} secrets: **{times[0]:.1f} s**, and **{times[1]:.1f} s** when they are known "
          f"(limit: {MAX_BULK_SECONDS}).", flush=True)
    return max(times) < MAX_BULK_SECONDS


CHECKS = {"large-submit": large_submit, "large-series": large_series, "bulk": bulk, "herd": herd, "memory": memory}


def read_options() -> argparse.Namespace:
    names = [case.name for case in CASES] + list(CHECKS)
    parser = argparse.ArgumentParser(prog="benchmarks/run")
    add_options(parser)
    parser.add_argument("--baseline")
    parser.add_argument("--alone", action="store_true")
    parser.add_argument("--seconds", type=float, default=1)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--only", type=lambda text: text.split(","), default=names)
    options = parser.parse_args()
    if unknown := set(options.only) - set(names):
        parser.error(f"unknown case “{unknown.pop()}”. Use {', '.join(names)}.")
    if options.rounds < 1 or options.seconds <= 0:
        parser.error("--rounds and --seconds must be above 0.")
    if not options.baseline and not options.alone:
        parser.error("Add --baseline DIR or --alone.")
    return options


def main() -> None:
    options = read_options()
    print(f"{os.cpu_count()} cores, {platform.platform()}, {CONNECTIONS} connections, medians of {options.rounds} rounds")
    cases = [case for case in CASES if case.name in options.only]
    if cases:
        print("\n| case | call | calls/s | CPU in µs | baseline, calls/s | baseline, CPU in µs | ratio | floor |\n"
              "|---|---|---|---|---|---|---|---|", flush=True)
    with tempfile.TemporaryDirectory(prefix="sb-seeded-") as seeded:
        # Each large case starts from a copy of the same data.
        options.keep = options.keep or seeded
        missed = [case.name for case in cases if not compare(case, options)]
        missed += [name for name, check in CHECKS.items() if name in options.only and not check(options)]
    if missed:
        raise SystemExit(f"\nMissed: {', '.join(missed)}.")
    print("\nNo floor was checked." if options.alone else "\nNothing was missed.")


if __name__ == "__main__":
    main()
