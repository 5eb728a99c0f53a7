"""What all steps share. A step is data, so that a failed run can be repeated with fewer steps.

To add one, derive a class from Step in people.py, administrators.py, world.py or deletes.py. Random runs then take it, too.
"""

from dataclasses import MISSING, fields

from company import NEW_REF, OTHER_MOUNT, SHARED_REFS
from model import DEFAULT_MOUNT, LABELS


class Step:
    @staticmethod
    def weight(_model):
        """How often a random run takes this kind of step now."""
        return 1

    @classmethod
    def draw(cls, _dice):
        """Returns a random step of this kind. It need not be possible."""
        return cls()

    def is_possible(self, _model):
        """A run leaves out a step that is not. Shrinking may have removed the request or agent that it needs."""
        return True

    def run(self, company):
        """Acts, and tells the model or the judge."""
        raise NotImplementedError

    def text(self, model):
        """Returns what somebody would type for this step. It is called before `run`."""
        raise NotImplementedError

    def __str__(self):
        """Returns the step as Python."""
        values = ((each, getattr(self, each.name)) for each in fields(self))
        arguments = [repr(value) if each.default is MISSING else f"{each.name}={value!r}" for each, value in values if value != each.default]
        return f"{type(self).__name__}({', '.join(arguments)})".replace("'", '"')


class Dice:
    """Random choices. Faults need several steps on one secret, so most choices fall on what the company already uses."""

    def __init__(self, random, model):
        self.random, self.model = random, model
        self.labels = 0

    def chance(self, share):
        return self.random.random() < share

    def one_of(self, *choices):
        return self.random.choice(choices) if choices else None

    def label(self, prefix):
        self.labels += 1
        return f"{prefix}{self.labels}"

    def store(self):
        return self.one_of(*LABELS, *[store.label for store in self.model.known_stores] * 6)

    def typed_name(self):
        if self.chance(0.1):
            return self.one_of("prdo", "", *LABELS)
        return self.one_of(None, *[name or self.one_of(None, "") for name in [*self.model.known, *self.model.aliases]] * 2)

    def place(self):
        mount = self.one_of(*[None] * 12, DEFAULT_MOUNT, OTHER_MOUNT) if self.model.type == "vault" else None
        return {"ref": self.one_of(*[SHARED_REFS[0]] * 10, SHARED_REFS[1], NEW_REF), "mount": mount}

    def person(self, name):
        return "dana" if self.chance(0.5 if name in self.model.rules.grants else 0.05) else "paul"

    def request(self, condition):
        """Returns the label of one of the last requests that fit."""
        return self.one_of(*[request.label for request in self.model.requests.values() if condition(request)][-3:])

    def agent(self):
        return self.one_of(*[agent.name for agent in self.model.agents.values() if not agent.is_revoked])


def count(model, condition):
    return sum(1 for request in model.requests.values() if condition(request))


def typed(name):
    return "''" if name == "" else name


def options(**values):
    """Returns ` --kv-mount team` for kv_mount="team"."""
    return "".join(f" --{name.replace('_', '-')} {value}" for name, value in values.items() if value)
