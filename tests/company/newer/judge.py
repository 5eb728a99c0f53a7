"""Compares what the programs do with the model, and records the cases that a scenario has covered."""

import re

from newer.model import Write

PROMISES = {
    "overwrite": "A change never overwrites a value that is newer than its request, unless the deciding approver was shown that.",
    "failure": "No change fails unless it would overwrite a newer value, or belongs to a set that would.",
    "server": "The server itself fails a change that a later request has overtaken.",
    "set": "If a member of a set was overtaken before any agent got one, no member is written.",
    "effect": "An executed change has written its values once and nothing else, and a failed one has written nothing.",
    "reason": "A failed change says that nothing was written, and who changed which key.",
    "warning": "Approvers are warned about a later request's value, and never about a write that didn't happen.",
    "progress": "A request gets the status that its votes give it, and an approved change is carried out.",
}
NOTHING_WRITTEN = re.compile("[Nn]othing was written|this secret was not changed")


class BrokenPromise(AssertionError):
    def __init__(self, promise, seen):
        super().__init__(f"Seen: {seen}\nPromised: {PROMISES[promise]}")
        self.promise = promise


def check(holds, promise, seen):
    if not holds:
        raise BrokenPromise(promise, seen)


def origin(write):
    return "a later request" if write.change else "an outside write"


class Judge:
    def __init__(self, clock):
        self.clock, self.reached = clock, set()

    def note(self, change, result, *tags):
        self.reached |= {(result, tag) for tag in (*change.tags, *tags)}

    def check_warnings(self, change, warnings):
        for member in change.members:
            code = "newer_change" if member is change else "newer_value_in_set"
            is_overtaken = any(write.change and write.is_known and member.is_newer(write, key) for key, write in member.replaced_writes().items())
            check(code in warnings or not is_overtaken or member.undone, "warning", f"{member} was overtaken, but {change} only has {warnings}.")
        has_later = any(write.change and change.is_newer(write, key) for write in change.secret.writes for key in change.values)
        has_unclear = any(write.is_unclear for write in change.secret.writes)
        check("newer_change" not in warnings or has_later or has_unclear, "warning", f"{change} has newer_change.")
        check("changed_in_store" not in warnings or change.outside_writes(), "warning", f"{change} has changed_in_store.")

    def check_statuses(self, changes, shown, moment):
        """`shown` has the server's version of each change, by ID. The server may have failed some of them at this `moment`."""
        failed = [change for change in changes if change.is_open and shown[change.id]["status"] == "failed"]
        for change in failed:
            self.check_failure(change, shown[change.id], moment, [other for other in change.others if other in failed])
        for change in failed:
            change.status = "failed"
        for change in changes:
            check(shown[change.id]["status"] == change.status, "progress", f"{change} is {shown[change.id]['status']}, not {change.status}.")
        for change in failed:
            if not any(member.was_claimed for member in change.members):
                check(all(other.status == "failed" for other in change.others), "set", f"{change} has failed without the rest of its set.")

    def check_failure(self, change, shown, moment, failed_others):
        reason = shown["failure_reason"]
        seen = f"{change} has failed: {reason}"
        if change.write:
            # The agent died after its write, and an outside write has since removed the evidence.
            is_hidden = any(not write.change and write.at > change.write.at for write in change.secret.writes)
            check(is_hidden and shown.get("outcome") == "unknown" and not NOTHING_WRITTEN.search(reason), "effect", f"{seen} But it was written.")
            change.write.change, change.write.is_unclear, change.write.may_be_known = None, True, True
            return
        if "in the set failed" in reason:
            check(any(other.may_fail() for other in failed_others) and not any(other.write for other in change.others), "failure", seen)
            self.note(change, "failed with its set", moment)
            return
        check(change.may_fail(), "failure", seen)
        # An agent that finds the record of an earlier attempt can't always rule out that it wrote.
        if shown.get("outcome") == "unknown" and "agent killed" in change.tags:
            return
        check(NOTHING_WRITTEN.search(reason), "reason", seen)
        if change.overtakers() and not change.outside_writes():
            check(any(key in reason and write.change.person in reason for key in change.values for write in change.secret.writes
                      if write.change and change.is_newer(write, key)), "reason", seen)
        for write in change.forbidden_writes().values():
            self.note(change, f"stopped by {origin(write)}", moment)
        if not any(change.is_newer(write, key) for write in change.secret.writes for key in change.values):
            self.note(change, "stopped by an outside write of another key")

    def check_approved(self, change):
        check(change.status == "failed" or not change.overtakers(), "set" if change.others else "server",
              f"{change} is approved, although {list(change.overtakers())} was overtaken.")

    def check_claimed(self, change):
        check(change.status == "approved" and not change.not_before, "progress", f"An agent gets {change}, which isn't due.")
        check(change.write or not change.overtakers(), "server", f"An agent gets {change}, although {list(change.overtakers())} was overtaken.")
        if not any(member.was_claimed for member in change.members):
            for other in change.others:
                check(not other.overtakers(), "set", f"An agent gets {change}, although {other} was overtaken.")
        change.was_claimed = True

    def check_attempt(self, change, values, has_written):
        """An agent has worked on the change, and the store now has these values."""
        secret = change.secret
        if not has_written:
            return
        check(not change.write, "effect", f"{change} was written twice.")
        check(values == change.applied_to(secret.values), "effect", f"{change} has turned {secret.values} into {values}.")
        for key, write in change.forbidden_writes().items():
            check(False, "overwrite", f"{change} has overwritten {key}, which was set by {write.change or 'an outside write'}.")
        self.note_write(change)
        change.write = Write(next(self.clock), set(change.values), secret.values, values, change)
        secret.writes.append(change.write)

    def note_write(self, change):
        for key, write in change.replaced_writes().items():
            if change.is_newer(write, key):
                if write in change.accepted:
                    self.note(change, f"allowed to overwrite {origin(write)}")
            elif write.change and write.at > change.dates[key]:
                self.note(change, "written after an earlier request")
            elif not write.change and write.before:
                self.note(change, "written after an earlier outside write", "reported" if write.may_be_known else "unreported")
        for write in change.secret.writes:
            if write.at > max(change.dates.values()) and not write.keys & change.values.keys() and write not in change.may_be_accepted:
                self.note(change, f"written after {'a request for' if write.change else 'an outside write of'} another key")

    def take_success(self, change, lag, known_writes):
        """The agent has reported success. `lag` is behind its stale reads, if any. The server had `known_writes` at the claim."""
        secret, position = change.secret, len(change.secret.writes)
        if not change.write:
            values = secret.values
            # A stale read can hide an outside write that nobody has reported. The change then counts as having come before it.
            if lag and change.applied_to(values) != values and not any(write in known_writes for write in secret.writes[lag.position:]
                                                                       if write.before != write.after):
                position = lag.position
                values = secret.writes[position - 1].after if position else {}
            check(change.applied_to(values) == values, "effect", f"{change} is executed, but the secret has {secret.values}.")
            change.write = Write(next(self.clock), set(change.values), values, values, change)
            secret.writes.insert(position, change.write)
        change.status = "executed"
        change.write.is_known = change.write.may_be_known = True
        self.note(change, "executed")
