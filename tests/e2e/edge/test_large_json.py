"""The shape of a JSON body doesn't make sb-server use far more memory or CPU time than its size would."""

import base64
import json
import time
import unittest

from harness import BIN
from watched_server import WatchedServerTest

LONG_NAME_ABOVE_LONG_LIST = {"n" * 24_000: [0] * 7_000}
# Copying the name for each element would take over 300 MiB.
MAX_GROWTH_MIB = 100
MAX_CPU_RATIO = 8


def base64url(value):
    return base64.urlsafe_b64encode(json.dumps(value).encode()).decode().rstrip("=")


def dry_run(body):
    return {"calls": [{"method": "POST", "path": "/api/v1/policies", "body": body}]}


class LargeJson(WatchedServerTest):
    def setUp(self):
        super().setUp()
        self.install(BIN, ["admin", "developer"])
        self.serve()
        self.log_in("admin", "developer")

    def assert_little_memory(self, *call):
        before = self.peak_mib()
        self.ask(*call)
        self.assertLess(self.peak_mib() - before, MAX_GROWTH_MIB)

    def cpu_seconds(self, *call):
        """Returns the server's CPU time for the fastest of three calls."""
        # This is how clock_getcpuclockid() names another process's clock.
        clock = ~self.server.pid << 3 | 2
        times = []
        for _ in range(3):
            before = time.clock_gettime(clock)
            self.ask(*call)
            times.append(time.clock_gettime(clock) - before)
        return min(times)

    def test_long_member_name_in_token_uses_little_memory(self):
        token = f"{base64url({'alg': 'RS256'})}.{base64url(LONG_NAME_ABOVE_LONG_LIST)}.AAAA"
        self.assert_little_memory(401, None, "POST /auth/trust-login", {"email": "admin@example.org", "token": token})

    def test_long_member_name_in_request_uses_little_memory(self):
        self.assert_little_memory(422, "developer", "POST /requests/read", {
            "target_provider_type": "file", "target_secret_ref": "db", "justification": "test",
            "target_provider_config": LONG_NAME_ABOVE_LONG_LIST})

    def test_long_member_name_in_dry_run_uses_little_memory(self):
        self.assert_little_memory(200, "developer", "POST /dry-run", dry_run(LONG_NAME_ABOVE_LONG_LIST))

    def test_wide_object_in_dry_run_takes_similar_cpu_time_as_list(self):
        names = [f"member{number:05}" for number in range(15_000)]
        as_object, as_list = (self.cpu_seconds(200, "developer", "POST /dry-run", dry_run({"a": value}))
                              for value in (dict.fromkeys(names, "text"), names * 2))
        self.assertLess(as_object, MAX_CPU_RATIO * as_list)

    def test_reversed_member_order_takes_similar_cpu_time(self):
        agent = self.create_agent("file")
        names = [f"label{number:06}" for number in range(100_000)]

        def report(order):
            labels = dict.fromkeys(order, "")
            # The server reads all of it before it rejects the second item.
            return self.cpu_seconds(400, "file", f"POST /agents/{agent['id']}/secrets/bulk", {
                "cluster_name": "", "provider_type": "file", "provider_config": labels, "items": [{"secret_ref": "db", "labels": labels}, {}]})

        self.assertLess(report(names[::-1]), 3 * report(names))


if __name__ == "__main__":
    unittest.main()
