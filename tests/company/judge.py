"""Compares what the programs do with the model. It shares no code with the product."""

import itertools
import time
from dataclasses import dataclass, replace
from datetime import datetime

from model import APPROVERS, MAX_AGE_DAYS, Age, Request, Secret, Store, Touch, model_name

PROMISES = {
    "store": "A request is carried out in the store that its voters saw, and an agent gets only the jobs of its store (S8).",
    "names": "An agent keeps its stores. A wrong name or identity makes no second store, which would lack the rules of the first (S8).",
    "choice": "A request without a store's name goes to a store only if no other can be meant. Not known is not the same as not there.",
    "workflow": "A request needs the grant and the approvals that the rules give to its store (S1).",
    "effect": "A request ends once, and changes its secret once and as approved. A stopped one has no effect (S2).",
    "order": "Changes of a secret are written in the order of their approval (S2). A read comes after the changes approved before it.",
    "newer": "A change never overwrites a value that is newer than its request, because no voter here is shown any warnings.",
    "progress": "A permitted request for a store that works is accepted and executed.",
    "merge": "A merged store has the ID of the older store, and the agents and settings of the served one.",
    "reveal": "A reveal has the values that its store had, and its request shows their version.",
    "presence": "A secret is listed as its own store has last shown it.",
    "age": "The age of a secret is that of its value. It is a lower bound if, and only if, the store does not tell more.",
    "due": "The due date of a secret is that of its value.",
    "outside": "A secret counts as changed outside if, and only if, an agent has found a change that no request has made. "
               "A write of every key ends that.",
    "history": "The history and the warnings of a secret tell all that has happened to it, and nothing of another store.",
    "known": "A value that a user knows and that is still in a store is never reported as replaced. After a plain change, nothing is unclear. "
             "A key that a new secret lacks is not current.",
    "delete": "A secret disappears only by hand, or by a delete of the version that its voters saw. "
              "That delete is executed only if the secret is gone.",
    "old programs": "No vote counts for a delete that its voter was not shown. No agent without the ability gets a delete or a restore.",
    "undo of a delete": "A restore is executed only if exactly the deleted version is back. It never replaces a live secret, "
                        "and is refused if the server knows of one.",
    "stays deleted": "No request from before a delete is executed after it, and no change from before a delete is undone until the restore.",
    "restore": "Nothing that was open at a backup survives its restore. No change is written, no value is revealed, and no login works.",
    "secrecy": "No answer tells what a store contains that the caller's grants do not cover.",
}


@dataclass
class Violation:
    """The members after `text` let known_failures.py recognise a cause."""
    promise: str
    text: str
    request: Request = None
    secret: Secret = None
    store: Store = None
    # The request that should have come first, or that a history shows or lacks.
    other: Request = None
    # The server's responses.
    shown: object = None


def days_until(text):
    return round((datetime.fromisoformat(text).timestamp() - time.time()) / (24 * 3600))


class Judge:
    """`report` gets each violation. If it returns, the judge goes on from what the server has said."""

    def __init__(self, model, report):
        self.model, self.report = model, report
        self.turns = itertools.count()
        # Values of which the server cannot tell who knows them.
        self.retyped = set()

    def check(self, holds, promise, text, **facts):
        if not holds:
            self.report(Violation(promise, text, **facts))

    # What people do

    def refused(self, request, refusal):
        model = self.model
        if request.undone:
            # Such a request has changed nothing.
            if request.undone.after is request.undone.before or request.undone.is_undone or self.standing_deletes(request.undone):
                return
            if request.kind == "restore" and any(page.is_in_doubt or self.has_namesake(page, request.undone) for page in request.undone.secret.pages):
                return
            # The name may belong to another store by now.
            is_same = model.known.get(model.today(request.undone.name)) is request.undone.secret.store
            name = request.undone.name if is_same and request.undone.name else None
        elif request.typed == "":
            name = ""
        else:
            name = request.typed or (next(iter(model.known)) if len(model.known) == 1 else None)
        is_clear = model.today(name) in model.known and (name or not model.rules.store_names)
        if is_clear and request.kind == "delete":
            store = model.known[model.today(name)]
            page = store.secret(request.mount, request.ref).page
            is_clear = page.is_present and not page.is_in_doubt and store.name == model.today(name) and model.has_able_agent(store)
        self.check(not (is_clear and model.rules.covers(request.person, model.rule_name(name), request.mount)), "progress",
                   f"The server has refused {request}: {refusal['detail']}", request=request, shown=refusal["error"])

    @staticmethod
    def has_namesake(page, delete):
        return page.is_present and page.version.number != delete.before.number

    def standing_deletes(self, change):
        """Returns the executed deletes after this change or delete that nobody has undone."""
        return [delete for delete in self.model.deletes_after(change.secret, change.ended_at) if delete.status == "executed" and not delete.is_undone]

    def submitted(self, request, response):
        model = self.model
        shown = model_name(response["location"]["cluster_name"])
        request.id, request.name, request.rules = response["id"], request.typed or shown, model.rules
        request.store, request.approvals = model.store_called(request.name), response["required_approvals"]
        request.rule_name, request.warnings = model.rule_name(request.name), response["warnings"]
        model.requests[request.label], request.submitted_at = request, next(self.turns)
        self.check(model.store_called(shown) is request.store, "store", f"Voters see {request} for “{shown}”.", request=request)
        is_for_default = not request.name and not model.unnamed and (request.typed == "" or not model.known)
        self.check(request.store or is_for_default, "store", f"{request} is accepted for the unknown store “{shown}”.", request=request)
        if request.undone and request.store:
            self.check(request.store is request.undone.secret.store, "store",
                       f"The undo of a change of {request.undone.secret} is accepted for {request.store.label}.", request=request)
        elif request.typed == "" and model.unnamed:
            self.check(request.store is model.unnamed, "store", f"{request} is for the default store, but gets “{shown}”.", request=request)
        elif request.store and not request.typed:
            self.check_choice(request)
        self.check(model.rules.covers(request.person, request.rule_name, request.mount), "workflow",
                   f"No grant of {request.person} covers {request}.", request=request)
        needed = model.rules.approvals(request, request.rule_name)
        self.check(request.approvals == needed, "workflow", f"{request} needs {request.approvals} approvals, not {needed}.", request=request)
        if request.store:
            self.check_warnings(request, response["warnings"])
        if request.kind == "delete":
            self.take_target(request, response["target_version"])
        if request.undone:
            self.check_undo_is_allowed(request, request.undone)
        self.take_status(request, response)

    def take_target(self, request, shown):
        self.check(request.store, "delete", f"{request} is accepted without a store.", request=request)
        secret = request.store.secret(request.mount, request.ref)
        known = [page.version for page in reversed(secret.pages) if page.version and str(page.version.number) == shown]
        self.check(known or secret.page.is_in_doubt, "delete", f"Voters see {request} for the version {shown}, which no agent has reported.",
                   request=request, secret=secret)
        request.shown_version, request.target = shown, known[0] if known else None

    def check_undo_is_allowed(self, request, undone):
        known = undone.secret.page.requests
        self.check(not undone.is_undone, "undo of a delete", f"{request} is accepted, although {undone} was undone.", request=request)
        if request.kind == "restore" and undone in known and not undone.secret.page.is_in_doubt:
            self.check(not self.has_namesake(undone.secret.page, undone), "undo of a delete",
                       f"{request} is accepted, although the server knows another secret of that name.", request=request)
        for delete in self.standing_deletes(undone):
            self.check(not (delete in known and undone in known), "stays deleted", f"{request} is accepted after {delete}.", request=request)

    def check_choice(self, request):
        for other in self.model.known_stores:
            secret = other.secret(request.mount, request.ref)
            if other is not request.store and request.rules.covers(request.person, self.model.rule_name(other.name), request.mount):
                self.check(secret.is_listed and not secret.page.version, "choice",
                           f"{request} names no store and goes to {request.store.label}, although {other.label} may have the secret.",
                           request=request, secret=secret)

    def check_warnings(self, request, warnings):
        secret = request.store.secret(request.mount, request.ref)
        if "changed_outside" in warnings:
            self.check(any(page.outside_count for page in secret.pages), "history",
                       f"{request} warns of a change outside, but {secret} has had none.", request=request, secret=secret)
        if "changed_since" in warnings:
            self.check(secret.page.version is not secret.version or not secret.version or secret.version.request is not request.undone
                       or secret.page.outside_count, "history",
                       f"{request} warns of a newer value, but {secret} has none.", request=request, secret=secret)

    def voted(self, request, person, response):
        may_vote = request.status == "pending" and person in APPROVERS and person != request.person and person not in request.voters
        self.check(response or not may_vote, "progress", f"The server has refused the vote of {person} for {request}.", request=request)
        if response and may_vote:
            request.voters.add(person)
        if response:
            self.take_status(request, response)

    def take_status(self, request, response):
        status = "approved" if len(request.voters) >= request.approvals else "pending"
        if status == "approved" and response["status"] == "failed" and self.model.has_newer_value(request):
            status = "failed"
        self.check(response["status"] == status, "workflow",
                   f"{request} is {response['status']} with {len(request.voters)} of {request.approvals} approvals.", request=request)
        if status == "approved" and request.turn is None:
            request.turn = next(self.turns)
        request.status = status

    def stopped(self, request, status, refusal):
        # An agent that has returned the job may have fetched its values.
        may_be_too_late = request.status == "approved" and any(store.was_missed for store in self.model.stores.values())
        self.check(not refusal or may_be_too_late, "progress", f"{request} cannot be stopped: {refusal}", request=request)
        if not refusal:
            request.status = status

    def revealed(self, request, values):
        expected = request.before.values if request.status == "executed" and not request.is_revealed else {}
        self.check(values == expected, "reveal", f"{request} reveals {values}, not {expected}.", request=request)
        request.is_revealed = True
        request.revealed |= values

    def check_version(self, request, shown):
        """`shown` is the request as the server has it."""
        if request.kind == "read" and request.status == "executed" and request.secret.store.type == "vault":
            self.check(shown.get("version_read") == str(request.before.number), "reveal",
                       f"{request} shows the version {shown.get('version_read')}, not {request.before.number}.", request=request)

    def probed(self, name, previews):
        """`previews` has what Dana sees for a secret that only production has, and for one that no store has."""
        if "prod" not in self.model.rules.grants:
            self.check(previews[0] == previews[1], "secrecy", f"Dana can tell which secret production has: {previews[0]}, but {previews[1]}.",
                       store=self.model.stores["prod"], shown=(name, *previews))

    def listed_for_dana(self, rows):
        for row in rows:
            name = self.model.rule_name(row["cluster_name"])
            self.check(self.model.rules.covers("dana", name, row.get("provider_config", {}).get("kvMount")), "secrecy",
                       f"Dana sees {row['secret_ref']} of “{row['cluster_name']}”.")

    def checked_again(self, request, status):
        """The store of this open request was merged. That makes a difference only if a rule names the store."""
        rules, label = self.model.rules, request.store.label
        if status == "failed" and label in rules.store_names:
            request.status = status
        # An agent that has returned a job may have fetched its values, so the request stays.
        elif not request.store.was_missed:
            # A request keeps its environment. A target that did not claim it, and has moved on since, makes no difference.
            production = request.rules.production
            rules = replace(rules, production=production if production in (request.rule_name, rules.production) else None)
            needed = rules.approvals(request, self.model.rule_name(request.store.name))
            # A policy from after its submission counts only if it has to do with the store.
            is_unrelated = request.rules.policies != rules.policies and needed == rules.approvals(request, "")
            self.check(request.approvals == needed or is_unrelated, "workflow",
                       f"{request} goes on with {request.approvals} approvals after the merge, not {needed}.", request=request)

    def written_by_hand(self, secret):
        before = secret.touches[-1].values if secret.touches else {}
        values = secret.version.values if secret.version else before
        secret.touches.append(Touch(next(self.turns), {key for key in values if values[key] != before.get(key)}, values))

    # What agents do

    def discovered(self, store, mount, ending):
        self.check(ending["status"] == "succeeded" or not store.allows_listing, "progress", f"The discovery has failed: {ending}",
                   store=store, shown=ending)
        if ending["status"] == "succeeded":
            for secret in store.secrets.values():
                if secret.mount == mount:
                    secret.take_report("listing")
            store.listed_mounts.add(mount)

    def strayed(self, stray, names):
        """`names` are those of the server's stores, after an agent has started with wrong settings."""
        new = sorted(set(map(model_name, names)) - set(self.model.known))
        self.check(not new, "names", f"The agent {stray.name} has made {stray.store.label} a further store: {new}.", store=stray.store)

    def handed_out(self, request, agent):
        """The server has given the job of this request to this agent."""
        store, facts = agent.store, {"request": request, "store": agent.store}
        self.check(not (request.needs_ability and agent.is_old), "old programs", f"The old agent {agent.name} gets {request}.", **facts)
        request.is_claimed, request.reached = True, store.secret(request.mount, request.ref)
        self.check(request.is_due, "effect", f"An agent gets {request}, which is {request.status} and not due.", **facts)
        self.check(store is request.store, "store",
                   f"Voters saw {request} for “{request.name}”, but an agent of {store.label} gets it.", **facts)
        self.check(not request.undone or request.undone.secret.store is store, "store", f"An agent of {store.label} gets {request}.", **facts)
        name = request.rule_name
        self.check(request.rules.covers(request.person, name, request.mount) and len(request.voters) >= request.rules.approvals(request, name),
                   "workflow", f"An agent of {store.label} gets {request}, which lacks the grant or the approvals for that store.", **facts)

    def ended(self, request, store, ending, status, contents):
        """`status` is that of the request now. `contents` has the values and the number of each secret of the store."""
        secret = store.secret(request.mount, request.ref)
        facts = {"request": request, "secret": secret}
        expected = {"succeeded": "executed", "failed": "failed", "released": "approved"}[ending["status"]]
        self.check(status == expected, "effect", f"The job has {ending['status']}, but {request} is {status}.", **facts)
        self.check(status == "executed" or self.may_fail(request, secret), "progress", f"{request} is not executed: {ending}", **facts)
        request.status, request.is_claimed, request.ended_at = status, False, next(self.turns)
        is_being_changed = any(other.is_claimed and other.kind != "read" and other.reached is secret for other in self.model.requests.values())
        if is_being_changed:
            secret.page.is_in_doubt = True
        elif status == "executed" or "secret" in ending or status == "failed" and not secret.version:
            secret.take_report(request.kind, request.has_crashed)
        if request.has_crashed:
            # The second attempt no longer sees what the first has overwritten.
            secret.page.is_outside.add(False)
        if status == "executed":
            self.check_order(request, secret)
            self.check_stays_deleted(request, secret)
            request.secret, request.before = secret, secret.version
            secret.page.requests.append(request)
            if request.kind == "delete":
                self.check_delete(request, secret, contents[secret][0])
            elif request.kind != "read":
                (self.check_restore if request.kind == "restore" else self.check_write)(request, secret, *contents[secret])
        for each, (values, number) in contents.items():
            self.check((values, number) == (each.version.values, each.version.number) if each.version else values is None, "effect",
                       f"The job of {request} has changed {each} to {values}.", request=request, secret=each)

    def check_delete(self, request, secret, values):
        self.check_target(request, secret)
        self.check(values is None, "delete", f"{request} is executed, but {secret} has {values}.", request=request, secret=secret)
        secret.take_delete(request)

    def check_target(self, request, secret):
        found = secret.version
        self.check(found and str(found.number) == request.shown_version and request.target in (found, None), "delete",
                   f"{request} has deleted another version of {secret} than its voters saw.", request=request, secret=secret)

    def deleted_unreported(self, request, secret):
        """The agent has died after its delete. The server will never learn whether that has happened."""
        self.check_target(request, secret)
        secret.lose_version(request)
        request.before.was_deleted = secret.page.has_gap = True

    def check_restore(self, request, secret, values, number):
        deleted, facts = request.undone.before, {"request": request, "secret": secret}
        self.check(secret.version in (None, deleted), "undo of a delete", f"{request} is executed, although {secret} was created again.", **facts)
        self.check((values, number) == (deleted.values, deleted.number), "undo of a delete",
                   f"After {request}, {secret} has {values}, not {deleted.values}.", **facts)
        secret.take_restore(request.undone)
        secret.touches.append(Touch(next(self.turns), set(values), values, request))

    def check_stays_deleted(self, request, secret):
        for delete in self.model.deletes_after(secret, request.submitted_at):
            # The server cannot connect the two if it has taken their store for two stores.
            is_apart = secret.version and delete.page_before.requests is not secret.page.requests and delete not in secret.page.requests
            self.check(is_apart, "stays deleted", f"{request} of {secret} is executed after {delete}.", request=request, secret=secret, other=delete)

    def may_fail(self, request, secret):
        if secret.store.is_away or secret.newer_touches(request):
            return True
        if request.kind == "delete":
            return not secret.version or secret.version is not request.target
        if request.kind == "restore":
            return not secret.can_restore(request.undone) or self.model.deletes_after(secret, request.submitted_at)
        if not secret.version:
            # A change creates a secret, unless the server has known that to exist.
            return request.kind != "change" or any(page.version for page in secret.pages)
        return request.kind == "undo" and secret.version.request is not request.undone

    def earlier_changes(self, request):
        """Returns the changes of a secret of this name that were approved before the request, and still wait."""
        return [other for other in self.model.requests.values()
                if other.is_due and other.kind != "read" and other.ref == request.ref and other.turn < request.turn
                and not self.model.waits_for_merge(other)]

    def check_order(self, request, secret):
        for other in sorted(self.earlier_changes(request), key=lambda each: each.turn):
            store = other.store
            if not store or store.secret(other.mount, other.ref) is not secret:
                continue
            # A read waits neither for a job that no agent can take, nor for the changes behind that job.
            if request.kind == "read" and other.needs_ability and not self.model.has_able_agent(store):
                return
            self.check(False, "order", f"{request} of {secret} has overtaken {other}.", request=request, secret=secret, other=other)

    def check_write(self, request, secret, values, number):
        before = secret.version
        wanted = request.values
        if request.undone:
            wanted = {key: request.undone.before.values.get(key) for key in request.values}
            newer = [key for key in wanted if before and before.values.get(key) not in (wanted[key], request.undone.after.values.get(key))]
            self.check(not newer or "changed_since" in request.warnings, "effect",
                       f"{request} has overwritten {newer} of {secret}, and its submission had no warning.", request=request, secret=secret)
        else:
            newer = secret.newer_keys(request)
            self.check(not newer, "newer", f"{request} has overwritten {newer} of {secret}.", request=request, secret=secret)
        expected = {key: value for key, value in ((before.values if before else {}) | wanted).items() if value is not None}
        self.check(values == expected, "effect", f"After {request}, {secret} has {values}, not {expected}.", request=request, secret=secret)
        if before and secret.store.type == "vault":
            self.check(number <= before.number + 1, "effect", f"{request} has written {secret} twice.", request=request, secret=secret)
        # The manual says that an old value counts as new if another has come between.
        if request.kind == "change":
            self.retyped |= (set(wanted.values()) & request.repeated) - set(self.lasting_values(secret).values())
        secret.take_write(request, values, number)
        secret.touches.append(Touch(next(self.turns), set(wanted), values, request))

    def rested(self):
        """No agent gets another job."""
        for request in self.model.requests.values():
            name = self.model.today(request.name)
            store = self.model.known.get(name)
            if request.is_due and store and store is request.store and store.name == name and not store.is_away:
                if any(each.needs_ability for each in [request, *self.earlier_changes(request)]) and not self.model.has_able_agent(store):
                    continue
                self.check(not any(agent.is_running for agent in self.model.agents_of(store)), "progress",
                           f"No agent gets {request}, although {store.label} works.", request=request, store=store)

    # What the server shows

    def check_status(self, request, status):
        # The server fails an overtaken request in place of a claim.
        if request.is_open and status == "failed" and self.model.is_overtaken(request):
            request.status = status
        self.check(status == request.status, "effect", f"{request} is {status}, not {request.status}.", request=request)

    def check_page(self, secret, row):
        """`row` is the secret in the server's list, if it is there."""
        page, status = secret.page, row["status"] if row else None
        if page.is_in_doubt:
            return
        self.check((status == "present") == page.is_present, "presence", f"{secret} is listed as {status}.", secret=secret, shown=status)
        if not row:
            return
        outside_at = row.get("changed_outside_at")
        is_outside = outside_at not in secret.outside_times | {None}
        self.check(is_outside in page.is_outside, "outside", f"{secret} {'counts' if is_outside else 'does not count'} as changed outside.",
                   secret=secret, shown=is_outside)
        self.check(is_outside or bool(outside_at) in page.is_marked, "outside",
                   f"After a write, {secret} {'is still' if outside_at else 'is not'} marked as changed outside.", secret=secret, shown=outside_at)
        page.is_outside, page.outside_at, page.is_marked = {False}, outside_at, {False, True}
        secret.outside_times.add(outside_at)
        page.outside_count += is_outside
        if not page.is_present:
            return
        age = Age(-days_until(row["changed_at"]), not row.get("may_be_older")) if "changed_at" in row else Age()
        self.check(age in page.ages, "age", f"The age of {secret} is {age}, not {self.either(page.ages)}.", secret=secret, shown=age)
        page.ages = {age}
        due = days_until(row["due_at"]) if "due_at" in row else None
        # An age that is not known is at least the time since the first report, which was today.
        by_age = MAX_AGE_DAYS - (age.days or 0)
        dues = {own or by_age for own in page.own_dues}
        self.check(due in dues, "due", f"{secret} is due in {due} days, not in {self.either(dues)}.", secret=secret, shown=due)
        is_marked = row.get("may_be_due_earlier", False)
        self.check(is_marked == (due == by_age and not age.is_exact), "due",
                   f"{secret} {'may' if is_marked else 'cannot'} be due earlier, and its age is {age}.", secret=secret, shown=is_marked)
        page.own_dues = {None if due == by_age else due}

    @staticmethod
    def either(numbers):
        return " or ".join(sorted(map(str, numbers)))

    def check_history(self, secret, entries):
        by_id = {request.id: request for request in self.model.requests.values()}
        shown = [by_id[entry["request_id"]] for entry in entries if "request_id" in entry]
        for request in shown:
            self.check(request.secret is secret, "history", f"The history of {secret} has {request} of {request.secret}.",
                       secret=secret, other=request)
        for request in secret.page.requests:
            self.check(request in shown or request.status != "executed", "history", f"The history of {secret} lacks {request}.",
                       secret=secret, other=request)
        for entry in entries:
            if entry["kind"] == "read":
                request = by_id[entry["request_id"]]
                self.check((" saw “" in entry["text"]) == ("revealed_at" in entry) == bool(request.revealed), "history",
                           f"{request} has revealed {sorted(request.revealed)}, but the history says: {entry['text']}", secret=secret, other=request)
        outside = len(entries) - len(shown)
        self.check(secret.page.outside_count <= outside <= sum(page.outside_count for page in secret.pages), "history",
                   f"The history of {secret} has {outside} changes outside, not {secret.page.outside_count}.", secret=secret)

    def check_known_values(self, person, rows, secret_ids):
        """`rows` are the report about the person. A store that the server takes for two can have two rows for a key."""
        by_id = {request.id: request for request in self.model.requests.values()}
        in_use = {(request.secret, key) for request in by_id.values() if request.person == person
                  for key, value in request.known_values.items()
                  if self.lasting_values(request.secret).get(key) == value and value not in self.retyped}
        for secret, key in in_use:
            states = [row["state"] for row in rows if by_id[row["request_id"]].secret is secret and row["key"] == key]
            self.check(set(states) - {"replaced"}, "known", f"{person} knows {key} of {secret}, but the report has {states}.", secret=secret)
        for row in rows:
            secret, key = by_id[row["request_id"]].secret, row["key"]
            if not secret or secret_ids.get(secret) != row["secret_id"] or self.lasting_values(secret).get(key) in self.retyped:
                continue
            if self.is_plainly_changed(secret, "PASSWORD") and not secret.version.request.before:
                self.check(key in secret.version.values or row["state"] != "current", "known",
                           f"For {person}, {key} is current, although the new {secret} lacks it.", secret=secret, shown=row)
            if self.is_plainly_changed(secret, key) and not self.may_stay_unclear(secret, key, row.get("note")):
                self.check(row["state"] == ("current" if (secret, key) in in_use else "replaced"), "known",
                           f"For {person}, {key} of {secret} is {row['state']} after {secret.version.request}.", secret=secret, shown=row)

    @staticmethod
    def may_stay_unclear(secret, key, note):
        """A change ends no doubt if its agent has found the same value, or none to compare."""
        before, value = secret.version.request.before, secret.version.values.get(key)
        found = before.values.get(key) if before else None
        if note == "changed outside":
            return value and found == value and any(page.outside_count for page in secret.pages)
        return note == "not compared" and value and found in (None, value)

    @staticmethod
    def lasting_values(secret):
        """A delete replaces no value."""
        version = secret.deleted if secret.deleted_by else secret.version
        return version.values if version else {}

    @staticmethod
    def is_plainly_changed(secret, key):
        """Whether the last that has happened to the secret is a change or removal of the key, about which its agent has told everything."""
        change = secret.version and not secret.version.was_deleted and secret.version.request
        return (change and change.kind != "undo" and key in change.values and change in secret.page.requests
                and not change.has_crashed and not secret.store.was_missed)
