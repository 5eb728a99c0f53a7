"""Which changes must fail, which may, and which must be written. Nothing here calls a program.

Times are positions in the scenario, so that no verdict depends on the speed of the machine.
"""

from dataclasses import dataclass, field

KEYS = ("PASSWORD", "TOKEN")
# A scenario's secrets, each named after the number of approvals that it needs.
APPROVALS = {"free": 0, "one": 1, "two": 2}


@dataclass(eq=False)
class Write:
    """`keys` are those that the writer meant to set, even to the same value. An outside write has no `change`."""
    at: int
    keys: set
    before: dict
    after: dict
    change: "Change" = None
    # An agent has reported it for certain, or has at least had the chance.
    is_known: bool = False
    may_be_known: bool = False
    # Its request ended with an unknown outcome, so the server can't tell it from an outside write.
    is_unclear: bool = False
    # When a standby last hid this outside write from a report. It then looks newer than any request from before that time.
    hidden_at: int = 0

    @property
    def warning(self):
        return "newer_change" if self.change else "changed_in_store"

    def sets(self, key):
        """An outside write of the same value leaves no trace, but a request counts as written either way."""
        return key in self.keys and (self.change or self.before.get(key) != self.after.get(key))


@dataclass(eq=False)
class Secret:
    name: str
    mount: str
    ref: str
    writes: list = field(default_factory=list)

    @property
    def has_versions(self):
        return self.mount is not None

    @property
    def values(self):
        return self.writes[-1].after if self.writes else {}

    def earlier_value(self, key):
        """Returns the value before the current one, or else the current one."""
        values = [write.after[key] for write in reversed(self.writes) if key in write.after]
        return next((value for value in values if value != self.values.get(key)), self.values.get(key))

    def take_stale_report(self, position, now):
        for write in self.writes[position:]:
            if not write.change and not write.is_known:
                write.hidden_at = now

    def take_report(self, is_certain):
        for write in self.writes:
            if not write.change:
                write.may_be_known = True
                write.is_known |= is_certain


@dataclass(eq=False)
class Change:
    label: str
    person: str
    secret: Secret
    # None removes the key.
    values: dict
    # When each value was first submitted.
    dates: dict
    not_before: str = None
    undone: "Change" = None
    # The members of its set, or only itself. All members share one list.
    members: list = None
    id: str = None
    status: str = "pending"
    votes: int = 0
    # The writes that it may overwrite for certain, and those for which the rule leaves that open.
    accepted: set = field(default_factory=set)
    may_be_accepted: set = field(default_factory=set)
    was_claimed: bool = False
    write: Write = None
    # What has happened to it, to tell which cases a scenario has covered.
    tags: set = field(default_factory=set)

    def __str__(self):
        return self.label

    @property
    def is_open(self):
        return self.status in ("pending", "approved")

    @property
    def missing_votes(self):
        return APPROVALS[self.secret.name] - self.votes

    @property
    def others(self):
        return [member for member in self.members if member is not self]

    def applied_to(self, values):
        return {key: value for key, value in (values | self.values).items() if value is not None}

    def is_newer(self, write, key):
        """For an undo, even an earlier request is newer if it was written after the undo's submission."""
        return key in write.keys and (write.change.dates[key] if write.change and not self.undone else write.at) > self.dates[key]

    def accept(self, warnings, is_deciding):
        """An approver has seen these warnings. A set's member gets its last own vote before the deciding one, which may or may not count."""
        for write in self.secret.writes:
            if write.warning in warnings and write.may_be_known and not self.undone:
                self.may_be_accepted.add(write)
                if write.is_known and is_deciding:
                    self.accepted.add(write)

    def replaced_writes(self):
        """Returns each key whose value this change would replace with a different one, and the write that has set it."""
        setters = {key: write for write in self.secret.writes for key in self.values if write.sets(key)}
        return {key: write for key, write in setters.items() if self.secret.values.get(key) != self.values[key]}

    def is_reverted(self, key):
        """Whether the key is back at a value that it has had since the submission."""
        return any(write.at > self.dates[key] and write.before.get(key) == self.secret.values.get(key) and write.sets(key)
                   for write in self.secret.writes)

    def forbidden_writes(self):
        """Returns the keys that this change must not overwrite, each with its write."""
        return {key: write for key, write in self.replaced_writes().items()
                if self.is_newer(write, key) and write not in self.may_be_accepted and not write.is_unclear
                and (write.change and not self.undone or not self.is_reverted(key))}

    def overtakers(self):
        """Returns those of the forbidden writes for which the server must fail the change itself."""
        return {key: write for key, write in self.forbidden_writes().items() if write.change and write.is_known and not self.undone}

    def outside_writes(self):
        return [write for write in self.secret.writes if not write.change and max(write.at, write.hidden_at) > min(self.dates.values())]

    def may_fail(self):
        if not self.secret.has_versions and set(self.outside_writes()) - self.accepted:
            return True
        for key in self.values:
            for write in reversed(self.secret.writes):
                if write in self.accepted and write.sets(key) and self.is_newer(write, key):
                    break
                if write not in self.accepted and (self.is_newer(write, key) or key in write.keys and write.hidden_at > self.dates[key]):
                    return True
        return False
