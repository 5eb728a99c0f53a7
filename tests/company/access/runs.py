"""Runs the scene with random or given steps."""

import random

from access import accounts, directory, grants, judges, projects, rule_judge, rules
from access.accounts import LogIn
from access.directory import Join, PushGroup, PushUser, StartScim
from access.grants import AddGrant, MapGroup, Protect
from access.model import FOLDER_ROLE, IDS, MIXED, NAMES, NO_PROVIDER
from access.scene import Scene
from access.steps import Dice
from harness import ProgramError
from simulation import Run, Simulation, ends_of_logs

STEPS_OF_A_SEED = 30
KINDS_OF_STEPS = grants.KINDS + projects.KINDS + accounts.KINDS + directory.KINDS + rules.KINDS


def share_of(kind, has_rules):
    if not has_rules:
        return 0 if kind in rules.KINDS else 1
    return 2 if kind in (Protect, *projects.KINDS) else 1 if kind in rules.KINDS else 0.4


def random_steps(dice, has_rules):
    member = [Join(dice.favourite), LogIn(dice.favourite), MapGroup.draw(dice)]
    provisioned = [*member, StartScim(), PushUser(dice.favourite), PushGroup()]
    yield from dice.one_of([], member, provisioned, provisioned, provisioned)
    if has_rules:
        protected = [Protect(dice.favourite, approvals=1)]
        yield from dice.one_of([], protected, [*protected, AddGrant(dice.favourite, FOLDER_ROLE, "folder", until="end")])
    # Each seed does without some kinds of steps, and has more of others. Rare sequences then become likely in some seeds.
    weights = [kind.weight * share_of(kind, has_rules) * dice.one_of(0.1, 1, 1, 3) for kind in KINDS_OF_STEPS]
    for _ in range(STEPS_OF_A_SEED):
        step = None
        while not (step and step.is_possible(dice.model)):
            step = dice.random.choices(KINDS_OF_STEPS, weights)[0].draw(dice)
        yield step


class AccessSimulation(Simulation):
    """Replays like the company. The type of a run is the style of its provider."""

    def __init__(self, foundation):
        super().__init__(foundation, known_failures=[])

    def run_seed(self, seed):
        source = random.Random(seed)
        return self.run(source.choice([NAMES, NAMES, NAMES, IDS, MIXED, MIXED, MIXED, NO_PROVIDER]),
                        lambda model: random_steps(Dice(source, model), has_rules=seed % 2 == 0))

    def run(self, style, steps_for):
        run = Run(style)
        with Scene(self.foundation, style, run.commands) as scene:
            try:
                scene.open()
                for step in steps_for(scene.model):
                    if step.is_possible(scene.model):
                        run.steps.append(step)
                        step.run(scene)
                        if step.reaches_server:
                            judges.check(scene)
                            rule_judge.check(scene)
            except judges.Violation as violation:
                run.broken, run.text = violation.promise, str(violation)
            except ProgramError as trouble:
                run.broken, run.text = "trouble", f"{trouble}\n{ends_of_logs(scene.folder)}"
        return run
