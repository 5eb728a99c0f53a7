#!/usr/bin/python3
"""A server of version 0.2.0 runs beside today's, while people use rules that only today's knows.

The old server must never do something weaker than the rule. Each answer of either server must fit the API description of the old one,
which is all that its clients know.
"""

import base64
import datetime
import json
import os
import re
import subprocess
import time
import unittest

from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from released_server import NEW, PASSWORD, ReleasedDatabaseTest, call, free_port, wait_for

OLD_AGENT = ["versions", "generate"]
NEW_AGENT = [*OLD_AGENT, "remove", "undo"]
KINDS = {"object": dict, "array": list, "string": str, "integer": int, "number": (int, float), "boolean": bool}
SWEEP_SECONDS = 0.1


def in_hours(hours):
    return (datetime.datetime.now(datetime.timezone.utc) + datetime.timedelta(hours=hours)).strftime("%Y-%m-%dT%H:%M:%SZ")


def faults_for_client(description, schema, value, place):
    """Yields what a client that was made from this description cannot read. It ignores members that it does not know."""
    if "$ref" in schema:
        schema = description["components"]["schemas"][schema["$ref"].rsplit("/", 1)[1]]
    for part in schema.get("allOf", []):
        yield from faults_for_client(description, part, value, place)
    if isinstance(schema.get("type"), str) and not isinstance(value, KINDS[schema["type"]]):
        yield f"{place} is no {schema['type']}"
    elif "enum" in schema and value not in schema["enum"]:
        yield f"{place} has the unknown value {value}"
    elif isinstance(value, list):
        for item in value:
            yield from faults_for_client(description, schema.get("items", {}), item, f"{place}[]")
    elif isinstance(value, dict):
        yield from (f"{place} lacks {name}" for name in schema.get("required", []) if name not in value)
        for name in value.keys() & schema.get("properties", {}).keys():
            yield from faults_for_client(description, schema["properties"][name], value[name], f"{place}.{name}")


class MixedServers(ReleasedDatabaseTest):
    def setUp(self):
        super().setUp()
        self.old, self.new = free_port(), free_port()
        often = f"{SWEEP_SECONDS * 1000:.0f}ms"
        self.start(self.released, self.old, SB_WORKER_REQUESTS_EXPIRED_INTERVAL=often, SB_WORKER_WRAPS_EXPIRED_INTERVAL=often,
                   SB_WORKER_JOBS_RECOVERY_INTERVAL=often, SB_WORKER_NOTIFICATIONS_INTERVAL=often)
        self.run_server(NEW, "migrate")
        self.run_server(NEW, "user", "add", "--email", "ana@example.org", "--role", "developer", "--password-stdin", typed=PASSWORD + "\n")
        self.start(NEW, self.new, SB_PUBLIC_URL="https://broker.example.org", SB_WORKER_REQUESTS_EXPIRED_INTERVAL=often)
        self.description = json.loads(call(self.old, "GET", "/api/v1/openapi.json")[1])
        self.headers = {}
        for name in ("admin", "approver", "developer", "ana"):
            login = self.ask(200, self.old, None, "POST /auth/login", {"email": f"{name}@example.org", "password": PASSWORD})
            self.headers[name] = {"Authorization": f"Bearer {login['token']}"}
        self.ana = self.ask(200, self.old, "ana", "GET /users/me")["id"]
        agent = self.ask(201, self.old, "admin", "POST /agents", {"name": "first"})
        self.headers["agent"] = {"X-Agent-Secret": agent["agent_secret"]}
        self.agent = f"/agents/{agent['id']}"

    def tearDown(self):
        """Both servers can show everything that the test has left, and the old one has met no row that it cannot read."""
        self.let_old_server_sweep()
        for port in (self.old, self.new):
            for path in ("workflows", "policies", "policies/lint", "user-roles", "users", "roles", "agents", "jobs", "overview",
                         "audit-events?limit=500", "requests?may_decide=true"):
                self.ask(200, port, "admin", f"GET /{path}")
            for request in self.ask(200, port, "admin", "GET /requests"):
                for part in ("", "/explain", "/timeline"):
                    self.ask(200, port, "admin", f"GET /requests/{request['id']}{part}")
        failing = re.findall(r"(?m)^sb_sweeper_failing\S+ (\S+)$", call(self.old, "GET", "/metrics")[1].decode())
        self.assertEqual(set(failing), {"0"})

    def ask(self, expected, port, who, route, body=None):
        method, path = route.split(" ")
        status, text = call(port, method, f"/api/v1{path}", None, body, self.headers.get(who))
        self.assertEqual(status, expected, f"{route}: {text!r}")
        answer = json.loads(text) if text else None
        plain = re.sub(r"[0-9a-f-]{36}", "{}", f"/api/v1{path}".split("?")[0])
        for template, operations in self.description["paths"].items():
            if re.sub(r"{\w+}", "{}", template) == plain and status < 300 and text:
                schema = operations[method.lower()]["responses"][str(status)]["content"]["application/json"]["schema"]
                self.assertEqual(list(faults_for_client(self.description, schema, answer, route)), [])
        return answer

    def sbctl(self, port, words, typed=None):
        """Runs today's sbctl as the administrator."""
        token = f"{self.folder}/token"
        with open(os.open(token, os.O_WRONLY | os.O_CREAT, 0o600), "w", encoding="utf-8") as file:
            file.write(self.headers["admin"]["Authorization"].split()[1])
        return subprocess.run([f"{NEW}/sbctl", *words.split()], input=typed or "", capture_output=True, text=True, check=False, timeout=60, env={
            "HOME": self.folder, "XDG_RUNTIME_DIR": self.folder, "LANG": "C.UTF-8", "SB_SERVER": f"http://127.0.0.1:{port}", "SB_TOKEN_FILE": token})

    def configure(self, *commands):
        for words in commands:
            done = self.sbctl(self.new, words)
            self.assertEqual(done.returncode, 0, f"{words}: {done.stderr}")

    def submit(self, port=None, expected=201, **more):
        body = {"target_provider_type": "vault", "target_secret_ref": "shop/db", "justification": "test", **more}
        if "target_keys" not in body:
            body.setdefault("key_values", {"K": "v"})
        return self.ask(expected, port or self.new, "developer", "POST /requests" + ("/read" if "target_keys" in body else ""), body).get("id")

    def approve(self, port, request, who="approver", expected=200):
        return self.ask(expected, port, who, f"POST /requests/{request}/approve", {})

    def let_old_server_sweep(self):
        time.sleep(5 * SWEEP_SECONDS)

    def assert_waits(self, request):
        self.let_old_server_sweep()
        self.assertEqual(self.sql(f"SELECT status, job_id IS NULL FROM access_requests WHERE id = '{request}'"), "pending|t")

    def claim(self, port, abilities, expected=200):
        job = self.ask(expected, port, "agent", f"POST {self.agent}/jobs/claim", {"abilities": abilities})
        if job:
            self.headers["agent"]["X-Claim-Id"] = job["claim_id"]
        return job

    def complete(self, port, job, **more):
        self.ask(204, port, "agent", f"POST {self.agent}/jobs/{job['id']}/complete", {"status": "succeeded", **more})
        del self.headers["agent"]["X-Claim-Id"]

    def read_at_old_server(self, request):
        """Carries out the approved read as an old agent, and returns the route that reveals its value."""
        job = self.claim(self.old, OLD_AGENT)
        key = self.ask(201, self.old, "agent", f"POST {self.agent}/dek")
        nonce = os.urandom(12)
        sealed = AESGCM(base64.b64decode(key["plaintext"])).encrypt(nonce, b"tulip", None)
        wrap = self.ask(201, self.old, "agent", f"POST {self.agent}/wraps", {"request_id": request, "key_name": "K", "envelope": {
            "algorithm": key["algorithm"], "ciphertext": base64.b64encode(sealed).decode(), "nonce": base64.b64encode(nonce).decode(),
            "dek_ciphertext": key["ciphertext"], "dek_kms_key_id": key["kms_key_id"]}})
        self.complete(self.old, job)
        return f"POST /requests/{request}/wraps/{wrap['wrap_id']}/consume"

    def test_production_gets_no_weaker_workflow(self):
        self.configure("project create shop", "environment create shop live --type prod",
                       "environment set-targets shop/live --target provider_type=vault,secret_ref_prefix=shop/",
                       "workflow create two --min-approvers 2", "policy create production --workflow two --match environment_type=prod",
                       "grant add ana@example.org approver --scope environment_type=dev")
        self.submit(self.old, 503)
        request = self.submit()
        self.approve(self.old, request, "ana", 404)
        self.approve(self.old, request)
        self.assert_waits(request)

    def test_every_group_approves(self):
        self.configure("role create security --permission secret.approve", "grant add ana@example.org security",
                       "workflow update standard --further-group security")
        self.submit(self.old, 503)
        request = self.submit()
        for who in ("approver", "admin"):
            self.approve(self.old, request, who)
        self.assert_waits(request)
        workflow = self.ask(200, self.old, "admin", "GET /workflows")[0]
        self.ask(204, self.old, "admin", f"PUT /workflows/{workflow['id']}", {**workflow, "description": "edited"})
        self.assertEqual(len(self.ask(200, self.new, "admin", "GET /workflows")[0]["further_groups"]), 1)
        self.assertNotEqual(self.sbctl(self.old, "role delete security").returncode, 0)
        self.assertEqual(self.approve(self.old, request, "ana")["status"], "approved")

    def test_an_ended_grant_counts_nowhere(self):
        self.configure("workflow update standard --min-approvers 2", "grant add ana@example.org approver --until 1d")
        voted, waiting = self.submit(), self.submit()
        self.approve(self.new, voted, "ana")
        self.sql("UPDATE ending_roles SET ends_at = now()")
        for port in (self.old, self.new):
            self.approve(port, waiting, "ana", 404)
        self.approve(self.old, voted)
        self.assert_waits(voted)

    def test_a_later_change_waits_for_its_time(self):
        first = self.submit()
        self.ask(201, self.new, "approver", f"POST /requests/{first}/comments", {"text": "Not now"})
        request = self.submit(corrects_id=first, key_values={"K": {"keep": True}}, not_before=in_hours(48))
        self.approve(self.old, first, expected=409)
        self.assertEqual(self.approve(self.old, request)["status"], "approved")
        self.let_old_server_sweep()
        self.claim(self.old, OLD_AGENT, 204)
        self.assertEqual(self.sql(f"SELECT bool_and(expires_at > '{in_hours(48)}') FROM secret_wraps WHERE request_id = '{request}'"), "t")
        self.sql("UPDATE sync_jobs SET not_before = now(), created_at = now()")
        self.assertEqual(self.claim(self.old, OLD_AGENT)["payload"]["request_id"], request)

    def test_an_emergency_stays_to_review(self):
        self.configure("role create oncall", "grant add developer@example.org oncall",
                       "workflow update standard --emergency-role oncall --remind-after 1h --notify email:approvers")
        request, waiting = self.submit(), self.submit()
        self.sql("UPDATE request_reminders SET due_at = now()")
        wait_for(lambda: self.sql("SELECT count(*) FROM notification_outbox WHERE topic = 'waiting'") != "0", "a reminder is queued", 20)
        self.ask(200, self.new, "developer", f"POST /requests/{request}/emergency", {"reason": "down"})
        self.assert_waits(waiting)
        self.assertNotEqual(self.sbctl(self.old, "role delete oncall").returncode, 0)
        self.assertEqual(self.claim(self.old, OLD_AGENT)["payload"]["request_id"], request)
        self.assertEqual([each["id"] for each in self.ask(200, self.new, "approver", "GET /requests?to_review=true")], [request])

    def test_nobody_votes_before_the_values_and_no_supplier_after(self):
        request = self.submit(key_values={"K": {"ask": {"email": "admin@example.org"}}})
        self.approve(self.old, request, expected=503)
        self.ask(204, self.new, "admin", f"POST /requests/{request}/values", {"key_name": "K", "value": "v"})
        self.approve(self.old, request, "admin", 403)
        self.assert_waits(request)
        self.approve(self.old, request)
        self.assertEqual([each["key_name"] for each in self.claim(self.old, OLD_AGENT)["payload"]["wraps"]], ["K"])
        self.configure("workflow update standard --min-approvers 0")
        self.assert_waits(self.submit(key_values={"K": {"ask": {"link": True}}}))

    def test_no_value_is_revealed_after_the_access(self):
        self.configure("workflow update standard --max-access 4h")
        first = self.submit(target_keys=["K"], access_seconds=3600)
        self.approve(self.old, first, expected=503)
        self.approve(self.new, first)
        self.ask(200, self.old, "developer", self.read_at_old_server(first))
        self.assertEqual(self.sql("SELECT ends_at - started_at FROM running_accesses"), "01:00:00")
        self.assert_waits(self.submit(self.old, target_keys=["K"]))
        reveal = self.read_at_old_server(self.submit(target_keys=["K"]))
        self.sql("UPDATE request_accesses SET ends_at = now()")
        self.ask(410, self.old, "developer", reveal)

    def test_only_new_agents_at_new_servers_remove_and_undo(self):
        def claim_as_only_new_programs_can(request):
            self.approve(self.old, request)
            self.let_old_server_sweep()
            for port, abilities in ((self.old, OLD_AGENT), (self.old, NEW_AGENT), (self.new, OLD_AGENT)):
                self.claim(port, abilities, 204)
            return self.claim(self.new, NEW_AGENT)

        removal = self.submit(key_values={"OLD": {"remove": True}, "K": {"generate": {}}})
        job = claim_as_only_new_programs_can(removal)
        self.assertEqual(job["payload"]["remove"], ["OLD"])
        self.complete(self.old, job, version_before="1", version_after="2")
        undo = self.ask(201, self.new, "developer", f"POST /requests/{removal}/undo", {"justification": "back"})
        self.assertEqual(claim_as_only_new_programs_can(undo["id"])["payload"]["undo"]["version_before"], "1")

    def test_sbctl_says_that_the_server_is_too_old(self):
        self.configure("project create shop", "environment create shop live")
        request = self.submit()
        changes = "SELECT count(*) FROM audit_events WHERE status = 'success'"
        before = self.sql(changes)
        secret = "vault shop/db --justification test"
        for words in ("environment set-type shop/live --type prod", "policy create p --workflow standard --match environment_type=prod",
                      "grant add ana@example.org approver --scope environment_type=prod", "grant add ana@example.org approver --until 1d",
                      "workflow update standard --further-group approver", "workflow update standard --emergency-role approver",
                      "workflow update standard --remind-after 4h", "workflow update standard --max-access 4h",
                      f"policy simulate {secret} --type read --for 1h", f"request read {secret} --for 1h",
                      f"request patch {secret} --remove K", f"request patch {secret} --ask K=ana@example.org",
                      f"request patch {secret} --ask-link K", f"request patch {secret} --generate K --not-before 2h",
                      f"request comment {request} --text Why?", f"request comments {request}", f"request correct {request}",
                      f"request undo {request}", f"request emergency {request} --reason down", f"request review {request} --comment fine",
                      f"request end-access {request}", "request list --running", "request list --to-review", "value list",
                      f"value enter {request} --stdin", f"value link {request}"):
            with self.subTest(words):
                refused = self.sbctl(self.old, words)
                self.assertIn("too old", refused.stderr)
                self.assertEqual(refused.returncode, 1)
        for text in ("workflows: [{name: w, max_access_seconds: 4h}]", "workflows: [{name: w, remind_after_seconds: 4h}]",
                     "workflows: [{name: w, emergency_role: approver}]", "workflows: [{name: w, further_groups: [{role: approver}]}]",
                     "policies: [{name: p, workflow: standard, selector: {environment_type: prod}}]",
                     "projects: [{name: shop, environments: [{name: live, type: prod}]}]",
                     "grants: [{users: [ana@example.org], role: approver, until: 2097-01-10T00:00:00Z}]"):
            with self.subTest(text):
                refused = self.sbctl(self.old, "apply --yes -f -", text)
                self.assertIn("too old", refused.stderr)
                self.assertNotEqual(refused.returncode, 0)
        self.assertEqual(self.sql(changes), before)
        for words in ("request list --inbox", f"request show {request}", f"request explain {request}", "export --grants", "policy lint",
                      "workflow update standard --description edited", f"request approve {request}"):
            done = self.sbctl(self.old, words)
            self.assertEqual(done.returncode, 0, f"{words}: {done.stderr}")


if __name__ == "__main__":
    unittest.main()
