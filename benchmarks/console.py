"""Runs the benchmark of the console after benchmarks/run has built it. See benchmarks/README.md."""

import argparse
import os
import statistics
import subprocess
import tempfile
import time

from processes import MeasuredServer

AIMS = {"start": 1000, "filter": 100, "gap": 100, "memory": 150}


def bench(programs, *arguments):
    done = subprocess.run([os.path.join(programs, "sb-bench-console"), *map(str, arguments)],
                          text=True, capture_output=True)
    if done.returncode != 0:
        raise SystemExit(f"sb-bench-console {arguments[0]}: {done.stderr}")
    return [float(figure) for figure in done.stdout.split()]


def report(name, values, unit, aim):
    median = statistics.median(values)
    verdict = "" if aim is None else f"   aim {aim}: {'met' if median <= aim else 'missed'}"
    print(f"  {name:44} {median:7.0f} {unit} ({min(values):.0f} to {max(values):.0f}){verdict}")


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--programs", required=True)
    parser.add_argument("--rounds", type=int, default=7)
    parser.add_argument("--rows", type=int, default=100_000)
    parser.add_argument("--idle-seconds", type=int, default=10)
    given = parser.parse_args()

    starts = [bench(given.programs, "login", time.monotonic() * 1000)[0] for _ in range(given.rounds)]
    report("start to a login that can be typed into", starts, "ms", AIMS["start"])
    # The inbox sorts up to 5,000 rows and folds them into sets.
    for what, title, rows, last_step in (
            ("filter", "a table", given.rows, "in the order of a column of text"),
            ("inbox", "an inbox", given.rows, "the last row selected"),
            ("inbox", "an inbox", min(given.rows, 5000), "the last row selected")):
        first, further, back, last, gap = zip(*(bench(given.programs, what, rows) for _ in range(given.rounds)))
        print(f"  {title} of {rows:,} rows:")
        report("first letter of a filter", first, "ms", AIMS["filter"])
        report("further letters", further, "ms", AIMS["filter"])
        report("the filter cleared", back, "ms", AIMS["filter"])
        report(last_step, last, "ms", None)
        report("longest time without handling an event", gap, "ms", AIMS["gap"])
    with tempfile.TemporaryDirectory(prefix="sb-bench-") as directory:
        server = MeasuredServer(given.programs, directory)
        try:
            who = server.users["approver"]
            memory = bench(given.programs, "idle", server.url, who["email"], who["password"],
                           given.idle_seconds)
        finally:
            server.stop()
    report("resident memory, logged in and left alone", memory, "MiB", AIMS["memory"])


if __name__ == "__main__":
    main()
