"""What is really true in the company, and what the server has been told. Nothing here calls a program.

Times are whole days from today, so that no verdict depends on the speed of the machine.
"""

from dataclasses import dataclass, field, replace

LABELS = ("prod", "dev", "stage")
DEFAULT_MOUNT = "kv"
MAX_AGE_DAYS = 90
APPROVERS = ("ann", "ben", "paul")


def model_name(name):
    """The model calls the store `default` "", as its agents do."""
    return "" if name == "default" else name


@dataclass(eq=False)
class Version:
    """One write of a secret. An undo or a removal makes a new version of an old value, so `age` need not be that of the value."""
    values: dict
    number: int
    age: int = 0
    request: "Request" = None
    was_deleted: bool = False


@dataclass(frozen=True)
class Touch:
    """A request, or somebody in the store, has set these keys. `at` is on the judge's clock, and `values` are the secret's latest afterwards."""
    at: int
    keys: set
    values: dict
    request: "Request" = None

    def is_newer_than(self, request):
        return (self.request.submitted_at if self.request else self.at) > request.submitted_at


@dataclass(frozen=True)
class Age:
    """What the server says of a value. Without `days`, it says that it does not know."""
    days: int = None
    is_exact: bool = False

    def __str__(self):
        return "not known" if self.days is None else f"{'' if self.is_exact else 'at least '}{self.days} days"


@dataclass(eq=False)
class Page:
    """What the server can know of a secret. Where several answers are right, a set has them all."""
    is_seen: bool = False
    is_present: bool = False
    # A read has overlapped a change. The server may or may not have believed it, until the change is reported.
    is_in_doubt: bool = False
    # A merge has put this page in the place of a later one that was forgotten. Requests of that time may explain the next difference.
    has_gap: bool = False
    version: Version = None
    ages: set = field(default_factory=set)
    # None stands for no date of its own.
    own_dues: set = field(default_factory=lambda: {None})
    # Whether the last report must show as a change outside, and the time that the server has shown before.
    is_outside: set = field(default_factory=lambda: {False})
    outside_at: str = None
    # Whether the secret may still be marked for an earlier change outside.
    is_marked: set = field(default_factory=lambda: {False, True})
    outside_count: int = 0
    requests: list = field(default_factory=list)


@dataclass(eq=False)
class Secret:
    store: "Store"
    mount: str
    ref: str
    version: Version = None
    # The version that an undelete brings back.
    deleted: Version = None
    # The request that has deleted that version, if any.
    deleted_by: "Request" = None
    # Changes whenever the secret loses its earlier versions.
    life: int = 0
    page: Page = field(default_factory=Page)
    # The times of all its marks for changes outside. An undo can bring one back.
    outside_times: set = field(default_factory=set)
    # The pages from before its store was named or forgotten.
    former_pages: list = field(default_factory=list)
    # That of them which has stayed with the store without a name.
    unnamed_page: Page = None
    touches: list = field(default_factory=list)

    def __str__(self):
        return f"{self.ref} in {self.store.label}" + (f" (mount {self.mount})" if self.mount not in (None, DEFAULT_MOUNT) else "")

    @property
    def pages(self):
        return [*self.former_pages, self.page]

    @property
    def is_listed(self):
        return self.mount in self.store.listed_mounts

    @property
    def has_unrecorded_change(self):
        """Whether the secret differs from what was last reported to the server."""
        return self.version is not (self.page.version if self.page.is_present else None)

    def newer_touches(self, request):
        """Returns the writes that can make a change fail. Any outside write counts here, because test_newer_values.py checks the finer rule.

        A restore replaces the whole secret, so it counts for every key.
        """
        return [touch for touch in self.touches if request.values and touch.is_newer_than(request)
                and (touch.keys & request.values.keys() or not touch.request or touch.request.kind == "restore")]

    def newer_keys(self, request):
        """Returns the keys of a change that now have a newer value than at its submission, and a different one from its own."""
        then = next((touch.values for touch in reversed(self.touches) if touch.at < request.submitted_at), {})
        now = self.version.values if self.version else {}
        last = {key: touch for touch in self.touches for key in touch.keys}
        return [key for key, value in request.values.items()
                if now.get(key) not in (value, then.get(key)) and key in last and last[key].is_newer_than(request) and self.version]

    def take_report(self, kind, has_crashed=False):
        """An agent has told the server which version the secret has, or that there is none. `kind` is `listing`, or that of a request."""
        page, found = self.page, self.version
        page.is_outside = {self.has_unrecorded_change and (page.is_seen or self.is_listed)} | ({False} if page.has_gap else set())
        if found:
            page.ages = self.ages_after(kind, has_crashed)
        page.is_in_doubt = page.has_gap = False
        page.is_seen, page.is_present, page.version = True, bool(found), found or page.version

    def ages_after(self, kind, has_crashed):
        """Only Vault tells when a value was written. A listing has a file's modification time, and a job its status change time, which is today."""
        page, found = self.page, self.version
        if found is page.version:
            # A version that is known renews nothing.
            dated = {age if age.is_exact else Age(max(age.days or 0, found.age)) for age in page.ages}
            if kind != "listing" and self.store.type == "file":
                return page.ages
            return dated | page.ages if has_crashed else dated
        if self.store.type == "file":
            return {Age(found.age if kind == "listing" else 0)}
        undated = Age(0) if page.version else Age()
        if has_crashed and kind != "read":
            # The second attempt knows only the number of the version that the first has replaced.
            return {Age(found.age, True)} | (page.ages if page.version and page.version.number == found.number else {undated})
        return {Age(found.age, True)}

    def take_write(self, request, values, number):
        """An agent has carried out a change, and has reported it."""
        page, before = self.page, self.version
        request.before, request.page_before, request.life = before, replace(page), self.life
        self.take_mark(request, values)
        if request.kind == "change":
            page.ages = {Age(0, True)}
            page.own_dues = {request.due} if request.due else page.own_dues
        elif request.kind == "undo":
            self.take_undo(request.undone, values)
        if not before or number != before.number:
            self.become(Version(values, number, request=request))
        page.is_present, page.version, request.after = True, self.version, self.version

    def become(self, version):
        self.version, self.deleted, self.deleted_by = version, None, None

    def lose_version(self, request=None):
        self.version, self.deleted, self.deleted_by = None, self.version, request
        if request:
            request.secret, request.before, request.page_before, request.is_kept = self, self.deleted, replace(self.page), True

    def take_delete(self, request):
        self.lose_version(request)
        self.page.is_present = False
        self.page.is_marked = {True} if self.page.outside_at else {False, True}

    def take_restore(self, delete):
        page, then = self.page, delete.page_before
        self.become(delete.before)
        delete.is_kept, delete.is_undone = False, True
        # Only the report of a delete makes the server keep the dates for its undo.
        if page.version is self.version or delete.status != "executed":
            page.ages = self.ages_after("read", False)
        else:
            # Another secret has had the name, or the server has forgotten the store.
            page.ages, page.own_dues, self.version.was_deleted = then.ages, then.own_dues, True
        page.is_present, page.version = True, self.version
        page.is_marked = {True} if page.outside_at else {False, True}

    def can_restore(self, delete):
        """Vault restores only its newest version. A directory has each deleted file under its own name."""
        if self.version:
            return self.version is delete.before
        return self.deleted is delete.before if self.store.type == "vault" else delete.is_kept

    def take_mark(self, request, values):
        """A write of every key ends the mark for a change outside, until it is undone."""
        page, undone = self.page, request.undone
        if not undone and values.keys() <= request.values.keys():
            page.is_marked, page.outside_at = {False, request.has_crashed}, None
            return
        has_ended_a_mark = (undone and undone.page_before.outside_at and undone.after.values.keys() <= undone.values.keys()
                            and not undone.has_crashed and undone.page_before.requests is page.requests)
        page.is_marked = {True} if page.outside_at or has_ended_a_mark else {False, True}

    def take_undo(self, undone, values):
        page, then = self.page, undone.page_before
        # A page gets another list of requests when it is turned or merged.
        if self.version.request is undone and then.requests is page.requests:
            # By now, the server may have a lower bound for an age that it did not know.
            page.ages, page.own_dues = then.ages | {Age(age.days or 0, age.is_exact) for age in then.ages}, then.own_dues
            return
        # After further writes, the server need not know whether a newer value is left. But it must not give the wrong one's age as exact.
        bounds = {Age(min(one.days or 0, other.days or 0)) for one in page.ages for other in then.ages}
        is_restored = values.items() <= undone.before.values.items()
        page.ages = bounds | (then.ages if is_restored else page.ages)
        page.own_dues = page.own_dues | then.own_dues

    def turn_page(self):
        """The server may keep the secret's own date when its store is named or forgotten, or may begin anew."""
        self.former_pages.append(self.page)
        self.page = Page(own_dues=self.page.own_dues | {None})

    def merge_pages(self, is_forgotten):
        """The newer knowledge counts. The history has the requests of both pages."""
        other = self.unnamed_page
        knows_more = other.version and not self.page.version or other.is_seen and not self.page.is_seen
        if knows_more and not is_forgotten:
            other.is_in_doubt |= self.page.is_in_doubt
            other.has_gap = any(page.is_seen for page in self.former_pages[self.former_pages.index(other) + 1:])
            self.former_pages = [self.page if page is other else page for page in self.former_pages]
            self.page, other = other, self.page
        elif not is_forgotten and other.version is self.page.version:
            # Only the page on which a request has made the version knows the age of its value.
            is_from_other = other.version and other.version.request in other.requests
            self.page.ages = other.ages | (set() if is_from_other else self.page.ages)
        self.page.own_dues = self.page.own_dues | other.own_dues
        self.page.outside_at, self.page.is_marked = None, {False, True}
        self.page.requests = self.page.requests + other.requests


@dataclass(eq=False)
class Store:
    """`label` is what people call the store. `name` is the server's: the label or a new name, "" for `default`, or None before the first agent."""
    type: str
    label: str
    backend: object
    name: str = None
    secrets: dict = field(default_factory=dict)
    listed_mounts: set = field(default_factory=set)
    # What was listed before the store came back with a name. A merge brings it back.
    unnamed_listed_mounts: set = field(default_factory=set)
    allows_listing: bool = True
    is_away: bool = False
    # An agent has returned a job because the store was away.
    was_missed: bool = False

    def secret(self, mount, ref):
        return self.secrets[mount or (DEFAULT_MOUNT if self.type == "vault" else None), ref]

    def turn_pages(self):
        self.listed_mounts = set()
        for secret in self.secrets.values():
            secret.turn_page()


@dataclass(frozen=True)
class Rules:
    """A request keeps the rules of its submission."""
    # Pairs of a match such as "type=read" and a number of approvals. The last that matches wins.
    policies: tuple = ()
    # The name of the store whose secrets belong to the environment for production.
    production: str = None
    # The names of the stores in which Dana may request. Paul may request everywhere.
    grants: tuple = ()

    @property
    def store_names(self):
        matched = [match.split("=")[1] for match, _ in self.policies if match.startswith("cluster_name=")]
        return {self.production, *self.grants, *matched} - {None}

    def approvals(self, request, name):
        facts = {f"cluster_name={name}", f"secret_ref_prefix={request.ref}", "type=read" if request.kind == "read" else "type=patch"}
        if name and name == self.production:
            facts.add("environment_type=prod")
        needed = next((count for match, count in reversed(self.policies) if match in facts), 1)
        # A restore, or an undo of someone else's change, never approves itself if the original has needed a vote.
        is_guarded = request.kind == "restore" or request.kind == "undo" and request.person != request.undone.person
        return max(needed, 1) if is_guarded and request.undone.approvals else needed

    def covers(self, person, name, mount):
        return person == "paul" or name in self.grants and mount in (None, DEFAULT_MOUNT)


@dataclass(eq=False)
class Request:
    """`kind` is change, removal, undo, delete, restore or read."""
    label: str
    kind: str
    person: str
    typed: str
    mount: str
    ref: str
    values: dict = field(default_factory=dict)
    due: int = None
    is_for_tomorrow: bool = False
    undone: "Request" = None
    # Those of its values that the secret has had before.
    repeated: set = field(default_factory=set)
    # From the submission. `name` is that of the store as voters see it. `store` is None while `default` awaits its first agent.
    id: str = None
    name: str = None
    store: Store = None
    # The name by which rules know its store.
    rule_name: str = None
    rules: Rules = None
    approvals: int = None
    status: str = None
    warnings: list = None
    # For a delete: the version as its voters see it, and the version that the server has known under that number.
    shown_version: str = None
    target: Version = None
    # Its submission and its end, on the judge's clock.
    submitted_at: int = None
    ended_at: int = None
    voters: set = field(default_factory=set)
    # Its place among the approved requests.
    turn: int = None
    # From its job.
    is_claimed: bool = False
    has_crashed: bool = False
    # The secret in the store of the agent that got the job.
    reached: Secret = None
    # From its execution.
    secret: Secret = None
    before: Version = None
    after: Version = None
    page_before: Page = None
    life: int = None
    # For a delete: its file lies in the directory, and a restore was executed.
    is_kept: bool = False
    is_undone: bool = False
    is_revealed: bool = False
    revealed: dict = field(default_factory=dict)

    def __str__(self):
        return f"the {self.kind} {self.label}"

    @property
    def is_open(self):
        return self.status in ("pending", "approved")

    @property
    def needs_ability(self):
        return self.kind in ("delete", "restore")

    @property
    def vote(self):
        """The body of an approval."""
        return {"deletes_secret": True} if self.kind == "delete" else {}

    @property
    def known_values(self):
        """What its requester has typed into the store, or has revealed."""
        return self.values if self.kind == "change" and self.secret else self.revealed

    @property
    def is_due(self):
        return self.status == "approved" and not self.is_for_tomorrow


@dataclass
class Model:
    type: str
    # By label.
    stores: dict = field(default_factory=dict)
    requests: dict = field(default_factory=dict)
    agents: dict = field(default_factory=dict)
    # The stores that agents have reported and nobody has forgotten, by name, oldest first. A store that got its name later is here twice.
    known: dict = field(default_factory=dict)
    # Today's name for each former one.
    aliases: dict = field(default_factory=dict)
    # A second store without a name could not be told from the first, so a company has at most one in its life.
    unnamed: Store = None
    rules: Rules = Rules()
    # See backups.py.
    backup: object = None
    is_restored: bool = False

    @property
    def secrets(self):
        return [secret for store in self.stores.values() for secret in store.secrets.values()]

    @property
    def known_stores(self):
        return list(dict.fromkeys(self.known.values()))

    @property
    def is_split(self):
        """Whether the store without a name has come back with one, and the server takes it for two stores."""
        return bool(self.unnamed and self.unnamed.name and "" not in self.aliases)

    @property
    def has_strays(self):
        return any(agent.stray for agent in self.agents.values())

    def waits_for_merge(self, request):
        return self.is_split and request.store is self.unnamed and not request.name

    def note_stores(self):
        """Requests from before the first store are for `default`, and for no store that appears under another name."""
        for request in self.requests.values():
            request.store = request.store or self.known.get("")

    def today(self, name):
        return self.aliases.get(name, name)

    def rule_name(self, name):
        """Rules use only labels. They match a store for as long as its label is one of its names."""
        return next((label for label in LABELS if self.today(label) == self.today(name)), name)

    def rename(self, old, new):
        self.known[old].name = new
        self.known = {new if name == old else name: store for name, store in self.known.items()}
        self.aliases = {alias: new if name == old else name for alias, name in self.aliases.items()} | {old: new}

    def agents_of(self, store):
        return [agent for agent in self.agents.values() if agent.store is store and not agent.is_revoked]

    def deletes_after(self, secret, moment):
        """Returns the requests that have deleted the secret since."""
        return [request for request in self.requests.values() if request.kind == "delete" and request.secret is secret
                and request.ended_at is not None and request.ended_at > moment]

    def is_overtaken(self, request):
        """Whether the request waits for an agent, and the server may fail it because of a delete or a newer value."""
        store = request.store
        return request.is_due and store and (self.deletes_after(store.secret(request.mount, request.ref), request.submitted_at)
                                             or self.has_newer_value(request))

    def has_newer_value(self, request):
        """Whether the server can fail a change without an agent. In Vault, only an agent can tell which keys an outside write has changed."""
        store = request.store
        return store and any(touch.request or self.type == "file" for touch in store.secret(request.mount, request.ref).newer_touches(request))

    def has_able_agent(self, store):
        return any(agent.is_running and not agent.is_old and agent.setup.sends_stores for agent in self.agents_of(store))

    def is_served(self, name):
        """Whether an agent that is not revoked reports this name."""
        store = self.known.get(name)
        return bool(store and store.name == name and self.agents_of(store))

    def store_called(self, name):
        return self.known.get(self.today(name))
