"""Runs a company with random or given steps, and shrinks a failure."""

import glob
import random
from dataclasses import dataclass, field

from administrators import AddAgent, AllowListing, Discover, NameStore, SetPolicy, SetTarget, ToggleGrant
from backups import BackUp, Restore, with_restore
from company import Company
from deletes import Delete, UndoDelete
from harness import ProgramError
from judge import PROMISES
from people import Approve, Change
from steps import Dice, Step
from world import Work

STEPS_OF_A_SEED = 70
# What a seed does must not depend on the order of imports.
KINDS_OF_STEPS = sorted((kind for kind in Step.__subclasses__() if kind not in (BackUp, Restore)),
                        key=lambda kind: ("people", "administrators", "world", "deletes").index(kind.__module__))

STRICT_PRODUCTION = [SetTarget("prod"), SetPolicy("environment_type=prod", 2)]
FREE_DEVELOPMENT = [ToggleGrant("dev"), SetPolicy("cluster_name=dev", 0)]

# A seed begins with one of these.
PREPARED_COMPANIES = [
    [],
    [AddAgent("p", "prod", "unnamed"), Discover("prod")],
    [AddAgent("p", "prod"), AllowListing("prod", False), *STRICT_PRODUCTION],
    [AddAgent("p", "prod", "unnamed"), AddAgent("d", "dev"), Discover("prod"), Discover("dev"), *FREE_DEVELOPMENT],
    [AddAgent("d", "dev", "unnamed"), AddAgent("p", "prod"), Discover("prod"), Discover("dev")],
    [AddAgent("p", "prod", "unnamed"), AddAgent("d", "dev"), Discover("prod"), Change("first", ""), NameStore()],
    [AddAgent("p", "prod"), AddAgent("d", "dev"), Discover("prod"), Discover("dev"), *STRICT_PRODUCTION, *FREE_DEVELOPMENT],
    [AddAgent("p", "prod", "named by scope"), AddAgent("s", "stage", "unlimited"), Discover("prod"), Discover("stage")],
]


@dataclass
class Run:
    type: str
    # The steps that were taken, and the same as commands.
    steps: list = field(default_factory=list)
    commands: list = field(default_factory=list)
    # The names of the known failures that have happened, each with the number of steps until its first time.
    met: dict = field(default_factory=dict)
    # What else has gone wrong: a key of PROMISES or "trouble", and its description.
    broken: str = None
    text: str = None
    # The kind of each executed request.
    executed: list = field(default_factory=list)


class End(Exception):
    """The run cannot go on."""


def random_steps(dice, has_deletes):
    yield from dice.one_of(*PREPARED_COMPANIES)
    # Each seed does without some kinds of steps, and has more of others. Rare sequences then become likely in some seeds.
    liking = {kind: 1 if kind in (Change, Approve, Work, Delete, UndoDelete) else dice.one_of(0.1, 1, 1, 3)
              for kind in KINDS_OF_STEPS if has_deletes or kind.__module__ != Delete.__module__}
    for _ in range(STEPS_OF_A_SEED):
        step = None
        while not (step and step.is_possible(dice.model)):
            step = dice.random.choices(list(liking), [kind.weight(dice.model) * share for kind, share in liking.items()])[0].draw(dice)
        yield step
    yield Work()


class Simulation:
    def __init__(self, foundation, known_failures):
        self.foundation, self.known_failures = foundation, known_failures

    def run_seed(self, seed):
        source = random.Random(seed)
        return self.run(source.choice(["vault", "vault", "vault", "file"]),
                        lambda model: with_restore(random_steps(Dice(source, model), seed % 3 == 2), model, random.Random(f"restore {seed}")))

    def replay(self, store_type, steps):
        return self.run(store_type, lambda _model: steps)

    def run(self, store_type, steps_for):
        run = Run(store_type)

        def report(violation):
            known = next((each for each in self.known_failures if each.explains(violation, company.model)), None)
            if known:
                run.met.setdefault(known.name, len(run.steps))
            else:
                run.broken, run.text = violation.promise, f"Seen: {violation.text}\nPromised: {PROMISES[violation.promise]}"
            if not known or known.ends_run:
                raise End

        with Company(self.foundation, store_type, report) as company:
            try:
                company.open()
                for step in steps_for(company.model):
                    if step.is_possible(company.model):
                        run.steps.append(step)
                        run.commands.append(step.text(company.model))
                        step.run(company)
                        if company.model.is_restored:
                            return run
                company.check_all()
            except End:
                # `report` has noted why.
                return run
            except ProgramError as trouble:
                run.broken, run.text = "trouble", f"{trouble}\n{ends_of_logs(company.folder)}"
            finally:
                run.executed = [request.kind for request in company.model.requests.values() if request.secret and request.status != "failed"]
        return run


def shrink(run, replay):
    """Leaves out steps, first many and then single ones, for as long as the same promise is broken. `replay` turns steps into a Run."""
    size = len(run.steps)
    while size > 1:
        size = (size + 1) // 2
        end = len(run.steps)
        while end > 0:
            start = max(end - size, 0)
            shorter = replay(run.steps[:start] + run.steps[end:])
            if shorter.broken == run.broken:
                run = shorter
            end = min(start, len(run.steps))
    return run


def ends_of_logs(folder):
    lines = []
    for path in sorted(glob.glob(f"{folder}/*.log")):
        with open(path, encoding="utf-8", errors="replace") as log:
            lines += [f"--- {path.rsplit('/', 1)[1]}\n", *log.readlines()[-10:]]
    return "".join(lines)
