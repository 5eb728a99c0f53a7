"""Overlapping decisions on similar requests. Each must decide all of its requests or none, as if they had been made one after another."""

import itertools
from dataclasses import dataclass

from sets.contest import Call, Contest
from sets.scene import ENVIRONMENT, FOLDERS

# To `approve` is to confirm a preview, whereas a `blind` approval has no token.
DECISIONS = ("approve", "blind", "reject")
# These only concern the request that all calls share.
RIVALS = ("withdraw", "comment", "correct")
# The requests that each call names. They reach the shared one from opposite sides, so locking them in this order would deadlock.
SELECTIONS = ((0, 1, 2, 3), (4, 3, 2, 1), (3, 2, 0))
SHARED, COUNT = 2, 5
APPROVERS = ("ann", "ben", "cleo")


@dataclass(frozen=True)
class SimilarPlot:
    # These overlap in this order, on alternating servers.
    race: tuple
    place: str = "commit"
    # Kills the server of the first action.
    kills: bool = False
    folder: str = "two"

    def play(self, scene):
        return SimilarRace(scene, self).run()


def random_plot(random):
    # Only approvals are repeated, because a request doesn't show which call has ended it.
    race = random.sample(("approve", "blind", "blind", *DECISIONS, *RIVALS), random.choice((2, 3)))
    return SimilarPlot(tuple(race), random.choice(("lock", "midway", "commit")), random.random() < 0.25, random.choice(("one", "two")))


class SimilarRace(Contest):
    def __init__(self, scene, plot):
        super().__init__(scene, plot, [f"{plot.folder}/{ENVIRONMENT}"] * COUNT)
        # A change to an unknown secret isn't routine, so no preview would propose it.
        scene.discover()
        self.ids = [self.ask("paul", "POST /requests", self.change(ref))["id"] for ref in self.refs]
        self.selections = [(SHARED,) if action in RIVALS else chosen for action, chosen in zip(plot.race, SELECTIONS)]

    def call_for(self, action, selection, approver):
        ids = [self.ids[index] for index in selection]
        if action == "comment":
            return Call("dave", f"POST /requests/{ids[0]}/comments", {"text": "Not this one."})
        if action == "correct":
            return Call("paul", "POST /requests", self.change(self.refs[SHARED], corrects_id=ids[0]))
        if action == "blind":
            return self.decision(approver, "approve", ids)
        if action == "withdraw":
            return self.decision("paul", action, ids, self.preview("paul", action, ids))
        preview = self.preview(approver, action, ids[:1], include="similar")
        self.check({item["request"]["id"] for item in preview["items"]} == set(self.ids), "A preview proposes all similar requests.")
        return self.decision(approver, action, ids, preview)

    def affected_by(self, action, call):
        """Returns the indexes of the requests that show the call's effect."""
        def shows(request):
            return {"reject": request["status"] == "rejected",
                    "withdraw": request["status"] == "cancelled" and not request["is_replaced"],
                    "comment": request["has_comment"], "correct": request["is_replaced"]}.get(action, call.person in request["voters"])
        return {self.ids.index(request["id"]) for request in self.requests() if request["id"] in self.ids and shows(request)}

    def check_effects(self, calls):
        for action, selection, call in zip(self.plot.race, self.selections, calls):
            affected = self.affected_by(action, call)
            self.check(affected in (set(), set(selection)), f"A decision covers all its requests or none, but {action} has covered {affected}.")
            self.check(not call.status or call.has_succeeded == bool(affected), f"A call has an effect if and only if it succeeds: {call}")

    def explains(self, order):
        """Whether the calls would have had these results if they had been made one after another."""
        votes, ended, commented = [0] * COUNT, set(), set()
        for action, selection, call in order:
            is_ended = not ended.isdisjoint(selection)
            is_approved = any(votes[index] == FOLDERS[self.plot.folder] for index in selection)
            has_changed = any(votes[index] or index in commented for index in selection)
            if action in ("approve", "blind"):
                results = {not (is_ended or is_approved or action == "approve" and has_changed)}
            elif action == "comment":
                results = {True, not (is_ended or is_approved)}
            else:
                # An approved request can be stopped until an agent starts on it.
                results = {False} if is_ended else {True, not is_approved}
            if call.has_succeeded not in results:
                return False
            for index in selection if call.has_succeeded else ():
                if action in ("approve", "blind"):
                    votes[index] += 1
                else:
                    (commented if action == "comment" else ended).add(index)
        return True

    def judge_order(self, calls, is_first_fixed):
        steps = list(zip(self.plot.race, self.selections, calls))
        orders = (order for order in itertools.permutations(steps) if not is_first_fixed or order[0] is steps[0])
        self.check(any(map(self.explains, orders)), f"Overlapping calls have the same results as in some order, but they were {calls}.")

    def confirm_again(self, call):
        """Does what a client does if its decision has found something new."""
        preview = self.preview_again(call)
        if ids := [item["request"]["id"] for item in preview["items"] if "why_not" not in item]:
            self.send(self.decision(call.person, "approve", ids, preview))
            self.reached.add("similar requests are confirmed again")

    def finish(self):
        if pending := [request["id"] for request in self.requests() if request["status"] == "pending"]:
            self.send(self.decision("dave", "reject", pending))
        self.wait_until_ended()
        requests = self.requests()
        for request in requests:
            is_approved = len(request["voters"]) >= request["min_approvers"]
            self.check(request["has_job"] == is_approved and request["status"] in ("rejected", "cancelled", *["executed"] * is_approved),
                       "A request is written if and only if it has its approvals and nobody has stopped it.")
        for ref in self.refs:
            self.check_value(ref, next((request for request in requests if (request["ref"], request["status"]) == (ref, "executed")), None))

    def run(self):
        plot = self.plot
        calls = list(map(self.call_for, plot.race, self.selections, APPROVERS))
        waited = self.overlap(calls, plot.place, plot.kills, self.ids[SHARED])
        self.check_effects(calls)
        if self.killed_server:
            result = "committed" if self.affected_by(plot.race[0], calls[0]) else "rolled back"
            self.reached.add(f"similar requests: kill -9 in {plot.race[0]}: {result}")
        elif waited[0] and waited[1]:
            self.reached.add(f"similar requests: {plot.race[0]} overlaps {plot.race[1]} at {plot.place}")
        self.retry(calls)
        self.check_effects(calls)
        self.judge_order(calls, is_first_fixed=plot.place != "lock" and not self.killed_server)
        self.restart()
        for call in calls:
            if call.is_outdated:
                self.confirm_again(call)
        self.finish()
        return self.reached
