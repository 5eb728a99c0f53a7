"""A scenario is a list of steps, such as `vote r1 shown`. The first word of a step names a method of Scenario, and the rest are its arguments."""

import contextlib
import itertools
from dataclasses import dataclass

from company import in_days
from harness import wait_for
from model import DEFAULT_MOUNT
from newer.judge import Judge, check
from newer.model import APPROVALS, KEYS, Change, Secret, Write
from newer.scene import AGENTS, STORE


class Impossible(Exception):
    """The step doesn't apply. Shrinking may have removed what it needs."""


def require(condition):
    if not condition:
        raise Impossible
    return condition


@dataclass
class Claim:
    job: dict
    change: Change
    known_writes: set


class Scenario:
    def __init__(self, scene):
        self.scene, self.server, self.clock = scene, scene.server, itertools.count(1)
        self.judge = Judge(self.clock)
        number = next(scene.scenario_numbers)
        self.secrets = {name: Secret(name, DEFAULT_MOUNT if scene.type == "vault" else None, f"shop/{name}-{number}") for name in APPROVALS}
        self.changes, self.steps = {}, []
        # The claims of running agents by name, and those of killed agents.
        self.claims, self.abandoned = {}, []

    def take(self, step):
        """Returns whether the step was possible."""
        verb, *arguments = step.split()
        self.steps.append(step)
        try:
            getattr(self, verb)(*arguments)
        except Impossible:
            self.steps.pop()
            return False
        return True

    def clean_up(self):
        """Leaves the scene idle, even after a failure."""
        for standby in self.scene.standbys.values():
            standby.lags, standby.served, standby.before_write = {}, {}, None
        for agent, job in [*((self.scene.agents[name], claim.job) for name, claim in self.claims.items()), *self.abandoned]:
            self.server.call({"X-Agent-Secret": agent.secret, "X-Claim-Id": job["claim_id"]},
                             f"POST /agents/{agent.id}/jobs/{job['id']}/complete", {"status": "failed", "error": "The scenario is over."})
        for change in self.changes.values():
            if change.is_open:
                self.server.attempt("ben", f"POST /requests/{change.id}/reject", {"reason": "The scenario is over."})
                change.status = "rejected"
        self.inspect()
        for secret in self.secrets.values():
            if secret.writes:
                self.scene.backend.destroy(secret)

    # The steps of people

    def change(self, label, name, *options):
        """Options are keys, `scheduled`, `removing` the keys, and `old` for values that the keys have had before."""
        self.submit(self.draft(label, name, options))
        self.settle(self.changes[label], "submission")

    def set(self, label, first, second, *options):
        """Submits a change for each of two secrets. Their labels end in `a` and `b`."""
        members = [self.draft(label + letter, name, options) for letter, name in zip("ab", (first, second))]
        for member in members:
            member.members, member.person, member.not_before = members, members[0].person, members[0].not_before
            member.tags.add("set")
        submitted = self.server.ask(members[0].person, "POST /request-sets", {"type": "patch", "requests": list(map(self.body_of, members))})
        for member, request in zip(members, submitted, strict=True):
            member.id, self.changes[member.label] = request["id"], member
        self.settle(members[1], "submission")

    def correct(self, label, corrected, *keys):
        """Enters new values for these keys, and keeps the others."""
        old = require(self.changes.get(corrected))
        require(old.status == "pending" or old.status == "approved" and not old.others and not old.was_claimed)
        require(not old.undone and None not in old.values.values())
        kept, new = old.values.keys() - set(keys), self.draft(label, old.secret.name, keys)
        new.values, new.dates = old.values | new.values, old.dates | new.dates
        new.person, new.not_before, new.members = old.person, old.not_before, old.members
        new.tags |= old.tags & {"set", "scheduled"} | {"kept value" if kept else "retyped value"}
        self.submit(new, kept, corrects_id=old.id)
        old.status, old.members[old.members.index(old)] = "cancelled", new
        self.settle(new, "submission")

    def undo(self, label, undone):
        """Only undoes a secret's last write, because the main simulation covers values from before the undo's submission."""
        old = require(self.changes.get(undone))
        require(old.secret.has_versions and old.status == "executed" and not old.undone and old.write is old.secret.writes[-1])
        require(old.write.before not in ({}, old.write.after) and not any(change.undone is old for change in self.changes.values()))
        new = self.draft(label, old.secret.name, list(old.values))
        new.values, new.undone, new.person = {key: old.write.before.get(key) for key in old.values}, old, old.person
        new.tags.add("undo")
        new.id = self.server.ask(new.person, f"POST /requests/{old.id}/undo", {"justification": label})["id"]
        self.changes[label] = new
        self.settle(new, "submission")

    def vote(self, label, manner):
        """The approver was `shown` the warnings, or votes `blind`."""
        change = require(self.changes.get(label))
        require(change.status == "pending" and change.missing_votes)
        person = ("ann", "ben")[change.votes]
        warnings = {member: self.server.ask(person, f"GET /requests/{member.id}")["warnings"] for member in change.members}
        self.judge.check_warnings(change, warnings[change])
        # Each vote uses /decisions in one type of store, and the single request's route in the other. Shrinking doesn't change which.
        if ord(label[-1]) % 2 == (self.scene.type == "vault"):
            self.server.ask(person, f"POST /requests/{change.id}/approve", {"seen_warnings": warnings[change]} if manner == "shown" else {})
        else:
            decision = {"action": "approve", "request_ids": [change.id]}
            if manner == "shown":
                decision["seen"] = self.server.ask(person, "POST /decisions/preview", decision | {"include": "none"})["token"]
            self.server.ask(person, "POST /decisions", decision)
        change.votes += 1
        is_deciding = not any(member.missing_votes for member in change.members)
        if manner == "shown" and not change.missing_votes:
            change.accept(warnings[change], is_deciding)
            for other in change.others if is_deciding and "newer_value_in_set" in warnings[change] else ():
                other.accept(warnings[other], is_deciding)
        if is_deciding:
            change.tags.add(f"{manner} vote")
        elif manner == "shown" and "newer_change" in warnings[change]:
            change.tags.add("only an earlier voter was warned")
        self.settle(change, "vote")

    # The steps of the world

    def outside(self, name, action):
        """Sets a key or `all` in the store, writes the `same` values, makes the last write `reverted`, or leaves the secret `recreated`."""
        secret = self.secrets[name]
        require(secret.writes or action in (*KEYS, "all"))
        keys = {action} if action in KEYS else set(KEYS)
        values = secret.values | {key: self.new_value() for key in sorted(keys)}
        if action == "same":
            values = secret.values
        elif action == "reverted":
            values, keys = require(secret.writes[-1].before), secret.writes[-1].keys
        # Nothing can protect a secret whose standby still has an earlier life of it, or doesn't know it yet.
        if action == "recreated" or not secret.writes:
            for standby in self.scene.standbys.values():
                standby.lags.pop(secret, None)
        if action == "recreated":
            self.scene.backend.destroy(secret)
        self.scene.backend.write(secret, values)
        secret.writes.append(Write(next(self.clock), keys, secret.values, values))

    def due(self, label):
        """The scheduled time comes."""
        change = require(self.changes.get(label))
        require(change.status == "approved" and change.not_before)
        ids = ", ".join(f"'{member.id}'" for member in change.members)
        self.scene.sql(f"""UPDATE access_requests SET not_before = now() WHERE id IN ({ids});
                           UPDATE sync_jobs SET not_before = now(), created_at = now() WHERE request_id IN ({ids})""")
        for member in change.members:
            member.not_before = None

    def lag(self, name, reads):
        """Each agent's standby stops following the secret, until it has served this many stale reads."""
        for standby in require(self.scene.standbys).values():
            standby.fall_behind(self.secrets[name], int(reads))

    def restart(self):
        """The server gets kill -9."""
        self.server.kill()
        self.server.start()
        for change in self.changes.values():
            if change.status == "approved":
                change.tags.add("server killed")

    # The steps of agents

    def discover(self, name):
        """An agent lists the store. It would get a waiting change first."""
        require(not self.ready_changes())
        self.inspect()
        agent = self.scene.agents[name]
        mount = {"kvMount": DEFAULT_MOUNT} if self.scene.type == "vault" else {}
        payload = {"target_provider_type": self.scene.type, "cluster_name": STORE, "target_provider_config": mount}
        job = self.scene.admin("POST /jobs", {"job_type": "discover", "payload": payload, "agent_scope": {"agent_id": agent.id}})
        claimed = agent.claim()
        check(claimed and claimed["id"] == job["id"], "progress", f"{name} gets {claimed}, not its discovery.")
        self.report(name, claimed, self.secrets.values())

    def inspect(self):
        """The agent answers the key lookups that submissions have started."""
        while self.scene.has_discoveries() and not self.ready_changes():
            job = self.scene.agents[AGENTS[0]].claim()
            check(job and job["job_type"] == "discover", "progress", f"{AGENTS[0]} gets {job}, not a key lookup.")
            self.look_up(job)

    def claim(self, name):
        """The agent gets its next change, but doesn't start on it."""
        require(name not in self.claims and (self.abandoned or self.ready_changes()))
        for _, job in self.abandoned:
            self.scene.sql(f"UPDATE sync_jobs SET claim_expires_at = now() WHERE id = '{job['id']}' AND status = 'claimed'")
        self.abandoned = []
        while ready := self.ready_changes():
            job = self.scene.agents[name].claim()
            if job and job["job_type"] == "discover":
                self.look_up(job)
                continue
            if job:
                change = next(change for change in self.changes.values() if change.id == job["payload"]["request_id"])
                self.claims[name] = Claim(job, change, {write for write in change.secret.writes if write.is_known})
            self.check_statuses("claim")
            if job:
                self.judge.check_claimed(change)
                return
            check(self.ready_changes() != ready, "progress", f"{name} gets none of {', '.join(map(str, ready))}.")

    def finish(self, name, trouble=None):
        """The agent carries out its change.

        It's `killed-before` its work or `killed-after` it. Between its read and its write, `server-killed` or an outside write can happen.
        """
        claim, agent, standby = require(self.claims.get(name)), self.scene.agents[name], self.scene.standbys.get(name)
        change, is_killed = claim.change, trouble in ("killed-before", "killed-after")
        # Too many lapsed claims fail a job.
        require("agent killed" not in change.tags if is_killed else standby or not trouble)
        if trouble != "killed-before":
            agent.line.loses_ending = is_killed
            ending = self.attempt(name, claim, None if is_killed else trouble)
        del self.claims[name]
        if is_killed:
            change.tags.add("agent killed")
            self.abandoned.append((agent, claim.job))
            agent.start()
            return
        lag = standby and standby.served.get(change.secret)
        if ending["status"] == "succeeded":
            self.judge.take_success(change, lag, claim.known_writes)
        check(ending["status"] != "released", "progress", f"{name} has returned {change}: {ending}")
        self.check_statuses("agent")
        if lag:
            change.secret.take_stale_report(lag.position, next(self.clock))
        change.secret.take_report(is_certain=change.status == "executed" and not lag and "agent killed" not in change.tags)

    def work(self, first=AGENTS[0]):
        """The agents take turns until nothing is left to do."""
        for name in itertools.cycle(sorted(AGENTS, key=lambda name: name != first)):
            if not (self.claims or self.abandoned or self.ready_changes()):
                return
            for step in (self.claim, self.finish):
                with contextlib.suppress(Impossible):
                    step(name)

    # What the steps share

    def new_value(self):
        return f"value-{next(self.clock)}"

    def draft(self, label, name, options):
        secret, keys = self.secrets[name], [key for key in KEYS if key in options]
        values = {key: "old" in options and secret.earlier_value(key) or self.new_value() for key in keys}
        if "removing" in options:
            require(secret.writes)
            values = dict.fromkeys(keys)
        change = Change(label, ("paul", "dana")[len(self.changes) % 2], secret, values, dict.fromkeys(keys, next(self.clock)),
                        in_days(1) if "scheduled" in options else None, tags={self.scene.type, *{"scheduled"}.intersection(options)})
        change.members = [change]
        return change

    def body_of(self, change, kept=()):
        values = {key: {"keep": True} if key in kept else value or {"remove": True} for key, value in change.values.items()}
        return {"target_provider_type": self.scene.type, "cluster_name": STORE, "target_secret_ref": change.secret.ref,
                "justification": change.label, "key_values": values, **({"not_before": change.not_before} if change.not_before else {})}

    def submit(self, change, kept=(), **more):
        change.id = self.server.ask(change.person, "POST /requests", self.body_of(change, kept) | more)["id"]
        self.changes[change.label] = change

    def settle(self, change, moment):
        """Follows each submission and vote, because it may have been the deciding one."""
        if any(member.missing_votes for member in change.members):
            self.check_statuses(moment)
            return
        for member in change.members:
            member.status = "approved"
        self.check_statuses(moment)
        for member in change.members:
            self.judge.check_approved(member)

    def check_statuses(self, moment):
        shown = {row["id"]: row for row in self.scene.admin(f"GET /requests?limit={len(self.changes)}")}
        self.judge.check_statuses(self.changes.values(), shown, moment)

    def busy_secrets(self):
        abandoned = {job["payload"]["request_id"] for _, job in self.abandoned}
        return {claim.change.secret for claim in self.claims.values()} | {each.secret for each in self.changes.values() if each.id in abandoned}

    def ready_changes(self):
        busy = self.busy_secrets()
        return [change for change in self.changes.values() if change.status == "approved" and not change.not_before and change.secret not in busy]

    def look_up(self, job):
        self.report(AGENTS[0], job, [secret for secret in self.secrets.values() if secret.ref == job["payload"]["secret_ref"]])

    def report(self, name, job, secrets):
        standby = self.scene.standbys.get(name)
        if standby:
            standby.served = {}
        ending = self.scene.agents[name].carry_out(job)
        for secret in secrets:
            if standby and secret in standby.served:
                secret.take_stale_report(standby.served[secret].position, next(self.clock))
            # The server doesn't trust a report that overlaps a change.
            secret.take_report(ending["status"] == "succeeded" and secret not in self.busy_secrets() and not (standby and secret in standby.served))

    def attempt(self, name, claim, trouble):
        """Returns how the agent has ended the job."""
        change, agent, standby = claim.change, self.scene.agents[name], self.scene.standbys.get(name)
        stored = self.scene.backend.read(change.secret)

        def interrupt():
            nonlocal stored
            if trouble == "server-killed":
                self.server.kill()
                change.tags.add("server killed during the write")
            else:
                self.outside(change.secret.name, trouble)
                stored = self.scene.backend.read(change.secret)
                change.tags.add("outside write between read and write")

        def ending():
            if trouble == "server-killed" and "server killed during the write" in change.tags and not self.server.is_running:
                self.server.start()
            return agent.line.endings.get(claim.job["claim_id"])
        if standby:
            standby.served, standby.before_write = {}, interrupt if trouble else None
        agent.line.jobs.put(claim.job)
        result = wait_for(ending, f"{name} has ended {change}", pause=0.01)
        if standby:
            standby.before_write = None
            if lag := standby.served.get(change.secret):
                change.tags.add("stale read")
                stale_values = change.secret.writes[lag.position - 1].after if lag.position else {}
                if change.applied_to(stale_values) == stale_values:
                    change.tags.add("stale read that has its values")
        after = self.scene.backend.read(change.secret)
        self.judge.check_attempt(change, after[0], after != stored)
        return result
