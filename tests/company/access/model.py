"""What is true at the identity provider, what it has reported, and what the administrator has ordered.

The model does not predict the server. It gives two bounds: the roles that a person must hold, and those for which there is still a reason.
"""

from dataclasses import dataclass, field, replace
from typing import NamedTuple

PEOPLE = ("ana", "ben", "cem", "kim")
# The others have no account at first.
WITH_PASSWORD = ("ana", "ben")
SERVICE = "ci"
GROUPS = ("leads", "ops")
SHOP, BILLING = FOLDERS = ("shop/prod/", "billing/prod/")
REQUEST, APPROVE = "secret.request", "secret.approve"
# `protect` creates this role for SHOP.
FOLDER_ROLE = "shop/prod approvers"
# Steps edit and delete this one.
OWN_ROLE = "helpers"

SCOPES = {
    "everywhere": {},
    "shop": {"secret_ref_prefix": "shop/"},
    "billing": {"secret_ref_prefix": "billing/"},
    "folder": {"provider_type": "file", "secret_ref_prefix": SHOP},
    "environment": {"project": "billing", "environment": "prod"},
    "production": {"environment_type": "prod"},
}
# These cover BILLING only through its environment.
SCOPES_OF_ENVIRONMENT = ("environment", "production")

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
    # A login has left these groups of SCIM out, at a time when SCIM could not speak.
    denied: frozenset = frozenset()

    def after_login(self, labels, has_scim):
        """`labels` is None for a login without the claim."""
        if labels is None:
            return replace(self, labels_of_login=frozenset())
        denied = (self.denied if has_scim else self.groups_of_scim) - set(map(group_of, labels))
        return replace(self, labels_of_login=frozenset(labels), denied=denied)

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
        self.roles = {"developer": {REQUEST}, "approver": {APPROVE}, OWN_ROLE: {REQUEST, APPROVE}}
        # Each grant by hand, and whether it has an end.
        self.grants = {}
        self.group_roles = set()
        self.group_names = {group: group for group in GROUPS}
        self.scim_token, self.scim_groups = None, {}
        # The type of the environment to which BILLING belongs, if any.
        self.billing_type = "prod"
        # Both are about the project “billing”.
        self.has_environment, self.is_archived = True, False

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
        return {"everywhere": {SHOP, BILLING}, "shop": {SHOP}, "folder": {SHOP}, "billing": {BILLING},
                "environment": {BILLING} if self.billing_type else set(), "production": {BILLING} if self.billing_type == "prod" else set()}[scope]

    def is_closed(self, folder):
        return folder == BILLING and self.is_archived and bool(self.billing_type)

    def by_hand(self, person):
        return {grant for grant in self.grants if grant.holder == person.name}

    def due(self, person):
        """The grants that the person must hold: those by hand, and those of true groups that the provider has reported under that label."""
        told = person.reported
        labels = told.labels_of_login & set(self.claim_of(person))
        labels |= set(map(self.label_in_scim, (told.groups_of_scim - told.denied) & person.groups))
        return self.by_hand(person) | {grant for grant in self.group_roles if grant.holder in labels}

    def excused(self, person):
        """The grants that the person may hold. A former group counts until the provider next reports on it."""
        told = person.reported
        groups = set(map(group_of, told.labels_of_login)) | (told.groups_of_scim - told.denied)
        return self.by_hand(person) | {grant for grant in self.group_roles if group_of(grant.holder) in groups}
