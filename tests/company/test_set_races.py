#!/usr/bin/env python3
"""Sets on two servers: concurrent votes, emergencies, rejections, withdrawals, corrections and expiry, and kill -9.

Without options, it runs the fixed plots and a few random ones. README.md explains it.
"""

import argparse
import itertools
import os
import random
import sys
import time

from harness import ProgramError
from sets.race import ACTIONS, OVERDUE, BrokenPromise, Plot, Race, random_plot
from sets.scene import Scene
from simulation import ends_of_logs

RACES = [("vote", "vote"), ("correct", "correct"), ("join", "join"), ("expire", "vote"), ("expire", "emergency"), ("expire", "correct"),
         *(race for rival in ACTIONS[1:] for race in itertools.permutations(("vote", rival))),
         *(race for rival in ("reject", "correct") for race in itertools.permutations(("emergency", rival))),
         *itertools.permutations(("correct", "reject"))]
# What must become of an action if its server is killed at each place. A submission changes only one row, so it has no middle.
KILLS = {**{(action, "midway"): "rolled back" for action in ACTIONS}, **{(action, "commit"): "committed" for action in ("vote", "join")}}
STOPS = ("reject", "cancel", "expire")

PLOTS = [*map(Plot, RACES),
         *(Plot((action,), kill=place) for action, place in KILLS),
         Plot(("vote", "reject"), kill="midway"),
         *(Plot(("vote",), stop=stop) for stop in STOPS),
         Plot(("vote",), ("one", "two"), trouble="lapsed")]
CASES = {*(f"{first} overlaps {second}" for first, second in RACES),
         *(f"kill -9 in {action}: {result}" for (action, _), result in KILLS.items()), "kill -9 while the other server waits",
         *(f"{stop} stops a scheduled set" for stop in STOPS), OVERDUE, "released after a lapsed vote",
         "executed", "rejected", "cancelled", "expired", "executed in an emergency", "executed after a correction"}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, help="run random plots for this time. SB_TEST_SEED chooses them")
    options = parser.parse_args()
    source = random.Random(int(os.environ.get("SB_TEST_SEED", random.randrange(2**30) if options.seconds else 1)))
    random_plots = (random_plot(source) for _ in itertools.count())
    end = time.monotonic() + (options.seconds or 0)
    reached = set()
    if options.seconds:
        plots = itertools.takewhile(lambda _: time.monotonic() < end, random_plots)
    else:
        # A sweeper may find the overdue member before the vote does.
        overdue = itertools.takewhile(lambda _: OVERDUE not in reached, [Plot(("vote",), trouble="overdue")] * 20)
        plots = itertools.chain(PLOTS, overdue, itertools.islice(random_plots, 8))
    with Scene() as scene:
        scene.open()
        for plot in plots:
            try:
                cases = Race(scene, plot).run()
            except (BrokenPromise, ProgramError) as failure:
                print(f"FAILED: {plot}\n{failure}\n{ends_of_logs(scene.folder) if isinstance(failure, ProgramError) else ''}")
                return 1
            print(f"{plot}: {', '.join(sorted(cases))}", flush=True)
            reached |= cases
    if not options.seconds and (missed := CASES - reached):
        print(f"FAILED: no plot reached these cases: {', '.join(sorted(missed))}.")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
