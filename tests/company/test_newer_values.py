#!/usr/bin/env python3
"""An old change never overwrites a newer value, and no other change fails.

Without options, it runs the fixed plots and seeds. README.md explains it.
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
from harness import ProgramError
from newer.judge import BrokenPromise
from newer.plots import CASES, PLOTS, random_steps
from newer.scene import Scene
from newer.scenario import Scenario
from simulation import Run, ends_of_logs, shrink
from stores import BACKENDS

FIXED_SEEDS = range(30)


def play(scene, reached, steps_for):
    scenario, run = Scenario(scene), Run(scene.type)
    run.steps = scenario.steps
    try:
        for step in steps_for(scenario):
            scenario.take(step)
    except BrokenPromise as failure:
        run.broken, run.text = failure.promise, str(failure)
    except ProgramError as trouble:
        run.broken, run.text = "trouble", f"{trouble}\n{ends_of_logs(scene.folder)}"
        return run
    scenario.clean_up()
    reached |= scenario.judge.reached
    return run


def run_store(foundation, store_type, options, first_seed):
    """Returns the cases that the scenarios have reached, or None if one has failed."""
    seeds, end = options.seed or FIXED_SEEDS, time.monotonic() + (options.seconds or 0)
    if options.seconds:
        seeds = itertools.takewhile(lambda _: time.monotonic() < end, itertools.count(first_seed))
    plots = [options.plot.split("; ")] if options.plot else [] if options.seed or options.seconds else PLOTS
    scenarios = itertools.chain(((f"plot {number}", lambda _scenario, plot=plot: plot) for number, plot in enumerate(plots)),
                                ((f"seed {seed}", partial(random_steps, random.Random(seed))) for seed in ([] if options.plot else seeds)))
    reached, count = set(), 0
    with Scene(foundation, store_type) as scene:
        scene.open()
        for name, steps_for in scenarios:
            run = play(scene, reached, steps_for)
            count += len(run.steps)
            if run.broken:
                # After trouble with a program, the scene can't be used again.
                if run.broken != "trouble":
                    run = shrink(run, lambda steps: play(scene, set(), lambda _scenario: steps))
                print(f"FAILED: {name} in a {store_type} store. To repeat it, use --plot \"{'; '.join(run.steps)}\"\n{run.text}\n", flush=True)
                return None
    print(f"{count} steps in a {store_type} store kept every promise.", flush=True)
    return reached


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    chosen = parser.add_mutually_exclusive_group()
    chosen.add_argument("--seed", type=int, nargs="+", help="run only these seeds")
    chosen.add_argument("--plot", help="run only these steps, separated by semicolons")
    chosen.add_argument("--seconds", type=int, help="run new seeds for this time. SB_TEST_SEED is the first")
    options = parser.parse_args()
    first_seed = int(os.environ.get("SB_TEST_SEED", random.randrange(2**30)))

    foundation = Foundation()
    try:
        with ThreadPoolExecutor() as pool:
            results = list(pool.map(lambda store_type: run_store(foundation, store_type, options, first_seed), BACKENDS))
    finally:
        foundation.database.drop()
    if None in results:
        return 1
    if not (options.seed or options.plot or options.seconds) and (missed := CASES.difference(*results)):
        print("FAILED: no scenario reached these cases:", *(f"{result} ({tag})" for result, tag in sorted(missed)), sep="\n    ")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
