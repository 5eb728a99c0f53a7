"""A clean run lists the calls of a command. Then each call that matters is spoiled in each way, one at a time.

- One fault changes no write's result, and nothing happens twice.
- Exit 0 means the whole result, also when the command is typed again.
- A file is whole or untouched.
- A failure after a write admits it.
"""

import itertools
import json
import unittest
from pathlib import Path

from gateway import BLOCKED, BUSY, COMPLETE_READ, FOREIGN, LINES, LOST, NOTICE, OUTAGE, PAGE, PAGE_AFTERWARDS, VALUES, Call, GatewayTest
from harness import sample

# The fault of the chosen call, and that of all later calls.
WAYS = {"503": (BUSY, None), "lost": (LOST, None), "page": (PAGE_AFTERWARDS, None), "blocked": (BLOCKED, None), "outage": (LOST, OUTAGE),
        "notice": (NOTICE, None)}
LASTING = ("blocked", "outage")
OLD = "OLD=1\n"


def is_write(call):
    """The third value is revealed like the second."""
    return call.name.startswith("POST") and not call.name.endswith(("/preview", "/check", "/dry-run")) and call.number < 3


class Sweep(GatewayTest):
    # An invitation needs it for its link.
    server_settings = {**GatewayTest.server_settings, "SB_PUBLIC_URL": "http://127.0.0.1"}

    def sweep(self, prepare, judge, matters=is_write, ways=tuple(WAYS)):
        """`prepare` returns the command. `judge` gets its run, the name of the way, and the spoiled call."""
        def play(way=None, call=None):
            line = prepare()
            self.requests.clear()
            self.gateway.spoil_one(call, *WAYS.get(way, (None,)))
            run, calls = self.attempt(line), self.gateway.calls
            self.gateway.spoil()
            self.assertTrue(call in calls if call else run.returncode == 0, run)
            self.assertNotIn("<html>", run.stdout)
            judge(run, way, call)
            return calls
        chosen = list(filter(matters, play()))
        self.assertTrue(chosen)
        for call, way in sample(itertools.product(chosen, ways)):
            with self.subTest(call=call, way=way):
                play(way, call)

    def has_worked(self, run, way, requests):
        if way not in LASTING:
            self.check(run, 0)
            self.assertEqual([self.end_of(each)["status"] for each in self.requests], ["executed"] * requests)
            return True
        self.assertIn(run.returncode, (7, 125), run)
        self.assertIn(FOREIGN, run.stderr)
        doubts = ("The operation may have", "The server may have", "May have been", "Could not confirm whether")
        self.assertEqual(any(doubt in run.stderr for doubt in doubts), way == "outage", run)
        for each in self.requests:
            self.end_of(each)
        return False

    def sweep_file(self, command, requests):
        file = Path(self.file)

        def prepare():
            file.write_text(OLD, encoding="utf-8")
            return f"{command()} --out {file}"

        def judge(run, way, call):
            self.assertEqual(file.read_text(encoding="utf-8"), LINES if run.returncode == 0 else OLD)
            if not self.has_worked(run, way, requests) and call.name.endswith("/reveals"):
                again = self.attempt(f"reveal {self.requests[0] if requests else run.args[2]} --out {file}")
                self.assertEqual((again.returncode, file.read_text(encoding="utf-8")), (0, LINES) if way == "blocked" else (6, OLD), again)
        self.sweep(prepare, judge)

    def test_reveal_handles_each_gateway_failure(self):
        self.sweep_file(lambda: f"reveal {self.ready_read()}", 0)

    def test_read_handles_each_gateway_failure(self):
        self.sweep_file(lambda: "read files:db --reason test", 1)

    def test_run_handles_each_gateway_failure(self):
        self.sweep(lambda: "run --secret files:db --key A --key B --reason test -- printenv A B",
                   lambda run, way, _: self.assertEqual(run.stdout, "one\ntwo\n" if self.has_worked(run, way, 1) else ""))

    def sweep_change(self, line, requests, is_done):
        def prepare():
            self.write_secret("other", {"A": "old"})
            return line

        def judge(run, way, _):
            if self.has_worked(run, way, requests):
                self.assertTrue(is_done(self.secret("other")))
            elif way == "blocked":
                self.assertEqual(self.secret("other"), {"A": "old"})
        self.sweep(prepare, judge)

    def test_copy_handles_each_gateway_failure(self):
        self.sweep_change("copy files:db files:other --reason test --yes", 2, lambda now: now == VALUES)

    def test_change_handles_each_gateway_failure(self):
        self.sweep_change("change files:other --generate A --reason test", 1, lambda now: now["A"] != "old")

    def test_user_invite_handles_each_gateway_failure(self):
        numbers = itertools.count()

        def judge(run, way, _):
            self.assertEqual(self.sbctl("admin", "user", "invitations").count(run.args[-1]), int(way != "blocked"))
            self.assertEqual("Not invited" in run.stderr, way == "blocked", run)
            # The server shows a link only once.
            if way in ("lost", "page"):
                self.check(run, 6, "Could not confirm whether")
            elif self.has_worked(run, way, 0):
                self.assertIn("http", run.stdout)
        self.sweep(lambda: f"user invite new-{next(numbers)}@example.org", judge)

    def test_audit_export_handles_each_gateway_failure(self):
        def judge(run, way, _):
            if way not in (None, "lost") or run.returncode:
                self.assertEqual((run.returncode, run.stdout), (7, ""))
            else:
                self.assertEqual(len([json.loads(line) for line in run.stdout.splitlines()]), 3)
        self.sweep(lambda: "audit export --limit 3", judge, lambda call: True)

    def test_doctor_handles_each_gateway_failure(self):
        def findings(run):
            """The clock and the tasks go on, and /metrics is hidden behind a proxy."""
            return [(each["check"], each["result"]) for each in json.loads(run.stdout) if each["check"] not in ("clock", "sweepers")]
        clean = findings(self.attempt("doctor -o json"))

        def judge(run, way, call):
            if way == "outage" or run.returncode:
                self.check(run, 1 if call.name == "GET /readyz" else 7)
                self.assertIn("fail", [result for _, result in findings(run)])
            else:
                self.assertEqual(findings(run), clean)
                self.assertFalse(way == "page" and call.name in ("GET /healthz", "GET /readyz"))
        self.sweep(lambda: "doctor -o json", judge, lambda call: call.number == 1, ("503", "lost", "page", "outage"))

    def sweep_agent(self, work, *names):
        self.agents_gateway.spoil()
        work()
        # A claim is open already, and a heartbeat comes by the clock. Only the first request makes the agent complete an inspection.
        others = ("/claim", "/heartbeat", "/renew", "/complete", *names)
        self.assertEqual([call for call in self.agents_gateway.calls if not call.name.endswith(others)], [])
        chosen = [Call(name, 1) for name in names]
        for call, fault in sample(itertools.product(chosen, (BUSY, LOST, NOTICE, PAGE, PAGE._replace(status=404)))):
            with self.subTest(call=call, fault=fault):
                self.agents_gateway.spoil_one(call, fault)
                work()
                self.assertIn(call._replace(number=1 if fault.arrives else 2), self.agents_gateway.calls)

    def test_agent_completes_read_despite_gateway_failures(self):
        self.sweep_agent(lambda: self.assertEqual(self.sbctl("admin", "reveal", self.ready_read()), LINES), COMPLETE_READ)

    def test_agent_completes_change_despite_gateway_failures(self):
        def work():
            value = f"value-{len(self.requests)}"
            self.check(self.attempt("request patch file other --value-stdin A --reason test", value), 0)
            self.assertEqual((self.end_of(self.requests[-1])["status"], self.secret("other")["A"]), ("executed", value))
        self.sweep_agent(work, "POST /agents/ID/jobs/ID/write", "POST /agents/ID/jobs/ID/complete")


if __name__ == "__main__":
    unittest.main()
