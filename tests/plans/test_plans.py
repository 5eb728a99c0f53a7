"""Plays every operation in a large company, and judges the plans that PostgreSQL has really run. See README.md."""

import argparse
import json

# The steps are played in the order of these modules.
import request_steps, rule_steps, people_steps, store_steps, upkeep_steps  # noqa: E401, F401
from access.provider import Provider
from excuses import EXCUSES, NOT_PLAYED
from harness import BIN, ProgramError, psql
from large_company import large_company
from plan_judge import findings_of
from stage import SETTINGS, STEPS, Stage

SIZE, REQUESTS_PER_TEAM = 0.08, 370
# PostgreSQL may change the plan of a prepared statement at its sixth run.
ROUNDS = 7


def check_the_judge(stage):
    psql(stage.server.owner, "SELECT max(md5(justification)) FROM access_requests")
    if not any("md5(justification)" in finding.statement for plan in stage.new_plans() for finding in findings_of(plan)):
        raise SystemExit("The judge has not seen a statement that reads all requests.")


def faults_of_plans(stage, used_excuses, shows_plans):
    worst = {}
    for plan in stage.new_plans():
        for finding in findings_of(plan):
            excuses = [excuse for excuse in EXCUSES if excuse.covers(finding)]
            used_excuses.update(excuses)
            if not excuses and finding.rows > worst.get(finding[:2], (0,))[0]:
                worst[finding[:2]] = finding.rows, plan["Plan"]
    return [f"{rows:,} rows of {table}: {statement}" + (f"\n{json.dumps(plan)}" if shows_plans else "")
            for (statement, table), (rows, plan) in worst.items()]


def faults_of_operations(stage):
    unplayed = stage.unplayed()
    print(f"{len(stage.patterns) - len(unplayed)} of {len(stage.patterns)} operations were played.")
    return [*(f"No step plays {each}. Add one, or a reason to excuses.py." for each in sorted(unplayed - set(NOT_PLAYED))),
            *(f"{each} is played or gone. Remove it from excuses.py." for each in sorted(set(NOT_PLAYED) - unplayed))]


def play_all(stage, options):
    """Yields each fault."""
    used_excuses = set()
    for play, is_repeated, _ in STEPS:
        if options.steps and play.__name__ not in options.steps:
            continue
        print(play.__name__, flush=True)
        try:
            for _ in range(options.rounds if is_repeated else 1):
                play(stage)
        except ProgramError as trouble:
            yield str(trouble)
        yield from faults_of_plans(stage, used_excuses, options.plans)
    if not options.steps:
        yield from faults_of_operations(stage)
        # No fault, because the statistics are a random sample, and PostgreSQL's versions plan differently.
        for excuse in set(EXCUSES) - used_excuses:
            print(f"This run has not needed the excuse for {excuse.tables}: {excuse.statement}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("steps", nargs="*", metavar="STEP", help="plays only these steps")
    parser.add_argument("--rounds", type=int, default=ROUNDS)
    parser.add_argument("--keep", metavar="DIR", help="keeps the seeded data in this folder, and starts from a copy of it")
    parser.add_argument("--plans", action="store_true", help="prints the plan of each fault")
    options = parser.parse_args()
    if unknown := set(options.steps) - {step.play.__name__ for step in STEPS}:
        parser.error(f"No step is called {unknown.pop()}.")
    provider, faults = Provider(), 0
    with large_company(BIN, SIZE, options.keep, requests_per_team=REQUESTS_PER_TEAM, **SETTINGS, **provider.settings) as company:
        stage = Stage(company, provider)
        stage.log_plans()
        check_the_judge(stage)
        for faults, fault in enumerate(play_all(stage, options), 1):
            print("    FAULT " + fault, flush=True)
    if faults:
        raise SystemExit(f"Faults: {faults}.")


if __name__ == "__main__":
    main()
