"""Steps that give roles and take them away."""

import json
from dataclasses import dataclass

from access import judges, rule_judge
from access.model import APPROVE, FOLDER_ROLE, ON_CALL, OWN_ROLE, REQUEST, REQUESTER, SCOPES, SECURITY, SHOP, Grant, address
from access.scene import APPROVALS
from access.steps import Step, repeated

END = "2097-01-10T18:00:00Z"


def apply(scene, may_refuse=False, **sections):
    return scene.sbctl("apply", "--yes", "--weaken", "--prune", "-f", "-", typed=json.dumps(sections), may_refuse=may_refuse)


def apply_grants(scene, wanted, may_refuse=False):
    grants = [{"role": grant.role, "users": [address(grant.holder)], "scope": SCOPES[grant.scope], "until": END if has_end else "never"}
              for grant, has_end in wanted.items()]
    fixed = [{"role": "admin", "users": [address("admin")]}, {"role": "developer", "users": [address(REQUESTER)]}]
    return apply(scene, may_refuse, grants=fixed + grants)


def apply_group_roles(scene):
    return apply(scene, group_roles=[{"role": grant.role, "groups": [grant.holder], "scope": SCOPES[grant.scope]}
                                     for grant in sorted(scene.model.group_roles)])


def forget_role(model, role):
    model.grants = {grant: has_end for grant, has_end in model.grants.items() if grant.role != role}
    model.group_roles = {grant for grant in model.group_roles if grant.role != role}


@dataclass
class GrantStep(Step):
    holder: str
    role: str
    scope: str = "everywhere"

    @property
    def grant(self):
        return Grant(self.holder, self.role, self.scope)

    def can_be_given(self, model):
        return self.role in model.roles and self.scope in model.scopes

    def may_come_from_group(self, model):
        return any((other.role, other.scope) == (self.role, self.scope) for other in model.excused(model.people[self.holder]) - {self.grant})


@dataclass
class AddGrant(GrantStep):
    # "end", "never", or None, which keeps an end.
    until: str = None
    by_file: bool = False
    weight = 6

    @classmethod
    def draw(cls, dice):
        return cls(*dice.grant(dice.account()), dice.one_of(None, None, None, "end", "end", "never"), dice.chance(0.2))

    def has_end(self, model):
        return self.until == "end" if self.until else model.grants.get(self.grant, False)

    def is_possible(self, model):
        is_change = model.grants.get(self.grant) != self.has_end(model)
        return self.can_be_given(model) and model.people[self.holder].has_account and (is_change or not self.by_file)

    def run(self, scene):
        model = scene.model
        grants = model.grants | {self.grant: self.has_end(model)}
        may_refuse = self.until == "end" and self.may_come_from_group(model)
        if self.by_file:
            result = apply_grants(scene, grants, may_refuse)
        else:
            result = scene.sbctl("grant", "add", address(self.holder), self.role, *repeated("--scope", map("=".join, SCOPES[self.scope].items())),
                                 *{None: [], "end": ["--until", END], "never": ["--until", "never"]}[self.until], "--yes", may_refuse=may_refuse)
        judges.require(result.is_done or judges.has_line(result, "an end date would have no effect"), "limit",
                       "The refusal has another reason than the end.")
        if result.is_done:
            model.grants = grants
            judges.check_grant(model, self.grant, result)


@dataclass
class RemoveGrant(GrantStep):
    """Also tries to remove what only a group gives."""
    by_file: bool = False
    weight = 5

    @classmethod
    def draw(cls, dice):
        if dice.chance(0.8):
            return cls(*dice.among(dice.model.grants), dice.chance(0.3))
        return cls(dice.somebody(), *dice.among(dice.model.group_roles)[1:])

    def is_possible(self, model):
        held = [grant[1:] for grant in model.due(model.people[self.holder])]
        return self.grant in model.grants or (not self.by_file and (self.role, self.scope) in held)

    def run(self, scene):
        model = scene.model
        was_by_hand = model.grants.pop(self.grant, None) is not None
        if self.by_file:
            result = apply_grants(scene, model.grants)
        else:
            rows = {key: row for key, row in judges.read_report(scene).items() if (row.person, row.role) == (self.holder, self.role)}
            # A grant with an end can stand beside an equal one from a group.
            key = max(rows, key=lambda each: (rows[each].scope == self.scope, rows[each].has_end))
            result = scene.sbctl("grant", "remove", *([address(self.holder), self.role] if len(rows) == 1 else [key]), may_refuse=not was_by_hand)
        if result.is_done:
            judges.check_removal(model, self.grant, result)


@dataclass
class ReachEnd(Step):
    weight = 2

    def is_possible(self, model):
        return any(model.grants.values())

    def run(self, scene):
        scene.note("The end of the grants has come.")
        scene.server.database.sql("UPDATE user_roles SET ends_at = now() WHERE ends_at IS NOT NULL")
        scene.model.grants = {grant: False for grant, has_end in scene.model.grants.items() if not has_end}


class MapGroup(GrantStep):
    weight = 3

    @classmethod
    def draw(cls, dice):
        return cls(*dice.grant(dice.group_label()))

    def is_possible(self, model):
        return model.has_provider and self.can_be_given(model) and self.grant not in model.group_roles

    def run(self, scene):
        scene.model.group_roles.add(self.grant)
        judges.check_grant(scene.model, self.grant, apply_group_roles(scene))


class UnmapGroup(GrantStep):
    @classmethod
    def draw(cls, dice):
        return cls(*dice.among(dice.model.group_roles))

    def is_possible(self, model):
        return self.grant in model.group_roles

    def run(self, scene):
        scene.model.group_roles.remove(self.grant)
        apply_group_roles(scene)


@dataclass
class Protect(Step):
    person: str
    group: str = None
    approvals: int = APPROVALS
    weight = 3

    @classmethod
    def draw(cls, dice):
        approvers = dice.one_of((dice.somebody(), None), (dice.somebody(), dice.group_label()), (None, dice.group_label()))
        return cls(*approvers, dice.one_of(1, 1, 1, 2))

    def is_possible(self, model):
        person = model.people.get(self.person)
        return (not person or (person.has_account and not person.disabled_by)) and (not self.group or model.has_provider)

    def run(self, scene):
        model = scene.model
        own, groups = (Grant(holder, FOLDER_ROLE, model.scope_of_protection) for holder in (self.person, self.group))
        dropped = [grant for grant in [*model.grants, *model.group_roles] if grant.role == FOLDER_ROLE and grant not in (own, groups)]
        result = scene.sbctl("protect", SHOP, *(["--approver", address(self.person)] if self.person else []),
                             *(["--approver-group", self.group] if self.group else []), "--approvals", str(self.approvals), "--anyway", "--weaken",
                             may_refuse=bool(dropped) or model.is_protection_edited)
        if not result.is_done:
            return
        # After a rename of the store, a new grant takes the place of the former one.
        ends = [model.grants[grant] for grant in dropped if grant.holder == self.person]
        has_end = model.grants.get(own, bool(ends) and all(ends))
        forget_role(model, FOLDER_ROLE)
        model.roles[FOLDER_ROLE], model.protection_decides = {APPROVE}, True
        if self.person:
            model.grants[own] = has_end
        if self.group:
            model.group_roles.add(groups)
        judges.require(not has_end or judges.has_line(result, self.person, END[:4]), "given", f"The answer does not say that {own} ends.")
        for grant in dropped:
            if grant.holder in model.people and grant.holder != self.person:
                judges.check_removal(model, grant, result)
        rule_judge.changed(scene, result)


@dataclass
class SetRole(Step):
    """Creates or edits OWN_ROLE."""
    permissions: list
    by_file: bool = False

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of([], [REQUEST], [APPROVE], [REQUEST, APPROVE]), dice.chance(0.4))

    def run(self, scene):
        permissions = ["secret.list", *self.permissions]
        if self.by_file:
            role = {"name": OWN_ROLE, "description": " and ".join(permissions), "permissions": permissions}
            scene.sbctl("apply", "--yes", "-f", "-", typed=json.dumps({"roles": [role]}))
        else:
            scene.sbctl("role", "set-permissions" if OWN_ROLE in scene.model.roles else "create", OWN_ROLE, *repeated("--permission", permissions))
        scene.model.roles[OWN_ROLE] = set(self.permissions)


@dataclass
class DeleteRole(Step):
    by_file: bool = False
    weight = 0.6

    @classmethod
    def draw(cls, dice):
        return cls(dice.chance(0.5))

    def is_possible(self, model):
        return OWN_ROLE in model.roles

    def run(self, scene):
        model = scene.model
        if self.by_file:
            result = apply(scene, roles=[{key: role[key] for key in ("name", "description", "permissions")}
                                         for role in scene.admin("GET /roles") if role["name"] in (FOLDER_ROLE, SECURITY, ON_CALL)])
            losers = [name for name, each in model.people.items()
                      if not each.disabled_by and any(grant.role == OWN_ROLE for grant in model.due(each))]
            judges.require(not losers or judges.has_line(result, r"\bloses?\b"), "removal", f"The plan does not say that {losers} lose the role.")
        else:
            scene.sbctl("role", "delete", OWN_ROLE)
        forget_role(model, OWN_ROLE)
        del model.roles[OWN_ROLE]


KINDS = [AddGrant, RemoveGrant, ReachEnd, MapGroup, UnmapGroup, Protect, SetRole, DeleteRole]
