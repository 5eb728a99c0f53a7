"""The life of one set: it's submitted, gets most of its votes, and goes through a race. Then the judge checks what became of it."""

import itertools
import json
from dataclasses import dataclass

from company import in_days
from harness import wait_for
from sets.scene import FOLDERS

ACTIONS = ("vote", "emergency", "reject", "cancel", "correct")
OPEN = ("pending", "approved")
OVERDUE = "the last vote finds an overdue member"
set_numbers = itertools.count()


class BrokenPromise(AssertionError):
    pass


@dataclass(frozen=True)
class Plot:
    # These overlap in this order, on alternating servers. Besides ACTIONS, the first can be `expire`. All can be `join`, which submits the
    # last member.
    race: tuple
    # The folder of each member. The first two need approval.
    folders: tuple = ("one", "two", "free")
    # Kills the server of the first action at this place of the gate.
    kill: str = None
    # The set is scheduled for tomorrow. If it's approved, this action stops it: `reject`, `cancel` or `expire`.
    stop: str = None
    # Before the race, the last member becomes `overdue`, or the votes of one approver are `lapsed`.
    trouble: str = None


def random_plot(random):
    folders = (*random.choices(("one", "two"), k=2), *random.choices(list(FOLDERS), k=random.randrange(4)))
    race = random.choices(ACTIONS, (4, 1, 1, 1, 2), k=random.choice((2, 2, 3)))
    if random.random() < 0.15:
        race[0] = "expire"
    kill = random.choice((None, None, None, "midway", "commit")) if race[0] != "expire" else None
    return Plot(tuple(race), folders, kill, random.choice((None, None, None, "reject", "cancel", "expire")),
                "overdue" if random.random() < 0.1 and race[0] != "expire" else None)


class Race:
    def __init__(self, scene, plot):
        self.scene, self.plot, self.gate = scene, plot, scene.gate
        number = next(set_numbers)
        self.refs = [f"{folder}/s{number}-{index}" for index, folder in enumerate(plot.folders)]
        self.schedule = {"not_before": in_days(1)} if plot.stop else {}
        self.servers, self.labels = itertools.cycle(scene.servers), itertools.count()
        self.id = None
        # The rejections, withdrawals and expiries that may have happened, and those that certainly have.
        self.possible_stops, self.certain_stops = set(), set()
        # The cases that this race has really covered.
        self.reached = set()

    def check(self, holds, promise):
        if not holds:
            members = "\n".join(json.dumps(row) for row in self.gate.rows(f"SELECT * FROM members WHERE set_id = '{self.id}'"))
            raise BrokenPromise(f"Promised: {promise}\nSeen:\n{members}")

    def members(self):
        return sorted(self.gate.rows(f"SELECT * FROM members WHERE set_id = '{self.id}' AND NOT is_replaced"),
                      key=lambda member: self.refs.index(member["ref"]))

    def statuses(self):
        return {member["status"] for member in self.members()}

    def missing_votes(self):
        """Returns members and approvers. The last two are for different members, if several lack votes."""
        votes = []
        for member in self.members():
            able = [person for person in ("ann", "ben") if person not in member["voters"]]
            votes += [(left, member["id"], person) for left, person in enumerate(reversed(able[:member["min_approvers"] - len(member["voters"])]))]
        return [vote[1:] for vote in sorted(votes, key=lambda vote: -vote[0])]

    def change(self, ref, **more):
        """Returns the call that submits a member. Its reason and its new value end with the same label."""
        label = f"{ref} #{next(self.labels)}"
        return "paul", "POST /requests", {"target_provider_type": "file", "target_secret_ref": ref, "justification": f"set {label}",
                                          "key_values": {"K": f"value {label}"}, **self.schedule, **more}

    def ask(self, person, route, body=None):
        return self.scene.ask(person, route, body, next(self.servers))

    def call_for(self, action, votes):
        members = self.members()
        if action == "join":
            return self.change(self.refs[-1], set_id=self.id)
        if action == "vote":
            member, person = votes.pop() if votes else (members[0]["id"], "cleo")
            return person, f"POST /requests/{member}/approve", {}
        if action == "emergency":
            self.scene.log_in("olga")
            lacking = sorted({member for member, _ in self.missing_votes()})
            return "olga", f"POST /requests/{lacking[0]}/emergency", {"reason": "outage", "set_members": [{"id": member} for member in lacking]}
        if action == "correct":
            return self.change(members[0]["ref"], corrects_id=members[0]["id"])
        self.possible_stops.add(action)
        return ("cleo", f"POST /requests/{members[1]['id']}/reject", {"reason": "no"}) if action == "reject" else (
            "paul", f"POST /requests/{members[-1]['id']}/cancel", {})

    def expire(self):
        self.gate.sql(f"UPDATE access_requests SET expires_at = now() WHERE id = '{self.members()[-1]['id']}'")
        self.possible_stops.add("expire")
        self.certain_stops.add("expire")

    def vote(self, votes):
        for member, person in votes:
            self.ask(person, f"POST /requests/{member}/approve", {})

    def submit(self):
        for ref in self.refs:
            self.scene.put(ref, "old")
        self.id = self.ask(*self.change(self.refs[0], set_size=len(self.refs)))["id"]
        for ref in self.refs[1:-1]:
            self.ask(*self.change(ref, set_id=self.id))
        self.check(self.scene.attempt("ann", f"POST /requests/{self.id}/approve", {})[0] >= 400, "Nobody can vote until a set is full.")
        if "join" not in self.plot.race:
            self.ask(*self.change(self.refs[-1], set_id=self.id))

    def prepare(self):
        """Casts all votes except those of the race. Returns the race's calls."""
        votes = [] if "join" in self.plot.race else self.missing_votes()
        left = max(1, self.plot.race.count("vote"))
        self.vote(votes[:-left])
        votes = votes[-left:]
        return [None if action == "expire" else self.call_for(action, votes) for action in self.plot.race]

    def begin(self, call, server):
        """Starts a call. Returns its future, and its database session if that is now waiting."""
        if not call:
            self.expire()
            return None, wait_for(self.gate.waiting, "a sweeper is ending the set")
        earlier = self.gate.waiting()
        future = self.scene.threads.submit(self.scene.attempt, *call, server)
        wait_for(lambda: future.done() or self.gate.waiting() - earlier, f"{call[1]} has ended or is waiting", pause=0.02)
        return future, set() if future.done() else self.gate.waiting() - earlier

    def race(self, calls):
        plot, servers = self.plot, [next(self.servers) for _ in calls]
        before, killed = self.members(), set()
        self.gate.close(plot.kill or "commit")
        try:
            futures, waits = zip(*map(self.begin, calls, servers))
            if plot.kill and waits[0]:
                killed = self.gate.transactions_of(waits[0])
                self.scene.servers[servers[0]].kill()
        finally:
            self.gate.open()
        statuses = [future.result()[0] if future else 200 for future in futures]
        if killed:
            # Wait for transactions instead of sessions, because the other server's sweeper may have reached the gate at the same time.
            wait_for(lambda: not killed & self.gate.transactions_of(waits[0]), "the killed server's transaction has ended")
            if len(calls) == 1:
                self.reached.add(f"kill -9 in {plot.race[0]}: {'rolled back' if self.members() == before else 'committed'}")
            elif waits[1]:
                self.reached.add("kill -9 while the other server waits")
        elif len(calls) > 1 and waits[0] and waits[1]:
            self.reached.add(f"{plot.race[0]} overlaps {plot.race[1]}")
        self.certain_stops |= {action for action, status in zip(plot.race, statuses) if action in ("reject", "cancel") and 200 <= status < 300}
        try:
            self.judge_race(statuses)
        finally:
            if killed:
                self.scene.start_server(servers[0])

    def judge_race(self, statuses):
        members, plot = self.members(), self.plot
        self.check(len(members) <= len(self.refs), "A set never has more members than its size.")
        self.check(len(members) == len(self.refs) or "join" in plot.race, "A correction takes the place of the request that it replaces.")
        self.check(statuses[0] < 400 or plot.trouble == "overdue", f"The first action of a race succeeds, but its status was {statuses[0]}.")
        if plot.trouble == "overdue" and plot.race == ("vote",) and statuses == [200]:
            self.check(not self.missing_votes(), "A vote is kept even if the set can't be released.")
            self.reached.add(OVERDUE)
        if self.certain_stops - {"expire"}:
            self.check("pending" not in self.statuses(), "A rejection or withdrawal ends the whole set.")
        elif not self.missing_votes() and not plot.trouble:
            self.check("pending" not in self.statuses(), "The last approval releases the set, without waiting for a sweeper.")

    def finish(self):
        """Lets the set run to its end."""
        if self.plot.trouble == "lapsed":
            self.check(not self.missing_votes() and self.statuses() == {"pending"}, "A vote that has lapsed holds back the whole set.")
            self.scene.grant("ann", "approver")
            wait_for(lambda: "pending" not in self.statuses(), "the set is released once the vote counts again")
            self.reached.add("released after a lapsed vote")
        if not self.certain_stops and "pending" in self.statuses():
            if len(self.members()) < len(self.refs):
                self.ask(*self.change(self.refs[-1], set_id=self.id))
            self.vote(self.missing_votes())
            self.check("pending" not in self.statuses(), "No set stays stuck once all its members are approved.")
        if self.plot.stop and self.statuses() == {"approved"}:
            if self.plot.stop == "expire":
                self.expire()
            else:
                self.ask(*self.call_for(self.plot.stop, []))
                self.certain_stops.add(self.plot.stop)
            self.reached.add(f"{self.plot.stop} stops a scheduled set")
        wait_for(lambda: not self.statuses() & set(OPEN), lambda: f"the set has ended: {self.members()}")

    def judge_end(self):
        members, statuses = self.members(), self.statuses()
        early = self.gate.rows("SELECT * FROM early_jobs")
        self.check(not early, f"No member ever has a job unless all do, and all are approved. One commit had: {early}")
        for member in members:
            value = member["label"].replace("set", "value", 1) if member["status"] == "executed" else "old"
            self.check(self.scene.value(member["ref"]) == value, f"{member['ref']} holds “{value}”.")
        endings = {{"reject": "rejected", "cancel": "cancelled", "expire": "expired"}[stop] for stop in self.possible_stops}
        self.check(statuses <= endings | {"executed"}, "Only a rejection, a withdrawal or expiry keeps a member from being written.")
        # Only a rejection can stop a set after an agent has started on it.
        is_cut_short = statuses == {"executed", "rejected"} and not self.plot.stop
        self.check(len(statuses) == 1 or is_cut_short, "All members end with the same status.")
        self.check(not self.certain_stops or statuses != {"executed"}, "A set that was stopped isn't written.")
        for server in self.scene.servers:
            counts = self.scene.ask("paul", f"GET /requests/{self.id}", server=server)["set"]["counts"]
            self.check(all(count == sum(member["status"] == status for member in members) for status, count in counts.items()),
                       f"The set reports its members' statuses, but it has {counts}.")
        self.reached |= statuses
        if statuses == {"executed"} and any(member["is_emergency"] for member in members):
            self.reached.add("executed in an emergency")
        if statuses == {"executed"} and members[0]["id"] != self.id:
            self.reached.add("executed after a correction")
        if self.plot.trouble == "overdue":
            self.check(not any(member["has_job"] for member in members), "A set with an overdue member is never released.")

    def run(self):
        self.submit()
        calls = self.prepare()
        if self.plot.trouble == "overdue":
            self.expire()
        if self.plot.trouble == "lapsed":
            self.scene.remove_grants("ann")
        self.race(calls)
        self.finish()
        self.judge_end()
        return self.reached
