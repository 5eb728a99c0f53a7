"""Two groups of changes to the same secrets, whose approvals overlap. If both are sets, their writes must never mix."""

from dataclasses import dataclass

from sets.contest import Contest
from sets.scene import ENVIRONMENT

# The secrets of the older and the newer group. They list the shared ones in opposite orders, so locking them in that order would deadlock.
SELECTIONS = ((0, 1, 2, 3), (4, 3, 2, 1))
SHARED, COUNT = slice(1, 4), 5


@dataclass(frozen=True)
class SharedPlot:
    # The group whose approval starts first: `older` or `newer`.
    first: str
    place: str
    # Kills the server of the first approval.
    kills: bool = False
    # Each group is a `set`, or consists of `similar` requests.
    kinds: tuple = ("set", "set")

    def play(self, scene):
        return SharedRace(scene, self).run()


def random_plot(random):
    return SharedPlot(random.choice(("older", "newer")), random.choice(("lock", "midway", "commit", "first commit")), random.random() < 0.25,
                      tuple(random.choices(("set", "similar"), (3, 1), k=2)))


class SharedRace(Contest):
    def __init__(self, scene, plot):
        super().__init__(scene, plot, [f"one/{ENVIRONMENT}"] * COUNT)
        self.has_two_sets = plot.kinds == ("set", "set")

    def submit(self):
        """Returns the IDs of the older and the newer group."""
        groups = [[self.refs[index] for index in selection] for selection in SELECTIONS]
        if self.has_two_sets:
            # Start with the shared secrets, because the gate pauses each submission after its first.
            calls = [self.submission([*refs[1:], refs[0]]) for refs in groups]
            if all(self.overlap(calls, "secret")):
                self.reached.add("two sets add the same secrets")
            self.check(all(call.has_succeeded for call in calls), f"Sets can share secrets, but their submissions were {calls}.")
            responses = [call.response for call in calls]
        else:
            responses = [self.send(self.submission(refs)) if kind == "set" else [self.ask("paul", "POST /requests", self.change(ref)) for ref in refs]
                         for kind, refs in zip(self.plot.kinds, groups)]
        return [[request["id"] for request in response] for response in responses]

    def check_votes(self, calls):
        for call in calls:
            voted = {request["id"] for request in self.requests() if call.person in request["voters"]}
            self.check(voted in (set(), set(call.body["request_ids"])), "A decision covers all its requests or none.")
            self.check(not call.status or call.has_succeeded == bool(voted), f"A call has an effect if and only if it succeeds: {call}")

    def judge_end(self, older, newer):
        requests = {request["id"]: request for request in self.requests()}
        # Only two sets wait for each other's approval. Otherwise, the job that was created first can be committed and written second.
        order = "j.created_at" if self.has_two_sets else "r.finished_at"
        queue = [requests[job["request_id"]]
                 for job in self.gate.rows(f"SELECT request_id FROM sync_jobs j JOIN access_requests r ON r.id = j.request_id ORDER BY {order}")
                 if job["request_id"] in requests]
        writers = {request["ref"]: request for request in queue if request["status"] == "executed"}
        for ref in self.refs:
            self.check_value(ref, writers.get(ref))
        self.check(all(requests[each]["status"] == "executed" for each in newer), "The newer changes are written.")
        if self.has_two_sets:
            self.check(len({writers[ref]["set_id"] for ref in self.refs[SHARED]}) == 1, "The shared secrets end with the values of one set.")
            is_older_first = queue[0]["id"] in older
            self.check(not is_older_first or all(requests[each]["status"] == "executed" for each in older),
                       "The older set is written if it was approved first.")
            # If it was approved second, an agent may write its unshared secret before the newer set has overtaken the others.
            self.reached.add(f"the older set is {' and '.join(sorted({requests[each]['status'] for each in older}))}")
            self.reached.add(f"the {'older' if is_older_first else 'newer'} set is approved first")

    def run(self):
        plot, (older, newer) = self.plot, self.submit()
        groups = (older, newer) if plot.first == "older" else (newer, older)
        calls = [self.decision(person, "approve", ids, self.preview(person, "approve", ids)) for person, ids in zip(("ann", "ben"), groups)]
        if self.overlap(calls, plot.place, plot.kills, groups[0][0])[0]:
            self.reached.add(f"{' and '.join(plot.kinds)} share secrets: {'kill -9' if plot.kills else 'overlap'} at {plot.place}")
        self.check_votes(calls)
        self.retry(calls)
        self.check_votes(calls)
        self.restart()
        for call in calls:
            self.check(call.has_succeeded or call.is_outdated, f"Only news can stop these approvals, but one was {call}.")
            if call.is_outdated:
                # The approver accepts the overwrite of what they are shown, so let the other group finish first.
                self.wait_until_ended(lambda request: request["has_job"])
                self.send(self.decision(call.person, "approve", call.body["request_ids"], self.preview_again(call)))
        self.wait_until_ended()
        self.judge_end(older, newer)
        return self.reached
