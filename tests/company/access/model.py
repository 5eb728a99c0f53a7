"""What is true at the identity provider, what it has reported, and what the administrator has ordered.

The model does not predict the server. It gives two bounds: the roles that a person must hold, and those for which there is still a reason.
"""

from dataclasses import dataclass, field, replace
from typing import NamedTuple

PEOPLE = ("ana", "ben", "cem", "kim")
# The others have no account at first.
WITH_PASSWORD = ("ana", "ben")
SERVICE = "ci"
# This service account makes the requests of the trials, so that all people can vote. No step touches it.
REQUESTER = "requester"
GROUPS = ("leads", "ops")
SHOP, BILLING = FOLDERS = ("shop/prod/", "billing/prod/")
PAY = f"{BILLING}pay/"
# The target of billing's environment while BILLING is outside it.
ELSEWHERE = "elsewhere/"
# Each prefix of a scope or a rule needs one of these, outside all longer prefixes. Then they stand for every possible secret.
KNOWN_SECRETS = (f"{SHOP}db", f"{BILLING}db", f"{PAY}db")
NEW_SECRETS = ("shop/new", "billing/new", "new")
# The store gets these in turn.
STORE_NAMES = ("default", "eu", "europe")
REQUEST, APPROVE = "secret.request", "secret.approve"
# `protect` creates this role and this rule for SHOP.
FOLDER_ROLE, FOLDER_RULE = "shop/prod approvers", "shop/prod"
# Steps edit and delete this one.
OWN_ROLE = "helpers"
# Workflows name these for a further group and for emergencies.
SECURITY, ON_CALL = "security", "on-call"
CREATED_ROLES = {OWN_ROLE: {REQUEST, APPROVE}, SECURITY: {APPROVE}, ON_CALL: set()}

SCOPES = {
    "everywhere": {},
    "shop": {"secret_ref_prefix": "shop/"},
    "billing": {"secret_ref_prefix": "billing/"},
    "folder": {"provider_type": "file", "cluster_name": STORE_NAMES[0], "secret_ref_prefix": SHOP},
    "environment": {"project": "billing", "environment": "prod"},
    "production": {"environment_type": "prod"},
    "project shop": {"project": "shop"},
    "project billing": {"project": "billing"},
    "pay": {"secret_ref_prefix": PAY},
    **{f"folder in {name}": {"provider_type": "file", "cluster_name": name, "secret_ref_prefix": SHOP} for name in STORE_NAMES[1:]},
}
# These cover BILLING only through its environment.
SCOPES_OF_ENVIRONMENT = ("environment", "production", "project billing")

# The selector of each rule that a step can create.
RULES = {name: SCOPES[name] for name in ("shop", "billing", "pay", "environment", "production", "project shop")} | {
    "shop folder": {"secret_ref_prefix": SHOP},
    "billing folder": {"secret_ref_prefix": BILLING},
    "billing reads": {"secret_ref_prefix": BILLING, "type": "read"},
    "billing in eu": {"provider_type": "file", "cluster_name": "eu", "secret_ref_prefix": "billing/"},
}

# How logins and SCIM call a group: both by its name (Okta), both by its ID (Entra ID), or logins by name and SCIM with an externalId (authentik).
NAMES, IDS, MIXED, NO_PROVIDER = "names", "ids", "mixed", "no provider"


def address(name):
    return f"{name}@example.org"


def group_of(label):
    """A label is a name or the ID of a group: “leads”, “leads-new” or “leads-id”."""
    return label.split("-")[0]


class Grant(NamedTuple):
    # A person, or the label of a group.
    holder: str
    role: str
    scope: str

    def __str__(self):
        return f"the grant of “{self.role}” ({self.scope}) to {self.holder}"


@dataclass(frozen=True)
class Reported:
    """What the provider has said about one person's groups, and has not taken back."""
    labels_of_login: frozenset = frozenset()
    groups_of_scim: frozenset = frozenset()
    # A login has left these groups of SCIM out, at a time when SCIM could not speak. Or they are from before a deactivation.
    denied: frozenset = frozenset()

    def after_login(self, labels, has_scim):
        """`labels` is None for a login without the claim."""
        if labels is None:
            return replace(self, labels_of_login=frozenset())
        denied = (self.denied if has_scim else self.groups_of_scim) - set(map(group_of, labels))
        return replace(self, labels_of_login=frozenset(labels), denied=denied)

    def after_deactivation(self):
        """Providers report no changes of groups for somebody who is inactive, so nothing that they have said still counts."""
        return Reported(frozenset(), self.groups_of_scim, self.groups_of_scim)

    def after_push(self, group, is_member):
        if is_member:
            return replace(self, groups_of_scim=self.groups_of_scim | {group}, denied=self.denied - {group})
        others = frozenset(label for label in self.labels_of_login if group_of(label) != group)
        return Reported(others, self.groups_of_scim - {group}, self.denied - {group})


class Credential(NamedTuple):
    secret: str
    permissions: tuple = (REQUEST, APPROVE)


PASSWORD_LOGIN, PROVIDER_LOGIN = LOGINS = ("login by password", "login by provider")
API_TOKEN, PIPELINE_LOGIN = TOKENS = ("API token", "login of the pipeline")


@dataclass
class Person:
    name: str
    has_account: bool = False
    has_password: bool = False
    is_linked: bool = False
    # The truth at the provider.
    groups: set = field(default_factory=set)
    is_active: bool = True
    reported: Reported = Reported()
    scim_id: str = None
    is_deleted: bool = False
    # Has "admin", "SCIM" or both.
    disabled_by: set = field(default_factory=set)
    # The permissions of a service account's trust.
    trust: tuple = None
    # Both by kind. An ended credential must never work again.
    credentials: dict = field(default_factory=dict)
    ended: dict = field(default_factory=dict)

    def end(self, *kinds):
        self.ended |= {kind: self.credentials.pop(kind) for kind in kinds if kind in self.credentials}

    def disable(self, by):
        self.disabled_by.add(by)
        self.end(*LOGINS, *TOKENS)
        self.trust = None

    @property
    def login(self):
        return next((self.credentials[kind].secret for kind in LOGINS if kind in self.credentials), None)

    @property
    def is_in_scim(self):
        return bool(self.scim_id) and not self.is_deleted


class Model:
    def __init__(self, style):
        self.style, self.has_provider = style, style != NO_PROVIDER
        self.people = {name: Person(name, name in WITH_PASSWORD, name in WITH_PASSWORD) for name in PEOPLE} | {SERVICE: Person(SERVICE, True)}
        self.roles = {"developer": {REQUEST}, "approver": {APPROVE}} | CREATED_ROLES
        # Each grant by hand, and whether it has an end.
        self.grants = {}
        self.group_roles = set()
        self.group_names = {group: group for group in GROUPS}
        self.scim_token, self.scim_groups = None, {}
        # The type of the environment to which BILLING belongs, if any.
        self.billing_type = "prod"
        # Both are about the project “billing”.
        self.has_environment, self.is_archived = True, False
        self.store_name, self.shop_has_pay = STORE_NAMES[0], False
        # The priority of each rule of RULES that exists, and the role of its workflow's first group.
        self.rules, self.first_roles = {}, {}
        # The first holds from `protect` until a rule is put above it.
        self.protection_decides = self.is_protection_edited = False

    def has_store_of(self, selector):
        return STORE_NAMES.index(selector.get("cluster_name", STORE_NAMES[0])) <= STORE_NAMES.index(self.store_name)

    @property
    def scopes(self):
        return [name for name, scope in SCOPES.items() if self.has_store_of(scope)]

    @property
    def scope_of_protection(self):
        return f"folder in {self.store_name}" if self.store_name != STORE_NAMES[0] else "folder"

    @property
    def folders_of_shop(self):
        return [SHOP, PAY] if self.shop_has_pay else [SHOP]

    def label_in_login(self, group):
        return f"{group}-id" if self.style == IDS else self.group_names[group]

    def label_in_scim(self, group):
        return self.group_names[group] if self.style == NAMES else f"{group}-id"

    def claim_of(self, person):
        return [self.label_in_login(group) for group in sorted(person.groups)]

    @property
    def scim_users(self):
        return [person for person in self.people.values() if person.is_in_scim]

    def folders_in(self, scope):
        if scope in SCOPES_OF_ENVIRONMENT:
            return {BILLING} if self.billing_type == "prod" or (self.billing_type and scope != "production") else set()
        if scope == "project shop":
            return {SHOP}
        return {folder for folder in FOLDERS if folder.startswith(SCOPES[scope].get("secret_ref_prefix", ""))}

    def is_closed(self, folder):
        return folder == BILLING and self.is_archived and bool(self.billing_type)

    def by_hand(self, person):
        return {grant for grant in self.grants if grant.holder == person.name}

    def due(self, person):
        """The grants that the person must hold: those by hand, and those of true groups that the provider has reported under that label."""
        reported = person.reported
        labels = reported.labels_of_login & set(self.claim_of(person))
        labels |= set(map(self.label_in_scim, (reported.groups_of_scim - reported.denied) & person.groups))
        return self.by_hand(person) | {grant for grant in self.group_roles if grant.holder in labels}

    def excused(self, person):
        """The grants that the person may hold. A former group counts until the provider next reports on it."""
        reported = person.reported
        groups = set(map(group_of, reported.labels_of_login)) | (reported.groups_of_scim - reported.denied)
        return self.by_hand(person) | {grant for grant in self.group_roles if group_of(grant.holder) in groups}
