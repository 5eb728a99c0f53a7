"""Steps at the identity provider: people join and leave groups, and SCIM tells the server sooner or later."""

from dataclasses import dataclass

from access.accounts import LogIn, PersonStep
from access.model import GROUPS, NAMES, Reported, address
from access.steps import Step


@dataclass
class MemberStep(PersonStep):
    group: str = "leads"

    @classmethod
    def draw(cls, dice):
        return cls(dice.somebody(), dice.group())


class Join(MemberStep):
    weight, reaches_server = 6, False

    def fits(self, model, person):
        return model.has_provider and self.group not in person.groups

    def act(self, scene, person):
        scene.note(f"{self.name} joins {self.group} at the provider.")
        person.groups.add(self.group)


class Leave(MemberStep):
    weight, reaches_server = 6, False

    def fits(self, _model, person):
        return self.group in person.groups

    def act(self, scene, person):
        scene.note(f"{self.name} leaves {self.group} at the provider.")
        person.groups.remove(self.group)


@dataclass
class StartScim(Step):
    weight = 2

    def is_possible(self, model):
        return model.has_provider and not model.scim_token

    def run(self, scene):
        scene.model.scim_token = scene.sbctl_json("scim-token", "create", "provider")["token"]
        # The manual says to restart the provisioning. The groups follow in steps of their own.
        for person in scene.model.people.values():
            if not person.is_active:
                PushUser(person.name, is_active=False).run(scene)


@dataclass
class StopScim(Step):
    weight = 2

    def is_possible(self, model):
        return model.scim_token and model.scim_users

    def run(self, scene):
        scene.sbctl("scim-token", "revoke", "provider")
        scene.model.scim_token = None


@dataclass
class PushUser(PersonStep):
    is_active: bool = True
    by_patch: bool = False
    weight = 4

    @classmethod
    def draw(cls, dice):
        return cls(dice.somebody(), dice.chance(0.75), dice.chance(0.5))

    def fits(self, model, person):
        return model.scim_token and (not person.has_account or person.is_linked or person.scim_id) and (person.is_in_scim or not self.by_patch)

    def act(self, scene, person):
        scene.note(f"SCIM sends {self.name} as {'active' if self.is_active else 'deactivated'}.")
        user = {"schemas": ["urn:ietf:params:scim:schemas:core:2.0:User"], "userName": address(self.name), "externalId": self.name,
                "active": self.is_active}
        if self.by_patch:
            scene.scim_patch(f"Users/{person.scim_id}", {"op": "replace", "path": "active", "value": self.is_active})
        elif person.is_in_scim:
            scene.scim("PUT", f"Users/{person.scim_id}", user)
        else:
            person.scim_id = scene.scim("POST", "Users", user)["id"]
        if person.is_deleted:
            # Somebody who returns begins without groups.
            person.reported = Reported()
        if not self.is_active and (person.is_active or not person.disabled_by):
            person.reported = person.reported.after_deactivation()
        person.has_account, person.is_active, person.is_deleted = True, self.is_active, False
        if self.is_active:
            person.disabled_by.discard("SCIM")
        else:
            person.disable("SCIM")


class DeleteUser(PersonStep):
    weight = 0.6

    def fits(self, model, person):
        return model.scim_token and person.is_in_scim

    def act(self, scene, person):
        scene.note(f"SCIM deletes {self.name}.")
        scene.scim("DELETE", f"Users/{person.scim_id}")
        person.is_active, person.is_deleted, person.groups, person.reported = False, True, set(), Reported()
        person.disable("SCIM")


class PushMember(MemberStep):
    weight = 5

    def fits(self, model, person):
        return model.scim_token and person.is_in_scim and self.group in model.scim_groups

    def act(self, scene, person):
        is_member = self.group in person.groups
        scene.note(f"SCIM {f'adds {self.name} to' if is_member else f'removes {self.name} from'} {self.group}.")
        scene.scim_patch(f"Groups/{scene.model.scim_groups[self.group]}",
                         {"op": "add" if is_member else "remove", "path": "members", "value": [{"value": person.scim_id}]})
        person.reported = person.reported.after_push(self.group, is_member)


@dataclass
class GroupStep(Step):
    group: str = "leads"

    @classmethod
    def draw(cls, dice):
        return cls(dice.group())

    def is_possible(self, model):
        return model.scim_token and self.group in model.scim_groups


class PushGroup(GroupStep):
    weight = 3

    def is_possible(self, model):
        return model.scim_token

    def run(self, scene):
        model, body = scene.model, scene.scim_group(self.group)
        members = [person for person in model.scim_users if self.group in person.groups]
        scene.note(f"SCIM sends {self.group} with the externalId {body.get('externalId')} and the members {[each.name for each in members]}.")
        is_new = self.group not in model.scim_groups
        if is_new:
            model.scim_groups[self.group] = scene.scim("POST", "Groups", body)["id"]
        else:
            scene.scim("PUT", f"Groups/{model.scim_groups[self.group]}", body)
        # Providers fill a new group bit by bit, so its creation says nothing about the others.
        for person in members if is_new else model.scim_users:
            person.reported = person.reported.after_push(self.group, person in members)


class RenameGroup(GroupStep):
    def run(self, scene):
        model, old = scene.model, scene.model.group_names[self.group]
        new = model.group_names[self.group] = f"{old}-new"
        scene.note(f"SCIM renames {old} to {new}.")
        scene.scim_patch(f"Groups/{model.scim_groups[self.group]}", {"op": "replace", "path": "displayName", "value": new})
        if model.style == NAMES:
            model.group_roles = {grant._replace(holder=new) if grant.holder == old else grant for grant in model.group_roles}


class DeleteGroup(GroupStep):
    weight = 0.6

    def run(self, scene):
        scene.note(f"SCIM deletes {self.group}.")
        scene.scim("DELETE", f"Groups/{scene.model.scim_groups.pop(self.group)}")
        for person in scene.model.people.values():
            person.groups.discard(self.group)
            if person.is_in_scim:
                person.reported = person.reported.after_push(self.group, False)


@dataclass
class Return(MemberStep):
    """Somebody is deactivated, and returns in this group alone. Like Okta, the provider never says that the former groups have ended."""
    has_claim: bool = True
    weight = 2

    @classmethod
    def draw(cls, dice):
        return cls(dice.somebody(), dice.one_of(*GROUPS), dice.chance(0.6))

    def fits(self, model, person):
        return model.scim_token and person.is_in_scim

    def act(self, scene, person):
        PushUser(self.name, is_active=False, by_patch=True).run(scene)
        scene.note(f"{self.name} is now only in {self.group} at the provider.")
        is_change, person.groups = self.group not in person.groups, {self.group}
        PushUser(self.name, by_patch=True).run(scene)
        # Entra ID may not send an unchanged member again.
        if is_change:
            (PushMember(self.name, self.group) if self.group in scene.model.scim_groups else PushGroup(self.group)).run(scene)
        LogIn(self.name, self.has_claim).run(scene)


KINDS = [Join, Leave, StartScim, StopScim, PushUser, DeleteUser, PushMember, PushGroup, RenameGroup, DeleteGroup, Return]
