#!/usr/bin/env python3
"""Work that waits in the database of a released server is done after the upgrade: jobs run, messages arrive and grants end."""

import email
import email.policy
import json
import os
import socketserver
import threading
import unittest
import uuid

from harness import DEADLINE_SECONDS, PASSWORD, SOURCE, wait_for
from released_server import NEW, DatabaseTest

RELEASED_FILES = f"{SOURCE}/tests/e2e/released"
ABILITIES = ["versions", "generate", "remove", "undo"]


def released_file(name):
    with open(f"{RELEASED_FILES}/{name}", encoding="utf-8") as file:
        return file.read()


class SmtpHandler(socketserver.StreamRequestHandler):
    def handle(self):
        self.wfile.write(b"220 ready\r\n")
        for line in self.rfile:
            if line.startswith(b"DATA"):
                self.wfile.write(b"354 go on\r\n")
                mail = email.message_from_bytes(b"".join(iter(self.rfile.readline, b".\r\n")), policy=email.policy.default)
                self.server.mails.append(f"{mail['To']}: {mail['Subject']}")
            self.wfile.write(b"221 bye\r\n" if line.startswith(b"QUIT") else b"250 ok\r\n")


class UpgradeWithPendingWork(DatabaseTest):
    def restore(self, name):
        """Loads a dump, as if it had just been made."""
        self.sql(released_file(name))
        self.move_times("now() - (SELECT max(occurred_at) FROM audit_events)")

    def upgrade(self, **settings):
        """Migrates and starts the server. Returns the recipient and subject of each message that waited, when all have arrived."""
        waiting = int(self.sql("SELECT count(*) FROM notification_outbox WHERE finished_at IS NULL"))
        discovered = self.discovered_stores()
        self.migrate(NEW)
        self.assertEqual(self.discovered_stores(), discovered)
        self.assertEqual(int(self.sql("SELECT count(*) FROM notification_outbox WHERE finished_at IS NULL")), waiting)
        self.assert_requests_have_their_secrets()
        smtp = socketserver.ThreadingTCPServer(("127.0.0.1", 0), SmtpHandler)
        smtp.daemon_threads, smtp.mails = True, []
        threading.Thread(target=smtp.serve_forever).start()
        self.addCleanup(smtp.server_close)
        self.addCleanup(smtp.shutdown)
        self.start(NEW, SB_SMTP_URL=f"smtp://127.0.0.1:{smtp.server_address[1]}", SB_SMTP_FROM="sb@example.org", SB_SMTP_REQUIRE_TLS="false",
                   SB_WORKER_NOTIFICATIONS_INTERVAL="100ms", **settings)
        wait_for(lambda: self.sql("SELECT count(*) FROM notification_outbox WHERE finished_at IS NULL") == "0", "the outbox is empty")
        self.assertEqual(self.sql("SELECT fault FROM notification_outbox WHERE fault IS NOT NULL"), "")
        return "\n".join(smtp.mails)

    def assert_requests_have_their_secrets(self):
        self.assertEqual(self.sql("""
            SELECT count(*) > 0, count(*) FILTER (WHERE s.id IS NULL) FROM access_requests r
            LEFT JOIN secrets s ON s.id = r.secret_id AND (s.provider_type, s.store_id, s.kv_mount, s.secret_ref)
                 IS NOT DISTINCT FROM (r.target_provider_type, coalesce(r.store_id, s.store_id),
                                       r.kv_mount, r.effective_ref)"""), "t|0")
        self.assertEqual(self.sql("""
            SELECT count(*) > 0, count(*) FILTER (WHERE j.secret_id IS DISTINCT FROM r.secret_id)
            FROM sync_jobs j JOIN access_requests r ON r.id = j.request_id WHERE j.status = 'queued'"""), "t|0")

    def discovered_stores(self):
        """Releases before 0.4.0 have no such table, and their stores get no discoveries by themselves."""
        return self.sql("SELECT to_regclass('stores')") and self.sql(
            "SELECT provider_type, coalesce(nullif(name, ''), 'default') FROM stores WHERE auto_discover ORDER BY 1, 2")

    def assert_requests_go_on(self, facts, mails):
        self.assertRegex(mails, r"approver@example.org: .* wants to change (.*pending|[23] secrets|or delete 4 secrets)")
        self.assertRegex(mails, r"developer@example.org: (.*approved.* was|Your 4 requests .* were) approved")
        self.log_in("approver", "developer")
        agent = self.start_agent(NEW, facts["agent"])
        self.wait_until_executed(facts["approved"], self.approve(facts["pending"]))
        self.assertEqual(self.secret("pending"), {"K": "typed"})
        self.assertEqual(self.secret("approved")["K"], "typed")
        self.assertGreater(len(self.secret("approved")["RANDOM"]), 15)
        return agent

    def test_pending_work_survives_upgrade_from_0_1_0(self):
        """tst_released_data runs the jobs of this dump."""
        keys = json.loads(released_file("keys.json"))
        self.restore("database.sql")
        mails = self.upgrade(SB_JWT_SECRET=keys["SB_JWT_SECRET"], SB_WRAP_MASTER_KEY=keys["SB_WRAP_MASTER_KEY"])
        self.assertRegex(mails, r"developer@secret-broker.dev: Your request to change shop/database is complete")

    def test_pending_work_survives_upgrade_from_0_2_0(self):
        self.restore("0.2.0.sql")
        self.assert_requests_go_on(json.loads(released_file("0.2.0.json")), self.upgrade())

    def test_pending_work_survives_upgrade_from_0_3_0(self):
        self.assert_work_of_all_kinds_goes_on("0.3.0")

    def test_pending_work_survives_upgrade_from_0_4_0(self):
        self.assert_work_in_a_named_store_goes_on(self.assert_work_of_all_kinds_goes_on("0.4.0"))

    def test_pending_work_survives_upgrade_from_0_5_0(self):
        self.assert_protections_and_invitations_hold(self.assert_work_of_all_kinds_goes_on("0.5.0"))

    def test_pending_work_survives_upgrade_from_0_6_0(self):
        self.assert_groups_and_deletes_go_on(self.assert_work_of_all_kinds_goes_on("0.6.0"))

    def test_pending_work_survives_upgrade_from_0_7_0(self):
        self.assert_groups_and_deletes_go_on(self.assert_work_of_all_kinds_goes_on("0.7.0"))

    def test_pending_work_survives_upgrade_from_0_8_0(self):
        self.assert_groups_and_deletes_go_on(self.assert_work_of_all_kinds_goes_on("0.8.0"))

    def test_pending_work_survives_upgrade_from_0_9_0(self):
        self.assert_groups_and_deletes_go_on(self.assert_work_of_all_kinds_goes_on("0.9.0"))

    def test_pending_work_survives_upgrade_from_0_10_0(self):
        facts = self.assert_work_of_all_kinds_goes_on("0.10.0")
        self.assert_set_waits_for_its_last_vote(*facts["set"])
        self.assert_groups_and_deletes_go_on(facts)

    def assert_set_waits_for_its_last_vote(self, approved, pending):
        self.assertEqual(self.sql(f"SELECT count(*) FROM sync_jobs WHERE request_id = '{approved}'"), "0")
        self.assertIn("placeholder", json.dumps(self.ask(200, "approver", f"GET /requests/{pending}")))
        self.wait_until_executed(approved, self.approve(pending))
        self.assertEqual([self.secret("set/user"), self.secret("set/password")], [{"K": "shop"}, {"K": "changeme"}])

    def assert_groups_and_deletes_go_on(self, facts):
        self.assert_protections_and_invitations_hold(facts)
        member = self.sql(f"SELECT user_id FROM scim_users WHERE id = '{facts['member']}'")
        [grant] = self.ask(200, "admin", f"GET /users/{member}/roles")
        self.assertTrue(grant["from_group"])

        self.ask(200, "approver", f"POST /requests/{facts['retired']}/approve", {"deletes_secret": True})
        undo = self.approve(self.ask(201, "developer", f"POST /requests/{facts['deleted']}/undo", {"justification": "back"})["id"])
        self.headers["azure"] = {"X-Agent-Secret": facts["deleting_agent"]["agent_secret"]}
        claim = f"POST /agents/{facts['deleting_agent']['id']}/jobs/claim", facts["deleting_report"]
        for request in (facts["retired"], undo):
            while (claimed := self.ask(200, "azure", *claim))["job_type"] == "discover":
                pass
            self.assertEqual(claimed["payload"]["request_id"], request)

    def assert_protections_and_invitations_hold(self, facts):
        # That store has another name now, and the agent still reports the former one.
        self.assert_work_in_a_named_store_goes_on(facts)

        self.ask(403, "admin", f"POST /requests/{facts['protected']}/approve", {})
        later = self.submit("shop/prod/db", target_provider_type="aws-sm", cluster_name="eu", key_values={"OTHER": "v"})
        self.ask(403, "admin", f"POST /requests/{later}/approve", {})
        self.assertEqual([self.status_of(self.approve(request)) for request in (facts["protected"], later)], ["approved", "approved"])

        self.ask(204, None, "POST /invitations/accept", {"token": facts["invitation"], "password": PASSWORD})
        self.log_in("new")

    def assert_work_in_a_named_store_goes_on(self, facts):
        self.log_in("admin", "approver")
        self.assertEqual([found["id"] for found in self.ask(200, "admin", "GET /requests?search=%C3%A4nderung")], [facts["named"]])

        self.approve(facts["named"])
        self.headers["aws"] = {"X-Agent-Secret": facts["named_agent"]["agent_secret"]}
        claim = f"POST /agents/{facts['named_agent']['id']}/jobs/claim", {"stores": [{"provider_type": "aws-sm", "cluster_name": "eu"}]}
        # The server queues discoveries of that store by its clock, so one may come first.
        while (claimed := self.ask(200, "aws", *claim))["job_type"] == "discover":
            pass
        job = claimed["payload"]
        self.assertEqual((job["request_id"], job["cluster_name"]), (facts["named"], "eu"))

    def assert_work_of_all_kinds_goes_on(self, version):
        """Returns the facts of the dump."""
        facts = json.loads(released_file(f"{version}.json"))
        self.restore(f"{version}.sql")
        os.makedirs(f"{self.folder}/secrets")
        with open(f"{self.folder}/secrets/removal.json", "w", encoding="utf-8") as file:
            json.dump({"OLD": "goes", "OTHER": "stays"}, file)
        # A file's change time can't be set, and would otherwise count as a change after the submission.
        self.sql(f"UPDATE access_requests SET created_at = now() WHERE id = '{facts['removal']}'")
        mails = self.upgrade()
        self.assertRegex(mails, r"developer@example.org: .* commented on your request to change file:pending")
        self.assertRegex(mails, r"approver@example.org: .*withdrawn.* was withdrawn")

        agent = self.assert_requests_go_on(facts, mails)
        self.wait_until_executed(facts["removal"])
        self.assertEqual(self.secret("removal"), {"OTHER": "stays"})

        claim = f"POST /agents/{facts['vault_agent']['id']}/jobs/claim"
        self.headers["vault"] = {"X-Agent-Secret": facts["vault_agent"]["agent_secret"]}
        self.ask(204, "vault", claim, {"abilities": ["versions", "generate", "remove"]})
        undo = self.ask(200, "vault", claim, {"abilities": ["versions", "generate", "remove", "undo"]})["payload"]
        self.assertEqual((undo["request_id"], undo["undo"]["version_before"]), (facts["undo"], "1"))

        self.assertEqual(self.sql(f"SELECT status, attempts FROM sync_jobs WHERE request_id = '{facts['scheduled']}'"), "queued|0")
        self.ask(200, "developer", "GET /audit-events")
        agent.terminate()
        self.stop(self.port)
        agent.wait(DEADLINE_SECONDS)
        self.move_times("interval '-2 hours'")
        self.start(NEW, SB_WORKER_REQUESTS_EXPIRED_INTERVAL="100ms")
        self.start_agent(NEW, facts["agent"])
        self.wait_until_executed(facts["scheduled"])
        self.assertEqual(self.secret("scheduled"), {"K": "later"})
        self.log_in("developer")
        self.ask(403, "developer", "GET /audit-events")
        ended = "SELECT count(*) FROM audit_events WHERE metadata ->> 'cause' = 'the grant has ended'"
        wait_for(lambda: self.sql(ended) == "1", "the end of the grant is audited")
        return facts

    def upgrade_with_work_on_one_secret(self):
        """The Vault secret `undone` has an approved undo, a pending patch and a running access. None of them names a store or mount,
        but a discovery has found the secret since. Returns the facts of the dump, with the IDs of the secret's two rows."""
        facts = json.loads(released_file("0.3.0.json")) | {"access": str(uuid.uuid4()), "found": str(uuid.uuid4())}
        self.restore("0.3.0.sql")
        self.sql(f"""
            UPDATE access_requests SET target_provider_type = 'vault', target_secret_ref = 'undone', effective_ref = 'undone', created_at = now()
            WHERE id = '{facts['pending']}';
            INSERT INTO access_requests
            SELECT (jsonb_populate_record(r, '{{"id": "{facts['access']}", "type": "read", "job_id": null, "generated_values": {{}},
                        "notification_channels": [], "max_access_seconds": 3600, "access_seconds": 3600}}')).*
            FROM access_requests r WHERE status = 'executed';
            INSERT INTO request_accesses VALUES ('{facts['access']}', now(), now() + interval '1 hour');
            INSERT INTO secrets (id, cluster_name, provider_type, secret_ref, provider_config, version)
            VALUES ('{facts['found']}', 'eu', 'vault', 'undone', '{{"kvMount": "kv"}}', '2');
            INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
            VALUES ('agent:{facts['vault_agent']['id']}', 'discovery.upsert', 'cluster:eu', 'success', gen_random_uuid(),
                    '{{"provider_type": "vault"}}');
            UPDATE agents SET last_seen_at = now();
            DELETE FROM ending_roles;
            UPDATE user_roles SET scope = '{{"secret_ref_prefix": "undone"}}'
            WHERE role_id IN (SELECT id FROM roles WHERE name IN ('developer', 'approver'))""")
        self.upgrade()
        unplaced = "SELECT id FROM access_requests WHERE store_id IS NULL AND target_provider_type = 'vault'"
        wait_for(lambda: not self.sql(unplaced), "the requests have their store")
        self.log_in("admin", "approver", "developer")
        self.headers["vault"] = {"X-Agent-Secret": facts["vault_agent"]["agent_secret"]}
        facts["named"] = self.ask(200, "developer", f"GET /requests/{facts['pending']}")["secret_id"]
        self.assertNotEqual(facts["named"], facts["found"])
        return facts

    def do_next_job(self, facts, report, request, **result):
        """Ends the job of this request like an agent. Returns the store and the mount of the job."""
        jobs = f"/agents/{facts['vault_agent']['id']}/jobs"
        job = self.ask(200, "vault", f"POST {jobs}/claim", report)
        payload = job["payload"]
        self.assertEqual((payload["request_id"], payload["target_secret_ref"]), (request, "undone"))
        if job["job_type"] == "patch":
            # No other change of the secret passes it.
            self.ask(204, "vault", f"POST {jobs}/claim", report)
        self.ask(204, "vault", f"POST {jobs}/{job['id']}/complete", {"status": "succeeded"} | result, {"X-Claim-Id": job["claim_id"]})
        return payload.get("cluster_name"), payload["target_provider_config"].get("kvMount")

    def assert_work_on_one_secret_goes_on(self, facts, report, place):
        """`place` is the store and the mount that a new undo or reveal of an old request gets."""
        self.approve(facts["pending"])
        newer = self.approve(self.submit("undone", target_provider_type="vault", key_values={"K": "newer"}))
        self.assertEqual(self.do_next_job(facts, report, facts["undo"], version_before="2", version_after="3"), ("eu", None))
        self.assertEqual(self.do_next_job(facts, report, facts["pending"], version_before="3", version_after="4"), ("eu", None))
        self.assertEqual(self.do_next_job(facts, report, newer, version_before="4", version_after="5"), ("eu", place[1]))
        undo = self.approve(self.ask(201, "developer", f"POST /requests/{facts['pending']}/undo", {"justification": "back"})["id"])
        self.assertEqual(self.do_next_job(facts, report, undo, version_before="5", version_after="6"), place)
        self.wait_until_executed(facts["undo"], facts["pending"], newer, undo)

        repeat_reveal = self.ask(201, "developer", f"POST /requests/{facts['access']}/reveal-again", {})
        self.assertEqual((repeat_reveal["status"], repeat_reveal["access_request_id"]), ("approved", facts["access"]))
        self.assertEqual(self.do_next_job(facts, report, repeat_reveal["id"], status="failed", error="sealed"), place)

        self.assertEqual(self.sql(f"""SELECT DISTINCT num_nonnulls(kv_mount) FROM access_requests
                                      WHERE id IN ('{facts['undo']}', '{facts['pending']}', '{facts['access']}')"""), "0")
        for secret in (facts["named"], facts["found"]):
            self.assertEqual(len(self.ask(200, "admin", f"GET /requests?secret_id={secret}")), 7)
            self.assertEqual([entry["kind"] for entry in self.ask(200, "admin", f"GET /secrets/{secret}/history?type=patch")],
                             ["undone", "changed", "changed", "undone", "changed"])

    def test_pending_work_continues_before_secret_rows_are_merged(self):
        facts = self.upgrade_with_work_on_one_secret()
        self.assert_work_on_one_secret_goes_on(facts, {"abilities": ABILITIES}, ("eu", None))

    def test_pending_work_continues_after_secret_rows_are_merged(self):
        facts = self.upgrade_with_work_on_one_secret()
        self.ask(404, "developer", f"GET /secrets/{facts['found']}")
        report = {"abilities": ABILITIES, "stores": [{"provider_type": "vault", "cluster_name": "eu", "default_mount": "kv"}]}
        self.ask(204, "vault", f"POST /agents/{facts['vault_agent']['id']}/heartbeat", report)
        wait_for(lambda: self.ask(200, "admin", f"GET /secrets/{facts['named']}/details")["id"] == facts["found"], "the rows are merged")
        for secret in (facts["named"], facts["found"]):
            self.assertEqual(self.ask(200, "developer", f"GET /secrets/{secret}")["id"], facts["found"])
        self.assert_work_on_one_secret_goes_on(facts, report, ("eu", "kv"))
        self.assertEqual(self.ask(200, "developer", f"GET /secrets/{facts['named']}/details")["version"], "6")


if __name__ == "__main__":
    unittest.main()
