"""What all plots share: calls that overlap on two servers, kill -9, and the retries of clients."""

import itertools
import json
import uuid
from dataclasses import dataclass, field

from harness import wait_for

OPEN = {"pending", "approved"}
numbers = itertools.count()


class BrokenPromise(AssertionError):
    pass


@dataclass
class Call:
    person: str
    route: str
    body: dict
    key: str = field(default_factory=lambda: str(uuid.uuid4()))
    # The last response. The status is 0 as long as there is none.
    status: int = 0
    response: object = None

    @property
    def has_succeeded(self):
        return 200 <= self.status < 300

    @property
    def is_outdated(self):
        return self.status == 412 and "/seen" in (error["pointer"] for error in self.response["errors"])


def check_database(gate):
    """Checks the promises that hold for every transaction."""
    for commit in gate.rows("SELECT * FROM bad_commits"):
        raise BrokenPromise(f"Promised: {commit['promise']}\nSeen in one commit:\n" + "\n".join(map(json.dumps, commit["seen"] or [])))
    if count := gate.deadlocks():
        raise BrokenPromise(f"Promised: Nothing deadlocks.\nSeen: PostgreSQL has counted {count}, in this plot or in the ten seconds before it.")


class Contest:
    """A plot that is being played. It has its own secrets, named by `refs`."""

    def __init__(self, scene, plot, folders):
        self.scene, self.plot, self.gate = scene, plot, scene.gate
        number = next(numbers)
        self.refs = [f"{folder}/s{number}-{index}" for index, folder in enumerate(folders)]
        for ref in self.refs:
            scene.put(ref, "old")
        self.servers, self.labels = itertools.cycle(scene.servers), itertools.count()
        self.killed_server = None
        # The cases that this plot has really covered.
        self.reached = set()

    def requests(self):
        return self.gate.rows(f"SELECT * FROM members WHERE ref = ANY ('{{{','.join(self.refs)}}}') ORDER BY ref, label")

    def check(self, holds, promise):
        if not holds:
            raise BrokenPromise(f"Promised: {promise}\nSeen:\n" + "\n".join(map(json.dumps, self.requests())))

    def check_value(self, ref, writer):
        """`writer` is the last request that was executed for this secret, if any."""
        value = writer["label"].replace("change", "value", 1) if writer else "old"
        self.check(self.scene.value(ref) == value, f"{ref} holds “{value}”.")

    def next_server(self):
        return next(server for server in self.servers if server != self.killed_server)

    def ask(self, person, route, body=None):
        return self.scene.ask(person, route, body, self.next_server())

    def send(self, call):
        return self.ask(call.person, call.route, call.body)

    def change(self, ref, **more):
        """Returns the body of a change. Its reason and its new value end with the same label."""
        label = f"{ref} #{next(self.labels)}"
        return {"target_provider_type": "file", "target_secret_ref": ref, "justification": f"change {label}",
                "key_values": {"K": f"value {label}"}, **more}

    def submission(self, refs, **more):
        return Call("paul", "POST /request-sets", {"type": "patch", "requests": [self.change(ref, **more) for ref in refs]})

    def preview(self, person, action, ids, **more):
        return self.ask(person, "POST /decisions/preview", {"action": action, "request_ids": ids, **more})

    def decision(self, person, action, ids, preview=None):
        text = {"text": "because"} if action in ("reject", "emergency") else {}
        return Call(person, "POST /decisions", {"action": action, "request_ids": ids, **text, **({"seen": preview["token"]} if preview else {})})

    def decision_on_set(self, person, action, member_id):
        """Returns the call that confirms everything in a preview of the member's set."""
        preview = self.preview(person, action, [member_id])
        ids = [item["request"]["id"] for item in preview["items"] if "why_not" not in item]
        self.check(ids, f"{person} may {action} the set, but the preview says {[item.get('why_not') for item in preview['items']]}.")
        return self.decision(person, action, ids, preview)

    def preview_again(self, call):
        """Returns the preview that a client shows after a decision has found something new."""
        preview = self.preview(call.person, call.body["action"], call.body["request_ids"], seen=call.body["seen"])
        self.check(preview.get("update_text"), "If a decision is refused because of something new, the next preview says what it is.")
        return preview

    def attempt(self, call, server):
        return self.scene.attempt(call.person, call.route, call.body, server, call.key)

    def begin(self, call, server):
        """Starts a call. Returns its future, and its database session if that is now waiting."""
        earlier = self.gate.waiting()
        future = self.scene.threads.submit(self.attempt, call, server)
        wait_for(lambda: future.done() or self.gate.waiting() - earlier, f"{call.route} has ended or is waiting", pause=0.02)
        return future, set() if future.done() else self.gate.waiting() - earlier

    def overlap(self, calls, place, kills=False, request_id=None):
        """Starts the calls in this order, on alternating servers, while the gate is closed. Returns which of them had to wait.

        If it `kills` the first call's server, that stays down until `restart`. A call may be listed twice, as an impatient client sends it.
        """
        servers, transactions = [self.next_server() for _ in calls], set()
        self.gate.close(place, request_id)
        try:
            futures, waits = zip(*map(self.begin, calls, servers))
            if kills and waits[0]:
                transactions, self.killed_server = self.gate.transactions_of(waits[0]), servers[0]
                self.scene.servers[servers[0]].kill()
        finally:
            self.gate.open()
        for call, future in zip(calls, futures):
            if future:
                self.take_response(call, *future.result())
        # Wait for transactions instead of sessions, because the other server's sweeper may have reached the gate at the same time.
        wait_for(lambda: not transactions or not transactions & self.gate.transactions_of(waits[0]), "the killed server's transaction has ended")
        return [bool(sessions) for sessions in waits]

    def take_response(self, call, status, response):
        if not status or status >= 400 and response["error"] == "in_progress":
            return
        self.check(not call.has_succeeded or (status, response) == (call.status, call.response),
                   f"A retry of {call.route} gets the first response, {call.response}, but it got {status}: {response}")
        call.status, call.response = status, response

    def retry(self, calls):
        """Repeats each call with the same key, unless it was refused. Even a response that was sent may have been lost."""
        for call in filter(None, calls):
            if call.status < 300:
                wait_for(lambda call=call: self.take_response(call, *self.attempt(call, self.next_server())) or call.status,
                         f"{call.route} gets a response")

    def restart(self):
        if self.killed_server:
            self.scene.start_server(self.killed_server)
            self.killed_server = None

    def wait_until_ended(self, is_wanted=lambda _request: True):
        wait_for(lambda: not any(request["status"] in OPEN and is_wanted(request) for request in self.requests()),
                 lambda: f"the requests have ended: {self.requests()}")
