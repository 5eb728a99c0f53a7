#!/usr/bin/env python3
"""The server's commands and the backup scripts agree on when a database connection may be unencrypted."""

import socketserver
import tempfile
import threading
import unittest

from harness import BIN, SOURCE, run

SSL_REQUEST = bytes.fromhex("0000000804d2162f")
# On Linux, this address reaches the listener below, but the programs can't tell that it's local.
REMOTE = "0.0.0.0"
PRODUCTION = {"API_ADDR": "127.0.0.1:0", "SB_JWT_SECRET": "0123456789abcdef" * 2, "SB_KMS_BACKEND": "local"}


class PostgresWithoutTls(socketserver.BaseRequestHandler):
    def handle(self):
        message = self.request.recv(4096)
        self.server.was_reached = True
        if message == SSL_REQUEST:
            self.request.sendall(b"N")
            message = self.request.recv(4096)
        self.server.got_plain_login |= b"sb_app" in message


class DatabaseTls(unittest.TestCase):
    def setUp(self):
        self.folder = self.enterContext(tempfile.TemporaryDirectory())
        self.postgres = self.enterContext(socketserver.TCPServer(("127.0.0.1", 0), PostgresWithoutTls))
        threading.Thread(target=self.postgres.serve_forever, daemon=True).start()
        self.addCleanup(self.postgres.shutdown)
        self.port = self.postgres.server_address[1]

    def write(self, name, text):
        path = f"{self.folder}/{name}"
        run(["install", "--mode", "0600", "/dev/stdin", path], typed=text)
        return path

    def attempt(self, command, env):
        """Returns whether the command logged in without TLS, and its output."""
        self.postgres.was_reached = self.postgres.got_plain_login = False
        done = run(command, env, code=1)
        self.assertTrue(self.postgres.was_reached, done.stdout + done.stderr)
        return self.postgres.got_plain_login, done.stdout + done.stderr

    def test_tls_is_required_for_a_remote_host_unless_a_mode_is_set(self):
        remote = f"postgresql://sb_app:password@{REMOTE}:{self.port}/broker"
        login = f"port={self.port} user=sb_app"
        lines = f"host={REMOTE}\nport={self.port}\nuser=sb_app\n"
        services = {"PGSERVICEFILE": self.write("services", f"[unset]\n{lines}[chosen]\n{lines}sslmode=prefer\n")}
        cases = ((remote, {}, False), (f"host={REMOTE} {login}", {}, False), (login, {"PGHOST": REMOTE}, False),
                 (f"host=localhost hostaddr={REMOTE} {login}", {}, False), ("service=unset", services, False),
                 (f"{remote}?sslmode=prefer", {}, True), (remote, {"PGSSLMODE": "disable"}, True), ("service=chosen", services, True),
                 (remote, {"SB_ENV": "dev"}, True), (remote.replace(REMOTE, "127.0.0.1"), {}, True), (f"host='localhost' {login}", {}, True))
        dump = f"{self.folder}/dump"
        for command in ([f"{BIN}/sb-server", "migrate"], [f"{BIN}/sb-server", "backup", "--file", dump], [f"{SOURCE}/scripts/backup", dump]):
            for url, more, is_plain in cases:
                with self.subTest(command[:2], url=url, more=more):
                    self.assertEqual(self.attempt(command, {"DATABASE_URL": url, **more})[0], is_plain)

    def test_each_command_names_the_fix(self):
        url = f"postgresql://sb_app@{REMOTE}:{self.port}/broker"
        settings = PRODUCTION | {"SB_WRAP_MASTER_KEY_FILE": self.write("key", "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=")}
        init = ["init", "--database-url", url, "--admin-email", "ada@example.org", "--env-file", f"{self.folder}/server.env"]
        for words in (["serve"], ["doctor"], ["check-config"], init):
            with self.subTest(words[0]):
                is_plain, output = self.attempt([f"{BIN}/sb-server", *words], settings | {"DATABASE_URL": url})
                self.assertFalse(is_plain)
                self.assertIn("Enable TLS in PostgreSQL, or add sslmode=disable", output)


if __name__ == "__main__":
    unittest.main(verbosity=2)
