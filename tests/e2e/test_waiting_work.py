#!/usr/bin/python3
"""Work that waits in the database of a released server is done after the upgrade: jobs run, messages arrive and grants end."""

import email
import email.policy
import json
import os
import socketserver
import threading
import unittest

from released_server import NEW, SOURCE, DatabaseTest, wait_for

RELEASED_FILES = f"{SOURCE}/tests/e2e/released"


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


class WaitingWork(DatabaseTest):
    def restore(self, name):
        """Loads a dump, as if it had just been made."""
        self.sql(released_file(name))
        self.move_times("now() - (SELECT max(occurred_at) FROM audit_events)")

    def upgrade(self, **settings):
        """Migrates and starts the server. Returns the recipient and subject of each message that waited, when all have arrived."""
        waiting = int(self.sql("SELECT count(*) FROM notification_outbox WHERE finished_at IS NULL"))
        self.migrate(NEW)
        self.assertEqual(int(self.sql("SELECT count(*) FROM notification_outbox WHERE finished_at IS NULL")), waiting)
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

    def assert_requests_go_on(self, facts, mails):
        self.assertRegex(mails, r"approver@example.org: .*pending.* needs approval")
        self.assertRegex(mails, r"developer@example.org: .*approved.* was approved")
        self.log_in("approver", "developer")
        agent = self.start_agent(NEW, facts["agent"])
        self.wait_until_executed(facts["approved"], self.approve(facts["pending"]))
        self.assertEqual(self.secret("pending"), {"K": "typed"})
        self.assertEqual(self.secret("approved")["K"], "typed")
        self.assertGreater(len(self.secret("approved")["RANDOM"]), 15)
        return agent

    def test_version_0_1_0(self):
        """tst_released_data runs the jobs of this dump."""
        keys = json.loads(released_file("keys.json"))
        self.restore("database.sql")
        mails = self.upgrade(SB_JWT_SECRET=keys["SB_JWT_SECRET"], SB_WRAP_MASTER_KEY=keys["SB_WRAP_MASTER_KEY"])
        self.assertRegex(mails, r"developer@secret-broker.dev: .*shop/database was executed")

    def test_version_0_2_0(self):
        self.restore("0.2.0.sql")
        self.assert_requests_go_on(json.loads(released_file("0.2.0.json")), self.upgrade())

    def test_version_0_3_0(self):
        facts = json.loads(released_file("0.3.0.json"))
        self.restore("0.3.0.sql")
        os.makedirs(f"{self.folder}/secrets")
        with open(f"{self.folder}/secrets/removal.json", "w", encoding="utf-8") as file:
            json.dump({"OLD": "goes", "OTHER": "stays"}, file)
        mails = self.upgrade()
        self.assertRegex(mails, r"developer@example.org: .*pending.* has a new comment")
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
        agent.wait(60)
        self.move_times("interval '-2 hours'")
        self.start(NEW, SB_WORKER_REQUESTS_EXPIRED_INTERVAL="100ms")
        self.start_agent(NEW, facts["agent"])
        self.wait_until_executed(facts["scheduled"])
        self.assertEqual(self.secret("scheduled"), {"K": "later"})
        self.log_in("developer")
        self.ask(403, "developer", "GET /audit-events")
        ended = "SELECT count(*) FROM audit_events WHERE metadata ->> 'cause' = 'the grant has ended'"
        wait_for(lambda: self.sql(ended) == "1", "the end of the grant is audited")


if __name__ == "__main__":
    unittest.main()
