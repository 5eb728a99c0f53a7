"""A peer ends the connection of sbctl, the agent or the server. Each reports an error, and none crashes or hangs.

tst_server_disconnects does the same with the console.
"""

import concurrent.futures
import itertools
import os
import unittest

from connections import make_certificate
from harness import DEADLINE_SECONDS, JWT_SECRET, PATIENT_SERVER, run, wait_for
from peers import start_peers
from released_server import NEW
from watched_server import WatchedServerTest


class PeerDisconnects(WatchedServerTest):
    def setUp(self):
        super().setUp()
        self.certificate, self.key = make_certificate(self.folder)

    def check_each(self, check, is_for_qt=True):
        peers = start_peers(self.certificate, self.key, is_for_qt=is_for_qt)
        # The programs mostly pause between their attempts.
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            for name, checked in [(name, pool.submit(check, peer)) for name, peer in peers.items()]:
                with self.subTest(name):
                    checked.result()
                    self.assertTrue(peers[name].left)

    def run_program(self, program, *words, **settings):
        return run([f"{NEW}/{program}", *words], {"HOME": self.folder, **settings}, code=None)

    def test_sbctl_reports_error_when_server_disconnects(self):
        with open(f"{self.folder}/token", "w", encoding="ascii") as token:
            token.write("token")
        os.chmod(token.name, 0o600)

        def check(peer):
            for words in (["whoami"], ["audit", "export"]):
                done = self.run_program("sbctl", *words, SB_SERVER=peer.url, SB_CA_FILE=self.certificate, SB_TOKEN_FILE=token.name)
                self.assertEqual(done.returncode, 7, f"{words}: {done.stderr}")
                self.assertRegex(done.stderr, r"^sbctl: \w")
        self.check_each(check)

    def test_agent_survives_server_and_store_disconnects(self):
        def check(peer):
            name = f"agent-{id(peer)}"
            agent = self.start_process([f"{NEW}/sb-agent"], name, {
                "SB_CP_ENDPOINT": peer.url, "SB_CP_CA_FILE": self.certificate, "SB_INSECURE_TRANSPORT": "true", "SB_LOCAL_ADDR": "127.0.0.1:0",
                "SB_AGENT_ID": "11111111-1111-4111-8111-111111111111", "SB_AGENT_SECRET": 43 * "a",
                "SB_AGENT_PRIVATE_KEY_FILE": f"{self.folder}/{name}.key",
                "SB_VAULT_ADDR": peer.url, "SB_VAULT_CA_FILE": self.certificate, "SB_VAULT_TOKEN": "token"})
            for report in ('"warn","category":"sb.agent","message":"The server', '"warn","category":"sb.agent.store"'):
                wait_for(lambda: report in self.log_of(name) or agent.poll() is not None, report)
            self.assertIsNone(agent.poll(), self.log_of(name))
            agent.terminate()
            self.assertEqual(agent.wait(DEADLINE_SECONDS), 0, self.log_of(name))
        self.check_each(check)

    def test_doctor_reports_oidc_mail_and_kms_disconnects(self):
        """`doctor` makes these calls with the server's own clients, and prints each result."""
        self.migrate(NEW)
        mail_peers = start_peers(self.certificate, self.key, "smtp", is_for_qt=False)
        next_mail_peer = itertools.cycle(mail_peers.values())

        def check(peer):
            done = self.run_program(
                "sb-server", "doctor", SB_ENV="dev", API_ADDR="127.0.0.1:0", DATABASE_URL=self.database.url("upgraded_app"),
                SB_JWT_SECRET=JWT_SECRET, SB_PUBLIC_URL=peer.url,
                SB_OIDC_ISSUER=peer.url, SB_OIDC_CLIENT_ID="broker", SB_OIDC_CLIENT_SECRET="secret", SB_OIDC_TIMEOUT="30s",
                SB_SMTP_URL=next(next_mail_peer).url, SB_SMTP_FROM="broker@example.org",
                SB_KMS_BACKEND="vault-transit", SB_KMS_VAULT_ADDR=peer.url, SB_KMS_VAULT_KEY="key", SB_KMS_VAULT_TOKEN="token",
                **dict.fromkeys(("SB_OIDC_CA_FILE", "SB_OUTBOUND_CA_FILE", "SB_KMS_VAULT_CA_FILE"), self.certificate), **PATIENT_SERVER)
            self.assertEqual(done.returncode, 1, done.stderr)
            for service in ("login", "mail", "kms"):
                self.assertRegex(done.stdout, rf"FAIL +{service} *: \w")
        self.check_each(check, is_for_qt=False)
        self.assertEqual([name for name, peer in mail_peers.items() if not peer.left], [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
