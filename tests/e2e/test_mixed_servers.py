#!/usr/bin/env python3
"""Released programs beside today's: a server from before the last pause is shut out, and the other programs keep working."""

import collections
import hashlib
import http.client
import json
import os
import re
import subprocess
import tempfile
import time
import unittest
import uuid
from concurrent.futures import ThreadPoolExecutor

from harness import DEADLINE_SECONDS, PASSWORD, call, home, sbctl, stop, wait_for
from released.builds import LAST_RELEASE, console_of, programs_of, unpack_sources
from released_server import NEW, DatabaseTest, built_release

BEFORE_THE_LAST_PAUSE = "0.5.0"
BEFORE_SETS = "0.9.0"
SWEEPERS = ("REQUESTS_EXPIRED", "WRAPS_EXPIRED", "JOBS_RECOVERY", "AGENTS_STALE", "SECRETS_STALE", "NOTIFICATIONS", "GITOPS_POLL", "GITOPS_TIMEOUT")
WITHOUT_DATA = {"/healthz", "/metrics", "/security-key", "/api/v1/openapi.json", "/api/v1/auth/methods", "/api/v1/auth/oidc/result",
                "/api/v1/auth/second-factor/security-keys/challenge"}


class ReleasedTest(DatabaseTest):
    """`sbctl` runs the program in the folder `released`."""

    def sbctl(self, who, words, typed="", succeeds=True):
        environment = home(f"{self.folder}/{who}", SB_SERVER=f"http://127.0.0.1:{self.port}")
        done = sbctl(*words.split(), env=environment, programs=self.released, typed=typed, code=None)
        self.assertEqual(done.returncode == 0, succeeds, f"{words}: {done.stderr}")
        return done.stdout if succeeds else done.stderr


class MixedServers(ReleasedTest):
    def start_release(self, programs):
        self.released = programs
        self.install(self.released)
        self.old = self.start(self.released, SB_GITOPS_ENABLED="true", **{f"SB_WORKER_{name}_INTERVAL": "100ms" for name in SWEEPERS})
        self.log_in("admin", "approver", "developer")
        self.agent = self.create_agent("file")

    def call_old(self, method, path, body=None, headers=None):
        return call(method, self.servers[self.old].url + path, body, headers)

    def prepare_calls(self):
        """Leaves work for the sweepers, and returns calls that would succeed now, as arguments of `ask`."""
        self.edit_workflow(notification_channels=["email:approvers", "email:requester"], remind_after_seconds=3600)
        self.grant("developer", "auditor", ends_at=time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + 1800)))
        agent = self.start_agent(self.released, self.agent)
        self.wait_until_executed(self.approve(self.submit("db", key_values={"K": "tulip"})))
        read = self.approve(self.submit("db", target_keys=["K"]))
        self.wait_until_executed(read)
        agent.kill()
        wrap = self.ask(200, "developer", f"GET /requests/{read}/wraps")[0]["id"]

        vault = f"/agents/{self.create_agent('vault')['id']}"
        self.approve(self.submit("db", target_provider_type="vault", key_values={"K": "rose"}))
        job = self.ask(200, "vault", f"POST {vault}/jobs/claim", {})
        self.headers["vault"]["X-Claim-Id"] = job["claim_id"]

        asking = self.submit("asked", key_values={"K": {"ask": {"link": True}}})
        link = self.ask(201, "developer", f"POST /requests/{asking}/links", {"key_name": "K"})["url"].split("#")[1]
        enrollment = self.ask(201, "admin", "POST /agents/enrollments", {"name": "next"})["token"]
        invitation = self.ask(201, "admin", "POST /invitations", {"email": "new@example.org"})["url"].split("#")[1]
        admin = self.ask(200, "admin", "GET /users/me")["id"]
        for name, route, body in (("token", f"POST /users/{admin}/tokens", {"expires_in_seconds": 86400}), ("scim", "POST /scim-tokens", {})):
            self.headers[name] = {"Authorization": f"Bearer {self.ask(201, 'admin', route, {'name': name} | body)['token']}"}
        return [(None, "POST /auth/login", {"email": "admin@example.org", "password": PASSWORD}),
                (None, "POST /links/open", {"token": link}),
                (None, "POST /links/enter", {"token": link, "value": "v"}),
                (None, "POST /invitations/open", {"token": invitation}),
                (None, "POST /invitations/accept", {"token": invitation, "password": PASSWORD}),
                (None, "POST /agents/enroll", {"token": enrollment, "secret_sha256": hashlib.sha256(b"secret").hexdigest()}),
                ("token", "GET /users"),
                ("approver", f"POST /requests/{self.submit('waits', key_values={'K': 'v'})}/approve", {}),
                ("developer", f"POST /requests/{read}/wraps/{wrap}/consume", {}),
                ("vault", f"POST {vault}/heartbeat", {}),
                ("vault", f"GET {vault}/wraps/{job['payload']['wraps'][0]['wrap_id']}"),
                ("vault", f"POST {vault}/jobs/{job['id']}/complete", {"status": "succeeded"})]

    def open_event_stream(self):
        connection = http.client.HTTPConnection("127.0.0.1", self.old, timeout=DEADLINE_SECONDS)
        self.addCleanup(connection.close)
        connection.request("GET", "/api/v1/events", headers=self.headers["admin"])
        response = connection.getresponse()
        self.assertEqual(response.status, 200)
        return response

    def routes_that_succeed(self):
        """Calls each route of the old server as each kind of caller."""
        paths = json.loads(self.call_old("GET", "/api/v1/openapi.json")[1])["paths"] | {"/api/v1/scim/v2/Users": {"get": {}}}
        self.assertGreater(len(paths), 80)
        return {template for template, operations in paths.items() for method in operations.keys() & {"get", "post", "put", "patch", "delete"}
                for who in ("admin", "token", "scim", "file")
                if self.call_old(method.upper(), re.sub(r"{\w+}", self.agent["id"], template), None if method == "get" else {},
                                 self.headers[who])[0] < 300}

    def metrics(self):
        return self.call_old("GET", "/metrics")[1].decode()

    def wait_for_sweepers(self):
        """Returns when each frequent sweeper of the old server has run again from its start."""
        def runs():
            counts = collections.Counter()
            for task, count in re.findall(r'(?m)^sb_sweeper_runs_total\S*task="([^"]+)"\S* (\S+)$', self.metrics()):
                counts[task] += float(count)
            return counts

        goals = collections.Counter({task: count + 2 for task, count in runs().items() if count > 10})
        self.assertGreaterEqual(len(goals), len(SWEEPERS))
        wait_for(lambda: runs() >= goals, "the old server has swept")

    def claim_like_an_agent(self):
        """Returns the status of the first response that is neither "no job" nor a discovery."""
        path, status, body = f"/api/v1/agents/{self.agent['id']}/jobs/claim", 204, b""
        while status == 204 or b'"job_type":"discover"' in body:
            status, body = self.call_old("POST", path, {}, self.headers["file"] | {"Prefer": "wait=30"})
        return status

    def data(self):
        """Returns all rows, sorted because updates move them. Sequences also advance in a transaction that fails."""
        return sorted(self.dump("--data-only", "--exclude-table", "*_seq").splitlines())

    def test_incompatible_old_server_cannot_change_or_reveal_data(self):
        self.start_release(programs_of(BEFORE_THE_LAST_PAUSE))
        calls = self.prepare_calls()
        self.ask(200, "scim", "GET /scim/v2/Users")
        threads = ThreadPoolExecutor()
        self.addCleanup(threads.shutdown, wait=False)
        wait_for(lambda: "\nsb_http_waiting_calls 0" in self.metrics(), "the claims of the ended agent are gone")
        claim = threads.submit(self.claim_like_an_agent)
        wait_for(lambda: "\nsb_http_waiting_calls 1" in self.metrics(), "the claim waits")
        # Not earlier, because a stream also counts as a waiting call.
        stream = self.open_event_stream()
        self.submit("before", key_values={"K": "v"})
        self.assertTrue(any(b"request.submit" in line for line in stream))

        self.migrate(NEW)
        new = self.start(NEW)
        after = self.approve(self.submit("after", key_values={"K": "v"}))
        self.assertEqual(claim.result(120), 500)
        self.assertEqual(self.sql(f"SELECT status FROM sync_jobs WHERE request_id = '{after}'"), "queued")
        self.stop(new)

        self.port = self.old
        before = self.data()
        self.assertEqual(self.call_old("GET", "/readyz")[0], 503)
        for arguments in calls:
            self.ask(500, *arguments)
        self.assertEqual(self.routes_that_succeed(), WITHOUT_DATA)
        self.assertEqual(self.data(), before)

        # First reminders and the end of the grant are due, then everything has expired.
        for interval in ("70 minutes", "1000 hours"):
            self.move_times(f"-interval '{interval}'")
            self.wait_for_sweepers()
            self.move_times(f"interval '{interval}'")
            self.assertEqual(self.data(), before)

        # The end of the server ends the stream.
        self.stop(self.old)
        self.assertNotIn(after.encode(), b"".join(stream))

    @unittest.skipIf(LAST_RELEASE == BEFORE_THE_LAST_PAUSE, "this upgrade needs downtime")
    def test_last_release_keeps_serving_after_migration(self):
        self.start_release(built_release())
        calls = self.prepare_calls()
        self.migrate(NEW)
        self.assertEqual(self.call_old("GET", "/readyz")[0], 200)
        for who, route, *body in calls:
            method, path = route.split(" ")
            status, text = self.call_old(method, f"/api/v1{path}", *body, headers=self.headers.get(who))
            self.assertIn(status, range(200, 300), f"{route}: {text!r}")
        self.grant("approver", "auditor")
        request = self.approve(self.submit("after", key_values={"K": "rose"}))
        self.wait_for_sweepers()
        self.assertNotRegex(self.metrics(), r'(?m)^sb_sweeper_runs_total\S*"failure"\S* [1-9]')

        self.start(NEW)
        self.stop(self.old)
        self.start_agent(NEW, self.agent)
        self.wait_until_executed(request)
        self.assertEqual(self.secret("after"), {"K": "rose"})

    def test_the_old_sbctl_and_agent_neither_approve_nor_run_a_delete(self):
        # The last release that knows no deletes.
        self.start_release(programs_of("0.5.0"))
        self.migrate(NEW)
        self.start(NEW)
        self.sbctl("approver", "login approver@example.org --password-stdin", PASSWORD)
        old = self.start_agent(self.released, self.agent)
        self.wait_until_executed(self.approve(self.submit("db", key_values={"K": "tulip"})))
        body = {"target_provider_type": "file", "target_secret_ref": "db", "justification": "test", "deletes_secret": True}
        self.assertIn("None of this store's agents can delete", json.dumps(self.ask(409, "developer", "POST /requests", body)))

        def replace(running, programs):
            stop(running)
            started = self.start_agent(programs, self.agent)
            can_delete = f"SELECT abilities ? 'delete' FROM agents WHERE id = '{self.agent['id']}'"
            wait_for(lambda: self.sql(can_delete) == ("t" if programs == NEW else "f"), "the agent has reported")
            return started

        new = replace(old, NEW)
        delete = self.ask(201, "developer", "POST /requests", body)["id"]
        for words in (f"request approve {delete}", f"approve {delete} --yes"):
            self.assertIn("Approve the request in the browser", self.sbctl("approver", words, succeeds=False))
        self.assertEqual(self.status_of(delete), "pending")
        self.assertEqual(self.sql(f"SELECT count(*) FROM approvals WHERE request_id = '{delete}'"), "0")

        old = replace(new, self.released)
        self.ask(200, "approver", f"POST /requests/{delete}/approve", {"deletes_secret": True})
        # The old agent passes the delete in the queue.
        self.wait_until_executed(self.approve(self.submit("other", key_values={"K": "rose"})))
        self.assertEqual(self.sql(f"SELECT status, claimed_by FROM sync_jobs WHERE request_id = '{delete}'"), "queued|")
        self.assertEqual(self.secret("db"), {"K": "tulip"})

        replace(old, NEW)
        self.wait_until_executed(delete)
        self.assertFalse(os.path.exists(f"{self.folder}/secrets/db.json"))

    def add_store(self, store_type):
        """Returns the API path of the store's agent, and what the agent reports about itself."""
        agent = f"/agents/{self.create_agent(store_type)['id']}"
        report = {"stores": [{"provider_type": store_type, "cluster_name": f"eu-{store_type}"}], "abilities": ["database_users"]}
        self.ask(204, store_type, f"POST {agent}/heartbeat", report)
        return agent, report

    def request_access(self, store_type, secret):
        return self.submit(secret, target_provider_type=store_type, cluster_name=f"eu-{store_type}", target_keys=[], access_seconds=3600)

    def add_stores_of_new_types(self):
        """Adds a store of each type that 0.8.0 doesn't know. Returns a pending read for each, and a read whose database user is being removed."""
        self.edit_workflow(max_access_seconds=3600)
        self.add_store("aws-params")
        self.add_store("other")
        agent, report = self.add_store("vault-db")
        reads = [self.request_access(*each) for each in (("aws-params", "/shop/db"), ("other", "shop/db"), ("vault-db", "shop-read"))]

        ended = self.approve(self.request_access("vault-db", "shop-read"))
        # A new store also gets a discovery job.
        while (job := self.ask(200, "vault-db", f"POST {agent}/jobs/claim", report))["job_type"] != "read":
            pass
        path, claim = f"{agent}/jobs/{job['id']}", {"X-Claim-Id": job["claim_id"]}
        self.ask(204, "vault-db", f"POST {path}/database-user", {"lease_id": "lease", "username": "dora-1", "seconds": 600}, claim)
        self.ask(204, "vault-db", f"POST {path}/complete", {"status": "failed", "error": "The agent crashed."}, claim)
        wait_for(lambda: self.sql("SELECT id FROM sync_jobs WHERE job_type = 'revoke'"), "the removal is queued")
        return reads, ended

    def test_the_old_sbctl_handles_stores_of_new_types(self):
        self.start_release(built_release())
        self.migrate(NEW)
        self.start(NEW)
        reads, ended = self.add_stores_of_new_types()
        for who in ("admin", "approver"):
            self.sbctl(who, f"login {who}@example.org --password-stdin", PASSWORD)
        for words in ("store list", "agent list", "job list", "request list", "report requests", "audit"):
            self.assertIn("vault-db", self.sbctl("admin", f"-o json {words}"), words)
        self.assertIn("database_user.create", self.sbctl("admin", f"request timeline {ended}"))
        for request in reads:
            self.assertIn("shop", self.sbctl("approver", f"request show {request}"))
            self.sbctl("approver", f"request approve {request}")
            self.assertEqual(self.status_of(request), "approved")

    def test_the_old_sbctl_and_agent_work_with_the_new_server(self):
        self.start_release(built_release())
        self.migrate(NEW)
        self.start(NEW)
        self.add_stores_of_new_types()
        self.start_agent(self.released, self.agent)
        for who in ("admin", "approver", "developer"):
            self.sbctl(who, f"login {who}@example.org --password-stdin", PASSWORD)

        def execute(words, typed=""):
            request = json.loads(self.sbctl("developer", f"-o json request {words} --justification test", typed))["id"]
            self.sbctl("approver", f"request approve {request}")
            self.sbctl("developer", f"request watch {request}")
            return request

        execute("patch file db --value-stdin K --generate OLD", "tulip")
        execute("patch file db --remove OLD")
        self.assertEqual(self.secret("db"), {"K": "tulip"})
        self.assertEqual(self.sbctl("developer", f"reveal {execute('read file db --key K')} --key K").strip(), "tulip")
        self.sbctl("admin", "grant add developer@example.org auditor --until 1d")
        self.assertIn("ends_at", self.sbctl("admin", "-o json grant list"))
        self.assertIn('"request_id"', self.sbctl("admin", "audit export"))

    def test_the_old_sbctl_does_not_call_the_new_server_too_old(self):
        """After a 404 from a route that came with 0.4.0, sbctl checks the server's version. As text, 0.10.0 would be older."""
        self.released = built_release()
        self.install(NEW)
        self.start(NEW)
        self.sbctl("admin", "login admin@example.org --password-stdin", PASSWORD)
        error = self.sbctl("admin", f"request redact {uuid.uuid4()}", succeeds=False)
        self.assertIn("(not_found)", error)
        self.assertNotIn("too old", error)


class SetsWithReleasedPrograms(ReleasedTest):
    """The last release without sets takes part in one, with its sbctl, its agent and one of its servers."""

    def setUp(self):
        super().setUp()
        self.released = programs_of(BEFORE_SETS)
        self.install(self.released)
        self.migrate(NEW)
        self.new = self.start(NEW)
        self.log_in("admin", "approver", "developer")
        for who in ("admin", "approver", "developer"):
            self.sbctl(who, f"login {who}@example.org --password-stdin", PASSWORD)
        self.edit_workflow(emergency_role_id=self.sql("SELECT id FROM roles WHERE name = 'approver'"))
        self.start_agent(self.released, self.create_agent("file"))
        wait_for(lambda: self.ask(200, "admin", "GET /stores"), "the agent has reported its store")
        first = self.submit("user", key_values={"K": "new user"}, set_size=3)
        self.members = [first] + [self.submit(name, key_values={"K": f"new {name}"}, set_id=first) for name in ("password", "host")]

    def check_nothing_is_written(self):
        # The agent takes jobs in order, so it would have written a member before this request.
        self.wait_until_executed(self.approve(self.submit("other", key_values={"K": os.urandom(8).hex()})))
        self.assertEqual([name for name in ("user", "password", "host") if os.path.exists(f"{self.folder}/secrets/{name}.json")], [])
        self.assertEqual(self.sql("SELECT count(*) FROM sync_jobs j JOIN access_requests r ON r.id = j.request_id WHERE r.set_id IS NOT NULL"), "0")

    def check_all_is_written(self, password="new password"):
        self.wait_until_executed(*self.members)
        self.assertEqual([self.secret(name)["K"] for name in ("user", "password", "host")], ["new user", password, "new host"])

    def test_set_is_written_only_after_last_vote_from_old_sbctl(self):
        for member in self.members[:2]:
            self.sbctl("approver", f"request approve {member}")
        self.assertIn("Nothing is written until", self.sbctl("developer", f"-o json request show {self.members[0]}"))
        self.check_nothing_is_written()
        self.sbctl("approver", f"approve {self.members[2]} --yes")
        self.sbctl("developer", f"request watch {self.members[0]}")
        self.check_all_is_written()

    def test_emergency_approval_of_set_member_from_old_sbctl_is_refused(self):
        for member in self.members:
            self.assertIn("set", self.sbctl("approver", f"request emergency {member} --reason outage", succeeds=False))
            self.assertEqual(self.status_of(member), "pending")
        self.check_nothing_is_written()

    def check_that_it_ends_the_set(self, who, words, status):
        self.sbctl("approver", f"request approve {self.members[0]}")
        self.sbctl(who, words)
        self.assertEqual([self.status_of(member) for member in self.members], [status] * 3)
        self.check_nothing_is_written()

    def test_rejecting_member_with_old_sbctl_ends_whole_set(self):
        self.check_that_it_ends_the_set("approver", f"request reject {self.members[1]} --reason no", "rejected")

    def test_withdrawing_member_with_old_sbctl_ends_whole_set(self):
        self.check_that_it_ends_the_set("developer", f"request cancel {self.members[1]}", "cancelled")

    def test_correction_from_old_sbctl_stays_in_set_and_needs_own_vote(self):
        for member in self.members[:2]:
            self.sbctl("approver", f"request approve {member}")
        self.members[1] = json.loads(self.sbctl("developer", f"-o json request correct {self.members[1]} --value-stdin K", "corrected"))["id"]
        self.sbctl("approver", f"request approve {self.members[2]}")
        self.check_nothing_is_written()
        self.sbctl("approver", f"request approve {self.members[1]}")
        self.check_all_is_written("corrected")

    def test_approved_set_is_not_written_until_new_server_runs(self):
        self.stop(self.new)
        self.start(self.released, self.new, SB_WORKER_REQUESTS_EXPIRED_INTERVAL="100ms")
        for member in self.members:
            self.sbctl("approver", f"request approve {member}")
        self.check_nothing_is_written()
        self.start(NEW, SB_WORKER_REQUESTS_EXPIRED_INTERVAL="100ms")
        self.check_all_is_written()


class ReleasedConsole(unittest.TestCase):
    def test_the_old_console_works_with_the_new_server(self):
        """The tests of its release know its windows and keys, so they drive it."""
        released = built_release()
        programs = (f"{NEW}/sb-server", console_of(LAST_RELEASE), f"{released}/sbctl", f"{released}/sb-agent")
        with tempfile.TemporaryDirectory() as sources, tempfile.TemporaryDirectory() as mixed:
            unpack_sources(LAST_RELEASE, sources)
            for program in programs:
                os.symlink(os.path.abspath(program), f"{mixed}/{os.path.basename(program)}")
            for test in ("test_first_start", "test_console_keys"):
                with self.subTest(test):
                    subprocess.run([f"{sources}/tests/e2e/{test}.py"], env=os.environ | {"SB_BINARY_DIR": mixed}, check=True)


if __name__ == "__main__":
    unittest.main()
