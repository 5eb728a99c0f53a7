#!/usr/bin/env python3
"""Released programs beside today's: a server from before the last pause is shut out, and the last agent keeps working."""

import collections
import hashlib
import http.client
import json
import re
import time
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from harness import DEADLINE_SECONDS, PASSWORD, call, home, sbctl, wait_for
from released.builds import LAST_RELEASE, programs_of, skip_without
from released_server import NEW, DatabaseTest, built_release

BEFORE_THE_LAST_PAUSE = "0.10.0"
SWEEPERS = ("REQUESTS_EXPIRED", "WRAPS_EXPIRED", "JOBS_RECOVERY", "AGENTS_STALE", "SECRETS_STALE", "NOTIFICATIONS", "GITOPS_POLL", "GITOPS_TIMEOUT")
WITHOUT_DATA = {"/healthz", "/metrics", "/security-key", "/api/v1/openapi.json", "/api/v1/auth/methods", "/api/v1/auth/oidc/result",
                "/api/v1/auth/second-factor/security-keys/challenge"}


class MixedServers(DatabaseTest):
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
        skip_without(BEFORE_THE_LAST_PAUSE)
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

    def test_last_released_agent_runs_a_job(self):
        released = built_release()
        self.install(NEW)
        self.start(NEW)
        self.log_in("admin", "approver", "developer")
        self.start_agent(released, self.create_agent("file"))
        wait_for(lambda: self.ask(200, "admin", "GET /stores"), "the agent has reported its store")
        self.wait_until_executed(self.approve(self.submit("db", key_values={"K": "tulip"})))
        self.assertEqual(self.secret("db"), {"K": "tulip"})

    def test_last_released_sbctl_prints_both_versions_for_an_unknown_route(self):
        """The path in the server's address makes every route unknown."""
        released = built_release()
        self.install(NEW)
        self.start(NEW)
        token = Path(self.folder, "token")
        token.touch(0o600)
        token.write_text("sbt_unused")
        environment = home(f"{self.folder}/admin", SB_SERVER=f"http://127.0.0.1:{self.port}/unknown", SB_TOKEN_FILE=str(token))
        refused = sbctl("role", "list", env=environment, programs=released, code=5)
        self.assertRegex(refused.stderr, rf"The server is version [\d.]+, but sbctl is version {re.escape(LAST_RELEASE)}\. Upgrade sbctl\.")


if __name__ == "__main__":
    unittest.main()
