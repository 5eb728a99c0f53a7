"""Steps that open and close accounts, and the ways into them."""

import json
import re
from dataclasses import dataclass, replace

from access import judges
from access.model import (API_TOKEN, APPROVE, LOGINS, PASSWORD_LOGIN, PIPELINE_LOGIN, PROVIDER_LOGIN, REQUEST, SERVICE, TOKENS, Credential, Grant,
                          address)
from access.scene import PIPELINE_ISSUER, bearer, cheapen_passwords
from access.steps import Step
from harness import PASSWORD, ProgramError, call


@dataclass
class PersonStep(Step):
    name: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.somebody())

    def is_possible(self, model):
        return self.fits(model, model.people[self.name])

    def run(self, scene):
        self.act(scene, scene.model.people[self.name])

    def fits(self, _model, person):
        return person.has_account

    def act(self, scene, person):
        raise NotImplementedError


def link_without_password(scene, person):
    """Whoever had the account before must not get the person's groups."""
    person.end(*LOGINS, *TOKENS)
    if person.has_password:
        judges.check_login(person, PASSWORD_LOGIN, scene.log_in_by_password(person), has_way=False)
    person.is_linked, person.has_password = True, False


@dataclass
class LogIn(PersonStep):
    """Through the provider, which creates or links the account. The judges log in with passwords."""
    has_claim: bool = True
    weight = 7

    @classmethod
    def draw(cls, dice):
        return cls(dice.somebody(), dice.chance(0.85))

    def fits(self, model, _person):
        return model.has_provider

    def act(self, scene, person):
        labels = scene.model.claim_of(person) if self.has_claim else None
        scene.note(f"{self.name} logs in through the provider, " + (f"with the groups {labels}." if self.has_claim else "without the claim."))
        has_way = bool(not person.has_account or person.is_linked or person.has_password or person.scim_id)
        outcome = scene.log_in_by_provider(person, labels)
        if outcome[0]:
            if person.scim_id and not person.is_linked:
                link_without_password(scene, person)
            person.has_account = person.is_linked = True
            person.reported = person.reported.after_login(labels, scene.model.scim_token)
        judges.check_login(person, PROVIDER_LOGIN, outcome, has_way)


class Link(PersonStep):
    def fits(self, model, person):
        return model.has_provider and person.has_account and not person.is_linked

    def act(self, scene, person):
        scene.sbctl("user", "link", address(self.name), self.name)
        link_without_password(scene, person)


class Unlink(PersonStep):
    def fits(self, _model, person):
        return person.is_linked

    def act(self, scene, person):
        scene.sbctl("user", "unlink", address(self.name))
        person.end(*LOGINS)
        person.is_linked, person.reported = False, replace(person.reported, labels_of_login=frozenset())


class Disable(PersonStep):
    @classmethod
    def draw(cls, dice):
        return cls(dice.account())

    def act(self, scene, person):
        scene.sbctl("user", "disable", address(self.name))
        person.disable("admin")


class Enable(Disable):
    weight = 5

    def fits(self, _model, person):
        return bool(person.disabled_by)

    def act(self, scene, person):
        is_shut_out = "SCIM" in person.disabled_by and bool(scene.model.scim_token)
        result = scene.sbctl("user", "enable", address(self.name), may_refuse=is_shut_out)
        judges.require(not is_shut_out or judges.has_line(result, "identity provider"), "login",
                       f"The answer does not say that the provider has deactivated {self.name}.")
        if result.is_done:
            person.disabled_by = {"SCIM"} if is_shut_out else set()


class SetPassword(PersonStep):
    """Also creates the account. The person then replaces the password."""
    weight = 0.4

    def fits(self, _model, person):
        return not person.is_linked and not person.disabled_by

    def act(self, scene, person):
        scene.sbctl("user", "set-password" if person.has_account else "add", address(self.name), "--password-stdin", typed=PASSWORD)
        cheapen_passwords(scene.server.database)
        person.end(*LOGINS, *TOKENS)
        person.has_account = person.has_password = True
        judges.check_login(person, PASSWORD_LOGIN, scene.log_in_by_password(person))
        scene.note(f"{self.name} chooses another password.")
        scene.call(bearer(person.login), "POST /auth/password", {"current_password": PASSWORD, "new_password": PASSWORD[::-1]})
        cheapen_passwords(scene.server.database)
        person.end(*LOGINS)


@dataclass
class Invite(PersonStep):
    """Only without a provider does an invitation give access."""
    role: str
    weight = 5

    @classmethod
    def draw(cls, dice):
        return cls(dice.somebody(), dice.grant(None).role)

    def fits(self, model, person):
        return not model.has_provider and not person.has_account and self.role in model.roles

    def act(self, scene, person):
        result = scene.sbctl("user", "invite", address(self.name), "--role", self.role, "--yes")
        scene.note(f"{self.name} accepts.")
        scene.call({}, "POST /invitations/accept", {"token": re.search(r"#([\w-]+)", result.output)[1], "password": PASSWORD})
        cheapen_passwords(scene.server.database)
        person.has_account = person.has_password = True
        grant = Grant(self.name, self.role, "everywhere")
        scene.model.grants[grant] = False
        judges.check_grant(scene.model, grant, result)


@dataclass
class EndLogins(PersonStep):
    by: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.somebody(), dice.one_of("admin", "provider", "person"))

    def fits(self, _model, person):
        return bool(person.login) and (self.by != "provider" or person.is_linked)

    def act(self, scene, person):
        if self.by == "admin":
            scene.sbctl("session", "end", "--others", "--user", address(self.name))
        elif self.by == "provider":
            scene.note(f"The provider reports that {self.name} has logged out.")
            token = scene.provider.sign({"sub": self.name, "events": {"http://schemas.openid.net/event/backchannel-logout": {}}})
            status, text = call("POST", f"{scene.server.url}/api/v1/auth/oidc/logout", f"logout_token={token}".encode(),
                                {"Content-Type": "application/x-www-form-urlencoded"})
            if status != 200:
                raise ProgramError(f"The logout was refused: {text.decode()}")
        else:
            scene.note(f"{self.name} logs out.")
            for kind in person.credentials.keys() & LOGINS:
                scene.call(bearer(person.credentials[kind].secret), "POST /auth/logout")
        person.end(*LOGINS)


def permissions_now(scene, person):
    """A token or a trust gets these, and never more."""
    rows = [row for row in judges.read_report(scene).values() if row.person == person.name]
    return tuple(right for right in (REQUEST, APPROVE) if any(right in row.permissions for row in rows))


def owner_of(person):
    """People manage their own tokens, and the administrator those of the service account."""
    return address(SERVICE) if person.name == SERVICE else "me"


class CreateToken(PersonStep):
    weight = 3

    @classmethod
    def draw(cls, dice):
        return cls(dice.account())

    def fits(self, model, person):
        return API_TOKEN not in person.credentials and not person.disabled_by and model.due(person) and (self.name == SERVICE or person.login)

    def act(self, scene, person):
        token = scene.sbctl_json("token", "create", owner_of(person), "script", person=person if person.login else None)["token"]
        person.credentials[API_TOKEN] = Credential(token, permissions_now(scene, person))


@dataclass
class RevokeToken(PersonStep):
    takes_all: bool = False

    @classmethod
    def draw(cls, dice):
        return cls(dice.account(), dice.chance(0.5))

    def fits(self, _model, person):
        return API_TOKEN in person.credentials and (self.name == SERVICE or person.login)

    def act(self, scene, person):
        scene.sbctl("token", "revoke", owner_of(person), "--all" if self.takes_all else "script", person=person if person.login else None)
        person.end(API_TOKEN)
        if self.takes_all:
            person.end(PIPELINE_LOGIN)
            person.trust = None


@dataclass
class ToggleTrust(Step):
    weight = 2

    def is_possible(self, model):
        return not model.people[SERVICE].disabled_by and model.due(model.people[SERVICE])

    def run(self, scene):
        service = scene.model.people[SERVICE]
        if service.trust is None:
            scene.sbctl("trust", "add", address(SERVICE), "deploy", "--issuer", PIPELINE_ISSUER, "--claim", "sub=deploy",
                        "--keys-file", scene.write("keys.json", json.dumps(scene.provider.keys)))
            service.trust = permissions_now(scene, service)
        else:
            scene.sbctl("trust", "delete", address(SERVICE), "deploy")
            service.end(PIPELINE_LOGIN)
            service.trust = None


KINDS = [LogIn, Link, Unlink, Disable, Enable, SetPassword, Invite, EndLogins, CreateToken, RevokeToken, ToggleTrust]
