#!/usr/bin/env python3
"""Sets and similar requests on two servers: overlapping submissions, decisions, corrections and expiry, retries, and kill -9.

Without options, it runs the fixed plots and a few random ones. README.md explains it.
"""

import argparse
import itertools
import os
import random
import sys
import time

from harness import ProgramError
from sets import race, shared_secrets, similar
from sets.contest import BrokenPromise, check_database
from sets.race import ACTIONS, OVERDUE, Plot
from sets.scene import Scene
from sets.shared_secrets import SharedPlot
from sets.similar import SimilarPlot
from simulation import ends_of_logs

RACES = [("vote", "vote"), ("correct", "correct"), ("submit", "retry"), ("approve", "retry"), ("correct", "approve"),
         ("expire", "vote"), ("expire", "emergency"), ("expire", "correct"),
         *(pair for rival in ACTIONS[1:] for pair in itertools.permutations(("vote", rival))),
         *(pair for rival in ("reject", "correct") for pair in itertools.permutations(("emergency", rival))),
         *itertools.permutations(("correct", "reject"))]
# What must become of an action if its server is killed at each place.
KILLS = {**{(action, "midway"): "rolled back" for action in ("submit", *ACTIONS)},
         **{(action, "commit"): "committed" for action in ("submit", "approve")}}
STOPS = ("reject", "withdraw", "expire")
SIMILAR_RACES = [SimilarPlot(("blind", "blind", "reject"), "lock"), SimilarPlot(("reject", "approve", "withdraw"), "lock"),
                 SimilarPlot(("approve", "approve")), SimilarPlot(("comment", "approve")), SimilarPlot(("correct", "blind"), folder="one")]
SIMILAR_KILLS = {SimilarPlot(("approve", "reject"), "midway", kills=True, folder="one"): "rolled back",
                 SimilarPlot(("approve", "blind"), kills=True): "committed"}
SHARED_PLOTS = [SharedPlot("older", "first commit"), SharedPlot("newer", "first commit"), SharedPlot("newer", "lock"),
                SharedPlot("older", "midway", kills=True), SharedPlot("older", "midway", kinds=("similar", "set"))]

PLOTS = [*SIMILAR_RACES, *SIMILAR_KILLS, *SHARED_PLOTS,
         *map(Plot, RACES),
         *(Plot((action,), kill=place) for action, place in KILLS),
         Plot(("vote", "reject"), kill="midway"),
         *(Plot(("vote",), stop=stop) for stop in STOPS),
         Plot(("vote",), ("one", "two"), trouble="lapsed")]
CASES = {*(f"{first} overlaps {second}" for first, second in RACES),
         *(f"kill -9 in {action}: {result}" for (action, _), result in KILLS.items()), "kill -9 while the other server waits",
         *(f"{stop} stops a scheduled set" for stop in STOPS), OVERDUE, "released after a lapsed vote", "a set has news",
         "executed", "rejected", "cancelled", "expired", "executed in an emergency", "executed after a correction",
         *(f"similar requests: {plot.race[0]} overlaps {plot.race[1]} at {plot.place}" for plot in SIMILAR_RACES),
         *(f"similar requests: kill -9 in {plot.race[0]}: {result}" for plot, result in SIMILAR_KILLS.items()),
         "similar requests are confirmed again",
         *(f"{' and '.join(plot.kinds)} share secrets: {'kill -9' if plot.kills else 'overlap'} at {plot.place}" for plot in SHARED_PLOTS),
         "two sets add the same secrets", "the older set is approved first", "the newer set is approved first"}


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seconds", type=int, help="run random plots for this time. SB_TEST_SEED chooses them")
    options = parser.parse_args()
    source = random.Random(int(os.environ.get("SB_TEST_SEED", random.randrange(2**30) if options.seconds else 1)))
    random_plots = (kind.random_plot(source) for kind in itertools.cycle((race, similar, shared_secrets)))
    end = time.monotonic() + (options.seconds or 0)
    reached = set()
    if options.seconds:
        plots = itertools.takewhile(lambda _: time.monotonic() < end, random_plots)
    else:
        # A sweeper may find the overdue member before the vote does.
        overdue = itertools.takewhile(lambda _: OVERDUE not in reached, [Plot(("vote",), trouble="overdue")] * 20)
        plots = itertools.chain(PLOTS, overdue, itertools.islice(random_plots, 3))
    with Scene() as scene:
        scene.open()
        try:
            for plot in plots:
                cases = plot.play(scene)
                check_database(scene.gate)
                print(f"{plot}: {', '.join(sorted(cases))}", flush=True)
                reached |= cases
            scene.stop_servers()
            check_database(scene.gate)
        except (BrokenPromise, ProgramError) as failure:
            print(f"FAILED: {plot}\n{failure}\n{ends_of_logs(scene.folder) if isinstance(failure, ProgramError) else ''}")
            return 1
    if not options.seconds and (missed := CASES - reached):
        print(f"FAILED: no plot reached these cases: {', '.join(sorted(missed))}.")
        return 1
    return 0


if __name__ == "__main__":
    sys.exit(main())
