"""What all steps of this scene share. A step is data, so that a failed run can be repeated with fewer steps."""

import steps
from access.model import FOLDER_ROLE, GROUPS, ON_CALL, PEOPLE, SECURITY, SERVICE, Grant


class Step:
    # How often a random run takes this kind of step.
    weight = 1
    # The judges need not look after a step of which the server hears nothing.
    reaches_server = True

    @classmethod
    def draw(cls, _dice):
        """Returns a random step of this kind. It need not be possible."""
        return cls()

    def is_possible(self, _model):
        """A run leaves out a step that is not."""
        return True

    def run(self, scene):
        """Acts, tells the model what was meant, and shows the answer to the judges."""
        raise NotImplementedError

    __str__ = steps.Step.__str__


class Dice(steps.Dice):
    """Faults need several sources of one right. So each seed has a favourite person and group, and most grants resemble an existing one."""

    def __init__(self, random, model):
        super().__init__(random, model)
        self.favourite = self.one_of(*PEOPLE)

    def somebody(self):
        return self.favourite if self.chance(0.65) else self.one_of(*PEOPLE)

    def account(self):
        return SERVICE if self.chance(0.12) else self.somebody()

    def group(self):
        return GROUPS[self.chance(0.2)]

    def group_label(self):
        return (self.model.label_in_login if self.chance(0.75) else self.model.label_in_scim)(self.group())

    def grant(self, holder):
        known = sorted([*self.model.grants, *self.model.group_roles])
        scope = self.one_of("everywhere", "everywhere", "everywhere", *self.model.scopes)
        if known and self.chance(0.65):
            like = self.one_of(*known)
            return Grant(holder, like.role, like.scope if self.chance(0.6) else scope)
        return Grant(holder, self.one_of(*(role for role in self.model.roles if role not in (SECURITY, ON_CALL))), scope)

    def among(self, grants):
        return self.one_of(*sorted(grants)) or Grant(self.favourite, FOLDER_ROLE, "folder")


def repeated(option, values):
    return [word for value in values for word in (option, value)]
