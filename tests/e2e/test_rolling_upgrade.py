#!/usr/bin/env python3
"""Rolls out a release without downtime, as docs/operations.md describes it, while clients call two servers behind haproxy.

No call may be refused, although no client repeats one.
"""

import json
import re
import threading
import time
import unittest

from harness import PASSWORD, SOURCE, call, free_port, wait_for
from released_server import NEW, DatabaseTest


class Load:
    """Clients that log in, submit, read, list and vote until `finish`."""

    def __init__(self, port):
        self.port, self.is_over = port, False
        self.calls, self.refused = 0, []
        self.threads = [threading.Thread(target=self.work, args=(number,)) for number in range(4)]
        for thread in self.threads:
            thread.start()

    def ask(self, expected, method, path, token, body=None):
        status, text = call(method, f"http://127.0.0.1:{self.port}{path}", body, {"Authorization": f"Bearer {token}"} if token else {})
        self.calls += 1
        if status != expected:
            self.refused.append(f"{time.strftime('%X')} {method} {path}: {status} {text[:300]!r}")
        return json.loads(text) if status == expected else {}

    def log_in(self, role):
        return self.ask(200, "POST", "/api/v1/auth/login", None, {"email": f"{role}@example.org", "password": PASSWORD}).get("token")

    def work(self, number):
        developer, approver = self.log_in("developer"), self.log_in("approver")
        for turn in range(1_000_000):
            if self.is_over:
                return
            made = self.ask(201, "POST", "/api/v1/requests", developer, {
                "target_provider_type": "file", "target_secret_ref": f"load/{number}-{turn}", "justification": "load", "key_values": {"K": "v"}})
            path = f"/api/v1/requests/{made.get('id')}"
            self.ask(200, "GET", path, developer)
            self.ask(200, "GET", "/api/v1/requests?limit=20", approver)
            self.ask(200, "POST", f"{path}/approve", approver, {})
            if turn % 50 == 0:
                developer = self.log_in("developer")

    def finish(self):
        self.is_over = True
        for thread in self.threads:
            thread.join()


class RollingUpgrade(DatabaseTest):
    def start_proxy(self, ports):
        """Starts haproxy with the packaged example, for two servers and without certificates."""
        proxy = free_port()
        with open(f"{SOURCE}/packaging/examples/haproxy.cfg", encoding="utf-8") as example:
            text = example.read()
        text = re.sub(r"(?m)^    (user|group|chroot|server server-3) .*\n", "", text)
        text = re.sub(r"(?m)^    bind .*$", f"    bind 127.0.0.1:{proxy}", text)
        for number, port in enumerate(ports, 1):
            text = re.sub(rf"(?m)^    server server-{number} .*$", f"    server server-{number} 127.0.0.1:{port}", text)
        with open(f"{self.folder}/haproxy.cfg", "w", encoding="utf-8") as file:
            file.write(text)
        self.start_process(["/usr/sbin/haproxy", "-db", "-f", file.name], "haproxy", {})
        wait_for(lambda: call("GET", f"http://127.0.0.1:{proxy}/readyz")[0] == 200, "haproxy serves")
        return proxy

    def add_next_migration(self):
        """Does what `sb-server migrate` of the next version would do, which also tries again after a deadlock with a call."""
        with open(f"{SOURCE}/tests/packaging/next_version.sql", encoding="utf-8") as migration:
            self.sql(f"""BEGIN;
                         DO $$ BEGIN LOOP BEGIN
                             LOCK TABLE access_requests, sync_jobs, notification_outbox, audit_events;
                             EXIT;
                         EXCEPTION WHEN deadlock_detected THEN CONTINUE;
                         END; END LOOP; END $$;
                         INSERT INTO schema_additions (number, name, sha256) VALUES (9999, '9999_next_version.sql', '');
                         {migration.read()}
                         COMMIT;""")

    def test_no_call_is_refused_during_rolling_upgrade(self):
        self.install(NEW)
        ports = [self.start(NEW, SB_DRAIN_DELAY="3s") for _ in range(2)]
        load = Load(self.start_proxy(ports))
        try:
            wait_for(lambda: load.calls > 100, "the clients call")
            self.add_next_migration()
            # Longer than haproxy needs to notice a server that is not ready.
            time.sleep(5)
            for port in ports:
                self.stop(port)
                self.start(NEW, port, SB_DRAIN_DELAY="3s")
                time.sleep(4)
        finally:
            load.finish()
        print(f"{load.calls} calls")
        self.assertEqual(load.refused[:10], [])


if __name__ == "__main__":
    unittest.main()
