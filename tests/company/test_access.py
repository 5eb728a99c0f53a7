#!/usr/bin/env python3
"""The scene for access: random changes of grants, accounts, groups and rules, and four judges of what people can then do.

Without options, it runs the fixed seeds, and the scenarios in access/scenarios.py. access/README.md explains it.
"""

import argparse
import itertools
import os
import random
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from access.runs import KINDS_OF_STEPS, AccessSimulation
from access.scene import Foundation
from access.scenarios import SCENARIOS
from simulation import shrink
from test_company import print_now

# With the scenarios, these take every kind of step. A change of the steps or their weights makes other runs of them.
FIXED_SEEDS = [23]
SCENES_AT_ONCE = 3


def describe(run):
    return "\n".join(["", *run.commands, "", run.text, "", "The same steps for access/scenarios.py:",
                      f'("{run.type}", [{", ".join(map(str, run.steps))}])', ""])


def run_seeds(simulation, pool, seeds, seconds):
    """Returns the runs. After a failure, no further seed begins."""
    runs, end, waiting = [], time.monotonic() + seconds, iter(seeds)

    def take_seeds(_):
        while not any(run.broken for run in runs) and time.monotonic() < end and (seed := next(waiting, None)) is not None:
            run = simulation.run_seed(seed)
            print_now(f"seed {seed}: {len(run.steps)} steps ({run.type})"
                      + (f"\n    FAILED. To repeat it, use --seed {seed}\n{run.text}" if run.broken else ""))
            runs.append(run)
    list(pool.map(take_seeds, range(SCENES_AT_ONCE)))
    return runs


def run_scenario(simulation, style, steps):
    run = simulation.replay(style, steps)
    if not run.broken and run.steps != steps:
        run.broken, run.text = "trouble", "Only these steps of the story are possible."
    if run.broken:
        print_now(f"FAILED: a story\n{describe(run)}")
    return run


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    chosen = parser.add_mutually_exclusive_group()
    chosen.add_argument("--seed", type=int, nargs="+", help="run only these seeds")
    chosen.add_argument("--seconds", type=int, help="run new seeds for this time. SB_TEST_SEED is the first")
    options = parser.parse_args()
    seeds = itertools.count(int(os.environ.get("SB_TEST_SEED", random.randrange(2**30)))) if options.seconds else options.seed or FIXED_SEEDS

    foundation = Foundation()
    try:
        simulation = AccessSimulation(foundation)
        with ThreadPoolExecutor(SCENES_AT_ONCE) as pool:
            scenarios = list(pool.map(lambda scenario: run_scenario(simulation, *scenario), SCENARIOS if seeds is FIXED_SEEDS else []))
            if any(run.broken for run in scenarios):
                return 1
            runs = run_seeds(simulation, pool, seeds, options.seconds or float("inf"))
        if failed := [run for run in runs if run.broken]:
            run = min(failed, key=lambda each: len(each.steps))
            # Each replay of a program that hangs would take minutes.
            if run.broken != "trouble":
                print_now(f"Shrinking {len(run.steps)} steps …")
                run = shrink(run, partial(simulation.replay, run.type))
            print_now(describe(run))
            return 1
        untaken = set(KINDS_OF_STEPS) - {type(step) for run in scenarios + runs for step in run.steps}
        if untaken and seeds is FIXED_SEEDS:
            names = ", ".join(sorted(kind.__name__ for kind in untaken))
            print_now(f"FAILED: no fixed seed or story takes these steps: {names}. Choose other seeds.")
            return 1
        return 0
    finally:
        foundation.database.drop()
        foundation.empty_database.drop()


if __name__ == "__main__":
    sys.exit(main())
