"""Random and fixed scenarios, and the cases that they must cover."""

from newer.model import APPROVALS, KEYS
from newer.scene import AGENTS

STEPS_OF_A_SEED = 30

# Each result, with the circumstances in which some scenario must reach it.
CASES = {(result, tag) for result, tags in {
    "stopped by a later request": ["vault", "file", "submission", "vote", "claim", "blind vote", "shown vote", "only an earlier voter was warned",
                                   "scheduled", "kept value", "set", "undo", "server killed"],
    "stopped by an outside write": ["vault", "file", "agent", "blind vote", "shown vote", "scheduled", "kept value", "set", "undo", "stale read",
                                    "outside write between read and write", "agent killed", "server killed"],
    "stopped by an outside write of another key": ["file"],
    "failed with its set": ["vote", "claim"],
    "allowed to overwrite a later request": ["vault", "file", "scheduled", "kept value", "set", "server killed"],
    "allowed to overwrite an outside write": ["vault", "file", "scheduled", "set"],
    "written after an earlier request": ["vault", "file", "scheduled", "stale read", "stale read that has its values"],
    "written after an earlier outside write": ["vault", "file", "reported", "unreported", "retyped value", "stale read"],
    "written after a request for another key": ["vault", "file"],
    "written after an outside write of another key": ["vault", "outside write between read and write"],
    "executed": ["undo", "agent killed", "server killed during the write"],
}.items() for tag in tags}

# Scenarios for the cases that random steps rarely reach, and for bugs that were fixed. Each runs in every store in which its steps are possible.
PLOTS = [plot.split("; ") for plot in [
    "outside one all; change r one PASSWORD scheduled; vote r shown; change s one PASSWORD; vote s blind; work; restart; due r; work",
    "outside one all; change r one PASSWORD scheduled; vote r shown; outside one PASSWORD; restart; due r; work",
    "outside one all; change r one PASSWORD scheduled; change s one PASSWORD; vote s blind; work; vote r shown; restart; due r; work",
    "outside one all; discover east; change r one PASSWORD scheduled; outside one PASSWORD; discover west; vote r shown; due r; work",
    "outside two all; change r two PASSWORD; change s two PASSWORD; vote s blind; vote s blind; work; vote r shown; vote r blind; work",
    "outside free all; change r free PASSWORD scheduled; change s free PASSWORD; work; correct c r TOKEN",
    "outside one all; change r one PASSWORD; change s one PASSWORD; vote s blind; work; correct c r TOKEN; vote c shown; work",
    "outside one all; change r one PASSWORD; outside one PASSWORD; correct c r TOKEN; vote c blind; work",
    "outside one all; change r one PASSWORD; outside one PASSWORD; correct c r PASSWORD; vote c blind; work",
    *(f"outside one all; outside free all; set r one free PASSWORD; change s free PASSWORD; work; vote ra {manner}; work"
      for manner in ("shown", "blind")),
    *(f"outside one all; outside free all; set r {names} PASSWORD scheduled; vote {voted} shown; change s free PASSWORD; work; due ra; work"
      for names, voted in (("one free", "ra"), ("free one", "rb"))),
    "outside one all; outside free all; discover east; set r one free PASSWORD; outside free PASSWORD; discover east; vote ra shown; work",
    "outside one all; change r one PASSWORD; vote r blind; work; undo u r; change s one PASSWORD; vote s blind; work; vote u shown; work",
    "outside one all; change r one PASSWORD; vote r blind; work; undo u r; outside one PASSWORD; discover east; vote u shown; work",
    "outside free all; lag free 2; change r free PASSWORD; change s free PASSWORD old; work",
    "outside free all; lag free 2; change r free PASSWORD; outside free PASSWORD; work",
    *(f"outside free all; change r free PASSWORD; claim east; finish east {trouble}; work west"
      for trouble in ("PASSWORD", "TOKEN", "server-killed", "killed-after")),
    "outside free all; change r free PASSWORD; claim east; finish east killed-before; outside free PASSWORD; work west",
    "outside one all; lag one 1; outside one PASSWORD; change r one PASSWORD; inspect; vote r blind; work",
]]


def random_steps(random, scenario):
    """Yields steps, some of which are impossible. Each depends on what the scenario's earlier steps have done."""
    main, other = random.sample(list(APPROVALS), 2) if random.random() < 0.5 else ("one", random.choice(["free", "two"]))
    for name in (main, other):
        if random.random() < 0.9:
            yield f"outside {name} all"
    if random.random() < 0.6:
        yield "discover east"
    # Each scenario does without some kinds of steps, and has more of others.
    liking = {verb: random.choice((0, 1, 1, 3)) for verb in ("set", "correct", "undo", "outside", "lag", "discover", "inspect", "claim")}
    for number in range(STEPS_OF_A_SEED):
        choices = list(weighted_steps(random, scenario, f"r{number}", main, other))
        yield random.choices([step for step, _ in choices], [weight * liking.get(step.split()[0], 1) for step, weight in choices])[0]
    for change in random.sample(list(scenario.changes), len(scenario.changes)):
        yield from (f"vote {change} {random.choice(('shown', 'blind'))}" for _ in range(max(APPROVALS.values())))
        yield f"due {change}"
        yield f"work {random.choice(AGENTS)}"


def weighted_steps(random, scenario, label, main, other):
    def pick(*choices):
        return random.choice(choices)
    name, agent, changes = pick(main, main, main, other), pick(*AGENTS), scenario.changes.values()
    options = pick(KEYS[0], KEYS[0], KEYS[0], KEYS[1], " ".join(KEYS)) + pick("", "", "", " scheduled")
    yield f"change {label} {name} {options}{pick(*[''] * 7, ' old', ' old', ' removing')}", 12
    yield f"set {label} {pick(f'{main} {other}', f'{other} {main}')} {options}", 2
    yield f"outside {name} {pick(*KEYS, *KEYS, KEYS[0], 'all', 'same', 'reverted', 'recreated')}", 4
    yield f"lag {name} {pick(1, 2, 3)}", 2 * bool(scenario.scene.standbys)
    yield f"discover {agent}", 3
    yield "inspect", 2
    yield "restart", 0.1
    if scenario.claims or scenario.abandoned or scenario.ready_changes():
        yield f"work {agent}", 15
        yield f"claim {agent}", 15
    for holder in scenario.claims:
        yield f"finish {holder} {pick(*[''] * 12, *KEYS, *KEYS, 'killed-before', 'killed-after', 'killed-after', 'server-killed')}".strip(), 20
    for change in changes:
        if change.status == "pending" and change.missing_votes:
            yield f"vote {change} {pick('shown', 'shown', 'blind')}", 5
        if change.is_open:
            yield f"correct {label} {change} {pick('', *KEYS)}".strip(), 0.7
        if change.status == "approved" and change.not_before:
            yield f"due {change}", 2
        if change.status == "executed" and change.write is change.secret.writes[-1] and change.secret.has_versions:
            yield f"undo {label} {change}", 3
