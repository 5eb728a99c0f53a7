"""A fixture with a real sb-server that must survive the test."""

import os

from deadline import DEADLINE_SECONDS, PATIENT_SERVER
from programs import free_port
from released_server import NEW, DatabaseTest, wait_for

SANITIZER_OPTIONS = {name: value for name, value in os.environ.items() if name.endswith("SAN_OPTIONS")}


class WatchedServerTest(DatabaseTest):
    def serve(self, **settings):
        self.port = free_port()
        log = f"{self.folder}/server.log"
        if os.path.exists(log):
            os.remove(log)
        self.server = self.start_process([f"{NEW}/sb-server", "serve"], "server", {
            "SB_ENV": "dev", "DATABASE_URL": self.url("upgraded_app"), "API_ADDR": f"127.0.0.1:{self.port}", "SB_DRAIN_DELAY": "0s",
            "SB_PUBLIC_URL": "https://broker.example.org", "SB_JWT_SECRET": 32 * "j", "SB_WRAP_MASTER_KEY": 43 * "A" + "=",
            "SB_RATE_LIMIT": "0", "SB_LOGIN_RATE": "100000", **PATIENT_SERVER, **SANITIZER_OPTIONS, **settings})
        wait_for(lambda: self.assert_running() or "listens on" in self.log_of("server"), "the server listens")

    def log_of(self, name):
        with open(f"{self.folder}/{name}.log", encoding="utf-8", errors="replace") as log:
            return log.read()

    def assert_running(self):
        self.assertIsNone(self.server.poll(), self.log_of("server"))

    def assert_exits_cleanly(self):
        """A sanitizer changes the exit code if it has found something."""
        self.assertEqual(self.server.wait(DEADLINE_SECONDS), 0, self.log_of("server"))

    def stop_server(self):
        self.server.terminate()
        self.assert_exits_cleanly()
