"""How the programs handle a gateway's own responses, and what `--out` keeps of a failed reveal."""

import json
import os
import re
import time
import unittest
from pathlib import Path

from gateway import BLOCKED, COMPLETE_READ, FOREIGN, JSON, LINES, LOST, NOTICE, OUTAGE, PAGE, REVEAL, Call, Fault, GatewayTest


class ForeignResponses(GatewayTest):
    def test_sbctl_attributes_foreign_response_to_gateway(self):
        moved = Fault(302, headers={"Location": "https://login.example.org/start?state=canary"})
        for fault in (PAGE, moved, Fault(401, headers=JSON, body=b'{"error":"unauthenticated"}'), BLOCKED, Fault(404), Fault(413)):
            self.gateway.spoil(lambda _, fault=fault: fault)
            for line in ("login a@example.org --password-stdin", "show abcd1234", "audit export"):
                with self.subTest(status=fault.status, line=line):
                    run = self.attempt(line, "a password")
                    self.check(run, 1 if fault.status == 413 else 7, FOREIGN, str(fault.status))
                    self.assertNotRegex(run.stdout + run.stderr, "[Ll]og in again|canary|html")
                    self.assertEqual("https://login.example.org/start" in run.stderr, fault == moved)
        with self.subTest("JSON is neither an export nor a sign of health"):
            self.gateway.spoil(lambda _: NOTICE)
            self.check(self.attempt("audit export"), 7, FOREIGN)
            self.check(self.attempt("doctor"), 7)
        for name, fault in (("GET /group-roles", Fault(404)), ("GET /argocd-endpoints", OUTAGE)):
            with self.subTest("a failed probe ends an export", name=name):
                self.gateway.spoil(lambda call, name=name, fault=fault: fault if call.name == name and call.number <= (1 if fault == OUTAGE else 4)
                                   else None)
                self.check(self.attempt("export --grants"), 7, FOREIGN)
        self.gateway.spoil()
        self.check(self.attempt("whoami"), 0)
        for line in ("login a@example.org --password-stdin", "login --sso"):
            with self.subTest("a wrong path is named", line=line):
                self.check(self.attempt(f"{line} --server {self.url}/api", "a password"), 5, f"{self.url}/api/api/v1/auth/")

    def test_gateway_outages_are_retried_or_reported(self):
        with self.subTest("a command that waits outlasts 404"):
            self.gateway.spoil(lambda call: Fault(404) if call.name == "GET /requests/ID" and call.number <= 5 else None)
            run = self.attempt("run --secret files:db --key A --reason test -- printenv A")
            self.check(run, 0, "Still waiting")
            self.assertEqual(run.stdout, "one\n")
        for fault in (BLOCKED, Fault(413), PAGE):
            with self.subTest("a firewall fails a read", status=fault.status):
                self.agents_gateway.spoil(lambda call, fault=fault: fault if call.name == COMPLETE_READ else None)
                self.assertRegex(self.end_of(self.ready_read()).get("failure_reason", ""), f"{FOREIGN}.*{fault.status}")
        for line in ("token create me ci", "agent rotate first"):
            with self.subTest("a later refusal does not settle a lost write", line=line):
                self.gateway.spoil(lambda call: call.name.startswith("POST") and (LOST if call.number == 1 else BLOCKED))
                self.check(self.attempt(line), 7, "The operation may have succeeded")

    def test_gateway_statuses_map_to_documented_exit_codes(self):
        for status, code in {400: 1, 405: 1, 413: 1, 501: 1, 403: 7, 429: 7, 500: 7, 502: 7}.items():
            self.gateway.spoil(lambda _, status=status: Fault(status))
            self.check(self.attempt("audit export"), code, FOREIGN)

    def test_truncated_export_fails(self):
        lines = ("audit export", f"audit mirror {self.folder}/mirror")
        self.assertRegex(self.sbctl("admin", "audit", "export"), r"\A(\{.*\}\n)+\Z")
        self.assertEqual(self.sbctl("admin", "audit", "export", "--action", "no.such"), "")
        for kept in (0, 1, -1):
            cut = Fault(200, arrives=True, body=lambda whole, kept=kept: b"".join(whole.splitlines(True)[:kept]))
            # The mirror's first call is for a page of the list.
            for number, line in enumerate(lines, 1):
                self.gateway.spoil_one(Call("GET /audit-events", number), cut)
                self.check(self.attempt(line), 7, "cut off")
        self.gateway.spoil()
        self.check(self.attempt(lines[1]), 0)
        self.gateway.spoil(lambda _: Fault(200, headers={"Content-Type": "application/x-ndjson"}, body=b"{}\n"))
        self.assertEqual(self.sbctl("admin", "audit", "export"), "{}\n", "without Preference-Applied, no end line is expected")

    def change_other(self):
        self.check(self.attempt("request patch file other --generate A --reason test"), 0)
        self.assertEqual(self.end_of(self.requests[-1])["status"], "executed")

    def test_gateway_json_is_not_accepted_as_list_or_write_permission(self):
        for fault in (NOTICE, NOTICE._replace(body=b'{"back":"soon"}')):
            for name, line in (("GET /requests", "show abcd1234"), ("GET /group-roles", "export --grants")):
                self.gateway.spoil(lambda call, name=name, fault=fault: call.name == name and fault)
                self.check(self.attempt(line), 7, FOREIGN)
            write = Call("POST /agents/ID/jobs/ID/write", 1)
            self.agents_gateway.spoil_one(write, fault)
            self.change_other()
            self.assertIn(write._replace(number=2), self.agents_gateway.calls)

    def test_agent_completes_job_despite_temporary_404(self):
        began, seconds = {}, {"write": 5, "complete": 22}

        def rule(call):
            now = time.monotonic()
            return now - began.setdefault(call.name, now) < seconds.get(call.name.split("/")[-1], 0) and Fault(404)
        self.agents_gateway.spoil(rule)
        self.change_other()
        self.assertNotRegex(Path(f"{self.folder}/sb-agent.log").read_text(encoding="utf-8"), r"\blost\b")

    def test_revealed_values_are_kept_if_output_file_cannot_be_written(self):
        for more in ("", "--key A"):
            request = self.ready_read()
            self.gateway.spoil(lambda call: call == Call(REVEAL, 1) and os.mkdir(self.file))
            self.check(self.attempt(f"reveal {request} {more} --out {self.file}"), 1, "contains secrets")
            os.rmdir(self.file)
            self.check(self.attempt(f"reveal {request} --out {self.folder}/another"), 0)
            self.assertEqual((Path(f"{self.folder}/another").read_text(encoding="utf-8"), self.parts_of("*")), (LINES, {}))

    def test_partial_reveal_resumes_with_output_in_another_folder(self):
        request, elsewhere = self.ready_read(), Path(f"{self.folder}/admin/.env")
        self.file = os.path.relpath(self.file)
        self.check(self.fail_second_value(request), 7, f"--out {self.folder}/.env", f"are in {self.folder}/.env.")
        self.check(self.attempt(f"reveal {request} --out {elsewhere}"), 0)
        self.assertEqual((elsewhere.read_text(encoding="utf-8"), list(Path(self.folder).rglob("*.part*"))), (LINES, []))

    def fail_second_value(self, request):
        self.gateway.spoil_one(Call(REVEAL, 2), BLOCKED)
        run = self.attempt(f"reveal {request} -o env --out {self.file}")
        self.gateway.spoil()
        return run

    def parts_of(self, request):
        return {path: json.loads(path.read_bytes()) for path in Path(self.folder).glob(f".env.{request}.*.part")}

    def test_second_reveal_returns_remaining_keys(self):
        request = self.ready_read()
        self.check(self.attempt(f"reveal {request} --key B --out {self.file}"), 0)
        self.check(self.attempt(f"reveal {request} --out {self.file} --yes"), 0, "already revealed: B.")
        self.assertEqual(Path(self.file).read_bytes(), b"A=one\nC=three\n")
        request = self.ready_read()
        self.gateway.spoil_one(Call(REVEAL, 2), BLOCKED)
        first, second = self.attempt(f"reveal {request}"), self.attempt(f"reveal {request} --yes")
        self.check(first, 7, "not received: B, C.")
        self.check(second, 0, "already revealed: A.")
        self.assertEqual(first.stdout + second.stdout, LINES)

    def test_retried_reveal_with_timed_access_returns_all_values(self):
        for workflow in self.sbctl_json("admin", "workflow", "list"):
            self.sbctl("admin", "workflow", "update", workflow["id"], "--max-access", "1h", "--yes")
        request = self.ready_read("--for", "1h")
        for same in (None, None, f"reveal {request}"):
            advised = re.search("sbctl (reveal [0-9a-f]+)", self.fail_second_value(request).stderr)[1]
            self.check(self.attempt(f"{same or advised} --out {self.file}"), 0)
            self.assertEqual((Path(self.file).read_text(encoding="utf-8"), self.parts_of("*")), (LINES, {}))

    def test_partial_files_are_kept_until_output_is_complete(self):
        request = self.ready_read()
        run = self.fail_second_value(request)
        self.assertFalse(os.path.exists(self.file))
        [(part, content)] = self.parts_of(request).items()
        self.check(run, 7, str(part), "contains secrets", "not received: B, C.", f"sbctl reveal {request[:8]}")
        self.assertEqual((content, part.stat().st_mode & 0o777), ({"A": "b25l", "B": None, "C": None}, 0o600))

        self.check(self.fail_second_value(request), 7, "not received: C.")
        self.check(self.attempt(f"reveal {self.ready_read()} --out {self.file}"), 0)
        self.assertEqual((len(self.parts_of(request)), self.parts_of(request)[part]), (2, content))

        again = f"reveal {request[:8]} --out {self.folder}/another"
        part.write_bytes(b"damaged")
        self.check(self.attempt(again), 1, "Nothing was revealed")
        part.write_text(json.dumps(content), encoding="utf-8")
        if os.geteuid() == 0:
            os.chown(part, 1, -1)
            self.check(self.attempt(again), 1, "Nothing was revealed")
            os.chown(part, 0, -1)
        run = self.attempt(again)
        self.assertEqual((run.returncode, run.stderr, self.parts_of(request)), (0, "", {}))
        self.assertEqual(Path(f"{self.folder}/another").read_text(encoding="utf-8"), LINES)


if __name__ == "__main__":
    unittest.main()
