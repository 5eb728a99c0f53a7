"""A fixture with a real sb-server that must survive the test."""

import re

from harness import BIN, DEADLINE_SECONDS, free_port
from released_server import DatabaseTest


class WatchedServerTest(DatabaseTest):
    def serve(self, **settings):
        self.server = self.start_server(BIN, free_port(), {"SB_DRAIN_DELAY": "0s", "SB_RATE_LIMIT": "0", **settings}).process

    def log_of(self, name):
        with open(f"{self.folder}/{name}.log", encoding="utf-8", errors="replace") as log:
            return log.read()

    def server_log(self):
        return self.servers[self.port].read_log()

    def peak_mib(self):
        with open(f"/proc/{self.server.pid}/status", encoding="ascii") as status:
            return int(re.search(r"VmHWM:\s+(\d+)", status.read()).group(1)) // 1024

    def assert_running(self):
        self.assertIsNone(self.server.poll(), self.server_log())

    def assert_exits_cleanly(self):
        """A sanitizer changes the exit code if it has found something."""
        self.assertEqual(self.server.wait(DEADLINE_SECONDS), 0, self.server_log())

    def stop_server(self):
        self.server.terminate()
        self.assert_exits_cleanly()
