"""The life of one set: it's submitted, gets most of its votes, and goes through a race. Then the judge checks what became of it."""

from dataclasses import dataclass

from company import in_days
from harness import wait_for
from sets.contest import Call, Contest
from sets.scene import FOLDERS

# A `vote` uses the route of a single request. To `approve` is to confirm a preview of the whole set.
ACTIONS = ("vote", "approve", "emergency", "reject", "withdraw", "correct")
OVERDUE = "the last vote finds an overdue member"


@dataclass(frozen=True)
class Plot:
    # These overlap in this order, on alternating servers. Besides ACTIONS, the first can be `expire`, or `submit` for the set itself.
    # A `retry` sends the first call again.
    race: tuple
    # The folder of each member. The first two need approval.
    folders: tuple = ("one", "two", "free")
    # Kills the server of the first action at this place of the gate.
    kill: str = None
    # The set is scheduled for tomorrow. If it's approved, this action stops it: `reject`, `withdraw` or `expire`.
    stop: str = None
    # Before the race, the last member becomes `overdue`, or the votes of one approver are `lapsed`.
    trouble: str = None

    def play(self, scene):
        return Race(scene, self).run()


def random_plot(random):
    folders = (*random.choices(("one", "two"), k=2), *random.choices(list(FOLDERS), k=random.randrange(4)))
    race = random.choices(ACTIONS, (3, 2, 1, 1, 1, 2), k=random.choice((2, 2, 3)))
    if random.random() < 0.15:
        race[0] = "expire"
    kill = random.choice((None, None, None, "midway", "commit")) if race[0] != "expire" else None
    return Plot(tuple(race), folders, kill, random.choice((None, None, None, "reject", "withdraw", "expire")),
                "overdue" if random.random() < 0.1 and race[0] != "expire" else None)


class Race(Contest):
    def __init__(self, scene, plot):
        super().__init__(scene, plot, plot.folders)
        self.schedule = {"not_before": in_days(1)} if plot.stop else {}
        # The rejections, withdrawals and expiries that may have happened, and those that certainly have.
        self.possible_stops, self.certain_stops = set(), set()

    def members(self):
        return sorted((member for member in self.requests() if not member["is_replaced"]), key=lambda member: self.refs.index(member["ref"]))

    def statuses(self):
        return {member["status"] for member in self.members()}

    def missing_votes(self):
        """Returns members and approvers. The last two are for different members, if several lack votes."""
        votes = []
        for member in self.members():
            able = [person for person in ("ann", "ben") if person not in member["voters"]]
            votes += [(left, member["id"], person) for left, person in enumerate(reversed(able[:member["min_approvers"] - len(member["voters"])]))]
        return [vote[1:] for vote in sorted(votes, key=lambda vote: -vote[0])]

    def call_for(self, action, votes):
        if action == "submit":
            return self.submission(self.refs, **self.schedule)
        members = self.members()
        if action == "vote":
            member, person = votes.pop() if votes else (members[0]["id"], "cleo")
            return Call(person, f"POST /requests/{member}/approve", {})
        if action == "approve":
            return self.decision_on_set("dave", action, members[0]["id"])
        if action == "emergency":
            self.scene.log_in("olga")
            return self.decision_on_set("olga", action, self.missing_votes()[0][0])
        if action == "correct":
            return Call("paul", "POST /requests", self.change(members[0]["ref"], corrects_id=members[0]["id"], **self.schedule))
        self.possible_stops.add(action)
        return self.decision_on_set("cleo" if action == "reject" else "paul", action, members[1]["id"])

    def expire(self):
        self.gate.sql(f"UPDATE access_requests SET expires_at = now() WHERE id = '{self.members()[-1]['id']}'")
        self.possible_stops.add("expire")
        self.certain_stops.add("expire")

    def vote(self, votes):
        for person in sorted({person for _, person in votes}):
            self.send(self.decision(person, "approve", [member for member, voter in votes if voter == person]))

    def prepare(self):
        """Submits the set and casts all votes, except for what the race does. Returns the race's calls."""
        race, votes, calls = self.plot.race, [], []
        if race[0] != "submit":
            self.send(self.call_for("submit", votes))
            votes, left = self.missing_votes(), max(2 if "approve" in race else 1, race.count("vote"))
            self.vote(votes[:-left])
            votes = votes[-left:]
        for action in race:
            calls.append(None if action == "expire" else calls[0] if action == "retry" else self.call_for(action, votes))
        return calls

    def begin(self, call, server):
        if call:
            return super().begin(call, server)
        self.expire()
        return None, wait_for(self.gate.waiting, "a sweeper is ending the set")

    def race(self, calls):
        plot, before = self.plot, self.members()
        waited = self.overlap(calls, plot.kill or "commit", kills=bool(plot.kill))
        if self.killed_server and len(calls) == 1:
            self.reached.add(f"kill -9 in {plot.race[0]}: {'rolled back' if self.members() == before else 'committed'}")
        elif len(calls) > 1 and waited[0] and waited[1]:
            self.reached.add("kill -9 while the other server waits" if self.killed_server else f"{plot.race[0]} overlaps {plot.race[1]}")
        self.retry(calls)
        self.certain_stops |= {action for action, call in zip(plot.race, calls) if action in ("reject", "withdraw") and call.has_succeeded}
        self.judge_race(calls)
        self.restart()

    def judge_race(self, calls):
        plot, first = self.plot, calls[0]
        self.check(len(self.members()) == len(self.refs), "A retry adds no members, and a correction takes the place of the one that it replaces.")
        may_lose = plot.trouble == "overdue" or self.killed_server and len(calls) > 1
        self.check(not first or first.has_succeeded or may_lose, f"The first action of a race succeeds, but it was {first}.")
        if not may_lose and plot.race[0] in ("vote", "correct"):
            for action, call in zip(plot.race, calls):
                self.check(action not in ("approve", "emergency") or not call.has_succeeded,
                           "Nobody confirms a set that has had a vote or a correction since their preview.")
        if plot.trouble == "overdue" and plot.race == ("vote",) and first.has_succeeded:
            self.check(not self.missing_votes(), "A vote is kept even if the set can't be released.")
            self.reached.add(OVERDUE)
        for call in filter(None, calls):
            if call.is_outdated and self.statuses() == {"pending"} and plot.trouble != "overdue":
                self.preview_again(call)
                self.reached.add("a set has news")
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
            self.vote(self.missing_votes())
            self.check("pending" not in self.statuses(), "No set stays stuck once all its members are approved.")
        if self.plot.stop and self.statuses() == {"approved"}:
            if self.plot.stop == "expire":
                self.expire()
            else:
                self.send(self.call_for(self.plot.stop, []))
                self.certain_stops.add(self.plot.stop)
            self.reached.add(f"{self.plot.stop} stops a scheduled set")
        self.wait_until_ended()

    def judge_end(self):
        members, statuses = self.members(), self.statuses()
        set_id = members[0]["set_id"]
        for member in members:
            self.check_value(member["ref"], member if member["status"] == "executed" else None)
        endings = {{"reject": "rejected", "withdraw": "cancelled", "expire": "expired"}[stop] for stop in self.possible_stops}
        self.check(statuses <= endings | {"executed"}, "Only a rejection, a withdrawal or expiry keeps a member from being written.")
        # Only a rejection can stop a set after an agent has started on it.
        is_cut_short = statuses == {"executed", "rejected"} and not self.plot.stop
        self.check(len(statuses) == 1 or is_cut_short, "All members end with the same status.")
        self.check(not self.certain_stops or statuses != {"executed"}, "A set that was stopped isn't written.")
        for server in self.scene.servers:
            counts = self.scene.ask("paul", f"GET /requests/{set_id}", server=server)["set"]["counts"]
            self.check(all(count == sum(member["status"] == status for member in members) for status, count in counts.items()),
                       f"The set reports its members' statuses, but it has {counts}.")
        self.reached |= statuses
        if statuses == {"executed"} and any(member["is_emergency"] for member in members):
            self.reached.add("executed in an emergency")
        if statuses == {"executed"} and members[0]["id"] != set_id:
            self.reached.add("executed after a correction")
        if self.plot.trouble == "overdue":
            self.check(not any(member["has_job"] for member in members), "A set with an overdue member is never released.")

    def run(self):
        calls = self.prepare()
        if self.plot.trouble == "overdue":
            self.expire()
        if self.plot.trouble == "lapsed":
            self.scene.remove_grants("ann")
        self.race(calls)
        self.finish()
        self.judge_end()
        return self.reached
