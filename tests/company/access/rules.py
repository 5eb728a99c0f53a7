"""Steps that change which rule decides, and who can approve under it."""

from dataclasses import dataclass

from access import rule_judge
from access.grants import AddGrant
from access.model import FOLDER_ROLE, FOLDER_RULE, NO_PROVIDER, ON_CALL, RULES, SECURITY, STORE_NAMES
from access.projects import change, set_targets
from access.scene import Scene
from access.steps import Step, repeated

USUAL, ABOVE_PROTECTION = 100, 2000
PRIORITIES = (50, USUAL, 200, ABOVE_PROTECTION)


class RuleStep(Step):
    """The fourth judge works from the first of these steps on."""

    def run(self, scene):
        rule_judge.begin(scene)
        self.act(scene)

    def act(self, scene):
        raise NotImplementedError


def save_rule(scene, verb, name, priority, *options):
    scene.model.rules[name] = priority
    if priority == ABOVE_PROTECTION:
        scene.model.protection_decides = False
    rule_judge.check_rule(scene, name, change(scene, "policy", verb, name, "--priority", str(priority), *options))


@dataclass
class CreateRule(RuleStep):
    """Each rule has a workflow of its own, with the same name."""
    name: str
    approvals: int = 1
    role: str = None
    priority: int = USUAL
    weight = 12

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of(*RULES), dice.one_of(1, 1, 2), dice.one_of(None, "approver", SECURITY), dice.one_of(USUAL, *PRIORITIES))

    def is_possible(self, model):
        return self.name not in model.rules and model.has_store_of(RULES[self.name])

    def act(self, scene):
        scene.sbctl("workflow", "create", self.name, "--min-approvers", str(self.approvals), *(["--approver-role", self.role] if self.role else []))
        scene.model.first_roles[self.name] = self.role
        save_rule(scene, "create", self.name, self.priority, "--workflow", self.name, *repeated("--match", map("=".join, RULES[self.name].items())))


@dataclass
class MoveRule(RuleStep):
    name: str
    priority: int
    weight = 5

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of(*dice.model.rules), dice.one_of(*PRIORITIES))

    def is_possible(self, model):
        return self.name in model.rules and model.rules[self.name] != self.priority

    def act(self, scene):
        save_rule(scene, "update", self.name, self.priority)


@dataclass
class RemoveRule(RuleStep):
    name: str
    weight = 3

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of(*dice.model.rules))

    def is_possible(self, model):
        return self.name in model.rules

    def act(self, scene):
        del scene.model.rules[self.name]
        change(scene, "policy", "delete", self.name)
        scene.sbctl("workflow", "delete", self.name)


@dataclass
class WorkflowStep(RuleStep):
    name: str
    is_on: bool = True
    weight = 5

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of(FOLDER_RULE, *dice.model.rules), dice.chance(0.8))

    def is_possible(self, model):
        return self.name in model.rules or (self.name == FOLDER_RULE and FOLDER_ROLE in model.roles)

    def update(self, scene, option, role):
        scene.model.is_protection_edited |= self.name == FOLDER_RULE
        change(scene, "workflow", "update", self.name, option, role if self.is_on else "none")


class SetFurtherGroup(WorkflowStep):
    def is_possible(self, model):
        return super().is_possible(model) and model.first_roles.get(self.name) != SECURITY

    def act(self, scene):
        self.update(scene, "--further-group", SECURITY)


class SetEmergencyRole(WorkflowStep):
    def act(self, scene):
        self.update(scene, "--emergency-role", ON_CALL)


class Appoint(AddGrant):
    """Other grants gather on one person and resemble each other. Rules need several people, with different scopes."""
    weight = 14

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of("ana", "ben", dice.favourite), dice.one_of("approver", SECURITY, SECURITY, ON_CALL), dice.one_of(*dice.model.scopes))


@dataclass
class RenameStore(RuleStep):
    """Former names stay as aliases. The next `protect` writes the new one into its rule and its grants."""
    weight = 3

    def is_possible(self, model):
        return model.store_name != STORE_NAMES[-1]

    def act(self, scene):
        former = scene.model.store_name
        scene.model.store_name = STORE_NAMES[STORE_NAMES.index(former) + 1]
        change(scene, "store", "rename", "file", former, scene.model.store_name)


@dataclass
class MoveFolder(RuleStep):
    """Moves PAY to the project “shop”, or back."""
    weight = 5

    def act(self, scene):
        scene.model.shop_has_pay = not scene.model.shop_has_pay
        set_targets(scene, "shop/prod", *scene.model.folders_of_shop)


@dataclass
class CopyToNewServer(RuleStep):
    """Exports the configuration and applies it to an empty server with the same store, including its aliases."""
    weight = 3
    reaches_server = False

    def act(self, scene):
        exported = scene.sbctl("export", "--stores", "--full-urls").output
        scene.note("On a new server:")
        with Scene(scene.foundation, NO_PROVIDER, scene.transcript) as copy:
            copy.open_empty()
            while copy.model.store_name != scene.model.store_name:
                RenameStore().act(copy)
            copy.sbctl("apply", "--yes", "--weaken", "-f", copy.write("exported.yaml", exported))
            rule_judge.copy_has_same_rules(scene, copy)
        scene.note("Back on the first server.")


KINDS = [CreateRule, MoveRule, RemoveRule, SetFurtherGroup, SetEmergencyRole, Appoint, RenameStore, MoveFolder, CopyToNewServer]
