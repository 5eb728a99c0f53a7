#!/usr/bin/env python3
"""The simulated company: random steps of people, administrators and the world, and a judge of all that follows.

Without options, it runs the fixed seeds, and the examples in known_failures.py. README.md explains how to read a failure.
"""

import argparse
import itertools
import os
import random
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from company import Foundation
from known_failures import DELETES, KNOWN_FAILURES, REPAIRED
from simulation import Simulation, shrink

# These execute many requests, and take the rare steps, too: undo, rename, merge, forget, wrong names and identities, and a restore.
# The last two have directories as stores. A change of the steps or their weights makes other runs of them.
FIXED_SEEDS = [71079, 3007, 3054, 3067, 600004, 3042, 3094]
# These delete and restore secrets, in Vault and in directories.
FIXED_SEEDS += [14, 38]
# A company mostly waits for its server.
COMPANIES_AT_ONCE = 8


def print_now(text):
    print(f"{text}\n", end="", flush=True)


def describe(run):
    return "\n".join(["", "# Each line begins with the person or the store. Foundation in company.py has the people, workflows and watches.",
                      *run.commands, "", run.text, "", "The same steps for known_failures.py:",
                      f'("{run.type}", [{", ".join(map(str, run.steps))}])', ""])


def run_seeds(simulation, pool, seeds, seconds):
    """Returns the runs that have failed, and the kinds of requests that were executed. After a failure, no further seed begins."""
    failed, kinds, end, waiting = [], set(), time.monotonic() + seconds, iter(seeds)

    def take_seeds(_):
        while not failed and time.monotonic() < end and (seed := next(waiting, None)) is not None:
            run = simulation.run_seed(seed)
            print_now(f"seed {seed}: {len(run.steps)} steps in {run.type} stores, {len(run.executed)} requests executed"
                      + "".join(f", {run.executed.count(kind)} × {kind}" for kind in ("delete", "restore") if kind in run.executed)
                      + "".join(f"\n    known, at step {step}: {name}" for name, step in run.met.items())
                      + (f"\n    FAILED. To repeat it, use --seed {seed}\n{run.text}" if run.broken else ""))
            kinds.update(run.executed)
            if run.broken:
                failed.append(run)
    list(pool.map(take_seeds, range(COMPANIES_AT_ONCE)))
    return failed, kinds


def run_examples(simulation, pool):
    """Returns whether each known failure still happens, and no repaired one."""
    def is_as_listed(name, example):
        run = simulation.replay(*example)
        if run.broken:
            print_now(f"FAILED: an example in known_failures.py\n{describe(run)}")
        elif len(run.steps) < len(example[1]) and name not in run.met:
            print_now(f"FAILED: only these steps of an example in known_failures.py are possible: {', '.join(map(str, run.steps))}")
        elif name and name not in run.met:
            print_now(f"FAILED: {name} no longer happens. Delete it in known_failures.py, and move its example to REPAIRED.")
        else:
            return True
        return False
    examples = [(known.name, known.example) for known in simulation.known_failures] + [(None, example) for example in REPAIRED + DELETES]
    return all(list(pool.map(lambda pair: is_as_listed(*pair), examples)))


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    chosen = parser.add_mutually_exclusive_group()
    chosen.add_argument("--seed", type=int, nargs="+", help="run only these seeds")
    chosen.add_argument("--seconds", type=int, help="run new seeds for this time. SB_TEST_SEED is the first")
    parser.add_argument("--without", metavar="NAME", choices=[known.name for known in KNOWN_FAILURES],
                        help="take this known failure off the list, so that it fails and is shrunk")
    options = parser.parse_args()

    foundation = Foundation()
    try:
        simulation = Simulation(foundation, [known for known in KNOWN_FAILURES if known.name != options.without])
        with ThreadPoolExecutor(COMPANIES_AT_ONCE) as pool:
            are_examples_right = bool(options.seed or options.seconds) or run_examples(simulation, pool)
            if options.seconds:
                seeds = itertools.count(int(os.environ.get("SB_TEST_SEED", random.randrange(2**30))))
            else:
                seeds = options.seed or FIXED_SEEDS
            failed, kinds = run_seeds(simulation, pool, seeds, options.seconds or float("inf"))
        unreached = {"change", "undo", "read", "delete", "restore"} - kinds if seeds is FIXED_SEEDS and not failed else None
        if unreached:
            print_now(f"FAILED: no fixed seed executes these kinds of requests: {', '.join(sorted(unreached))}. Choose other seeds.")
        if failed:
            run = min(failed, key=lambda each: len(each.steps))
            # Each replay of a program that hangs would take minutes.
            if run.broken != "trouble":
                print_now(f"Shrinking {len(run.steps)} steps …")
                run = shrink(run, partial(simulation.replay, run.type))
            print_now(describe(run))
        return 0 if are_examples_right and not failed and not unreached else 1
    finally:
        foundation.database.drop()


if __name__ == "__main__":
    sys.exit(main())
