#!/usr/bin/env python3
"""Completed work doesn't run again after the database goes back to an earlier state, and nothing is closed without a reason."""

import contextlib
import http.client
import re
import time
import unittest

from cluster import COPY, PRIMARY, Cluster
from harness import DEADLINE_SECONDS, call, kill, psql, run, wait_for
from released_server import NEW, DatabaseTest

RESTORED, SUSPECTED = "database.restore", "database.possible_rewind"


class RewindTest(DatabaseTest):
    def create_database(self):
        cluster = Cluster()
        self.addCleanup(cluster.drop)
        return cluster

    def setUp(self):
        super().setUp()
        self.install(NEW)
        self.start_again()
        self.log_in("admin", "approver", "developer")
        self.identity = self.create_agent("file")
        self.agent = self.start_agent(NEW, self.identity)
        self.wait_until(self.approved("app/db", "first"), "executed")

    def start_again(self):
        return self.start(NEW, self.port, SB_METRICS_REFRESH="1s")

    @staticmethod
    def change_of(secret, value, store_type="file", **more):
        return {"target_provider_type": store_type, "target_secret_ref": secret, "key_values": {"PASSWORD": value}, "justification": "a test", **more}

    def submit(self, *change, **more):
        return self.ask(201, "developer", "POST /requests", self.change_of(*change, **more))["id"]

    def approved(self, *change, **more):
        request = self.submit(*change, **more)
        self.ask(200, "approver", f"POST /requests/{request}/approve", {})
        return request

    def status(self, request):
        return self.sql(f"SELECT status FROM access_requests WHERE id = '{request}'")

    def wait_until(self, request, status):
        wait_for(lambda: self.status(request) == status, lambda: f"the request is {status}, not {self.status(request)}")

    def alarms(self):
        return self.sql(f"SELECT action FROM audit_events WHERE action IN ('{RESTORED}', '{SUSPECTED}') ORDER BY occurred_at").split()

    def wait_for_metric(self, kind, count):
        line = f'sb_database_rewinds{{kind="{kind}"}} {count}\n'.encode()
        wait_for(lambda: line in call("GET", f"http://127.0.0.1:{self.port}/metrics")[1], f"the metrics have {line!r}")

    def wait_for_sweep(self):
        """Waits until the server has read the newest audit event."""
        def sweeps():
            text = call("GET", f"http://127.0.0.1:{self.port}/metrics")[1].decode()
            found = re.search(r'sb_sweeper_runs_total{outcome="success",task="rewind-watch"} (\d+)', text)
            return int(found[1]) if found else 0
        before = sweeps()
        wait_for(lambda: sweeps() >= before + 2, "the server has swept")

    def write_twice(self, waiting):
        """Lets the agent write the waiting change and a newer one."""
        self.agent = self.start_agent(NEW, self.identity)
        self.wait_until(waiting, "executed")
        self.wait_until(self.approved("app/db", "newest"), "executed")

    def assert_nothing_was_closed(self, pending):
        self.assertEqual(self.ask(200, "developer", f"GET /requests/{pending}")["status"], "pending")

    def fail_over(self):
        self.database.crash(PRIMARY)
        self.database.start(COPY)
        self.database.promote()


class RunningServer(RewindTest):
    def test_lagging_replica_is_recovered_once_by_two_servers(self):
        first = self.port
        second = self.start(NEW)
        self.port = first
        kill(self.agent)
        waiting, pending = self.approved("app/db", "older"), self.submit("app/other", "pending")
        self.database.start_replica()
        self.database.stop(COPY)
        self.write_twice(waiting)
        # The first server's cache of events is now far ahead of the replica.
        self.sql("SELECT 'SELECT pg_current_xact_id()' FROM generate_series(1, 500) \\gexec")
        with self.events():
            pass
        # The second server has written nothing, so only a sweep shows it the events that will be lost.
        self.port = second
        self.wait_for_sweep()
        self.fail_over()

        # Even the first call after the failover must find its login ended.
        for self.port in (second, first):
            self.ask(401, "developer", "GET /requests")
        self.assertEqual((self.status(waiting), self.status(pending), self.alarms()), ("expired", "expired", [RESTORED]))
        self.wait_for_metric("certain", 1)
        self.assertIn("has gone back to an earlier state", self.servers[first].read_log() + self.servers[second].read_log())

        self.log_in("approver", "developer")
        with self.events() as stream:
            request = self.approved("app/other", "afterwards")
            wait_for(lambda: request.encode() in stream.readline(), "the stream has the new request", pause=0)
        self.wait_until(request, "executed")
        self.assertEqual(self.secret("app/db"), {"PASSWORD": "newest"})
        self.stop(first)
        self.stop(second)
        self.start_again()
        self.assertEqual(self.alarms(), [RESTORED])

    @contextlib.contextmanager
    def events(self):
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE_SECONDS)) as connection:
            connection.request("GET", "/api/v1/events", headers=self.headers["developer"] | {"Accept": "text/event-stream"})
            response = connection.getresponse()
            self.assertEqual(response.status, 200)
            yield response

    def test_one_lost_event_is_enough(self):
        pending = self.submit("app/db", "withdrawn")
        self.database.start_replica()
        self.database.stop(COPY)
        self.ask(200, "developer", f"POST /requests/{pending}/cancel", {})
        self.fail_over()
        self.ask(401, "approver", f"POST /requests/{pending}/approve", {})

    def test_lost_event_of_another_program_is_noticed(self):
        self.database.start_replica()
        self.database.stop(COPY)
        self.database.add_user("late@example.org", "developer")
        self.wait_for_sweep()
        self.fail_over()
        self.ask(401, "developer", "GET /requests")

    def test_nothing_is_closed_if_nothing_is_lost(self):
        kill(self.agent)
        pending, unprotected = self.submit("app/db", "pending"), self.approved("app/new", "waiting")
        for stop in (self.database.stop, self.database.crash):
            stop(PRIMARY)
            self.database.start(PRIMARY)
            self.assert_nothing_was_closed(pending)
        self.database.start_replica()
        self.database.wait_for_replica()
        self.database.stop(PRIMARY)
        self.database.promote()
        self.assert_nothing_was_closed(pending)

        # This server starts right away, and relies on the running one.
        self.start(NEW)
        self.assertEqual((self.status(unprotected), self.alarms()), ("approved", []))

    def test_crash_loses_nothing_although_commits_are_asynchronous_by_default(self):
        kill(self.agent)
        self.database.stop(PRIMARY)
        self.database.start(PRIMARY, "synchronous_commit=off", "wal_writer_delay=10s")
        pending = self.submit("app/db", "pending")
        self.database.crash(PRIMARY)
        self.database.start(PRIMARY)
        self.assert_nothing_was_closed(pending)

    def test_archived_event_is_not_a_lost_one(self):
        kill(self.agent)
        self.wait_for_sweep()
        # Keep the server from reading the archive's own event before it reconnects.
        self.sql("ALTER ROLE upgraded_app NOLOGIN; SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'upgraded_app'")
        wait_for(lambda: not self.sql("SELECT 1 FROM pg_stat_activity WHERE usename = 'upgraded_app'"), "the server is disconnected")
        self.move_times("interval '-3 years'")
        self.database.run_command("archive", "--before", time.strftime("%F", time.gmtime(time.time() - 400 * 86400)),
                                  "--file", f"{self.folder}/old.jsonl.gz")
        self.assertEqual(self.sql("SELECT action FROM audit_events"), "archive.create")
        self.sql("ALTER ROLE upgraded_app LOGIN")
        self.wait_for_sweep()
        self.assertEqual(self.alarms(), [])


class StartingServer(RewindTest):
    def test_clean_restart_closes_nothing(self):
        kill(self.agent)
        unprotected = self.approved("app/new", "waiting")
        self.stop(self.port)
        self.database.stop(PRIMARY)
        self.database.start(PRIMARY)
        self.start_again()
        self.assertEqual((self.status(unprotected), self.alarms()), ("approved", []))

    def test_power_failure_only_closes_unprotected_changes(self):
        custom = self.create_agent("vault")
        self.ask(204, "vault", f"POST /agents/{custom['id']}/heartbeat", {"abilities": ["versions"]})
        self.wait_until(self.approved("app/cache", "first"), "executed")
        kill(self.agent)
        tomorrow = time.strftime("%FT%TZ", time.gmtime(time.time() + 86400))
        pending, scheduled = self.submit("app/pending", "later"), self.approved("app/scheduled", "later", not_before=tomorrow)
        protected, unknown_base = self.approved("app/db", "second"), self.approved("app/new", "first")
        unchecked = self.approved("app/db", "second", "vault")
        self.sql(f"""UPDATE secrets SET version = '1', status = 'present', known_since = now()
                     WHERE id = (SELECT secret_id FROM access_requests WHERE id = '{unchecked}')""")
        changes = [self.change_of(secret, "together") for secret in ("app/cache", "app/unknown")]
        members = [member["id"] for member in self.ask(201, "developer", "POST /request-sets", {"type": "patch", "requests": changes})]
        for member in members:
            self.ask(200, "approver", f"POST /requests/{member}/approve", {})
        self.servers[self.port].kill()
        self.database.crash(PRIMARY)
        self.database.start(PRIMARY)
        self.start_again()

        self.assert_nothing_was_closed(pending)
        self.assertEqual((self.status(scheduled), self.status(protected)), ("approved", "approved"))
        for request in (unknown_base, unchecked, *members):
            shown = self.ask(200, "developer", f"GET /requests/{request}")
            self.assertEqual((shown["status"], shown["outcome"]), ("expired", "unknown"))
            self.assertIn("may already have run", shown["progress_text"])
        self.assertIn("Closed 4 approved changes", self.servers[self.port].read_log())
        self.start_agent(NEW, self.identity)
        self.wait_until(protected, "executed")

        self.stop(self.port)
        self.start_again()
        self.assertEqual(self.alarms(), [SUSPECTED])

    def test_point_in_time_recovery_overwrites_nothing(self):
        self.database.take_base_backup()
        kill(self.agent)
        protected, unprotected = self.approved("app/db", "older"), self.approved("app/new", "older")
        pending = self.submit("app/other", "pending")
        # The lock keeps the server's background work from adding an event between the two statements.
        last_kept = self.sql("""BEGIN; LOCK audit_events IN SHARE MODE; SELECT max(occurred_at) FROM audit_events;
                                SELECT pg_create_restore_point('earlier'); COMMIT""").splitlines()[0]
        self.write_twice(protected)
        self.wait_until(self.approved("app/new", "newest"), "executed")
        self.stop(self.port)
        self.database.stop(PRIMARY)
        self.database.recover_to("earlier")
        self.start_again()

        self.wait_until(protected, "failed")
        self.assertEqual((self.status(unprotected), self.alarms()), ("expired", [SUSPECTED]))
        self.assertEqual([self.secret(name) for name in ("app/db", "app/new")], [{"PASSWORD": "newest"}] * 2)
        self.assertIn("sb-server recover", self.servers[self.port].read_log())
        self.wait_for_metric("possible", 1)

        self.stop(self.port)
        self.database.run_command("recover")
        self.start_again()
        self.wait_for_metric("possible", 0)
        self.assertEqual((self.status(pending), self.alarms()), ("expired", [SUSPECTED, RESTORED]))
        # The lost period begins at the restore point, although the server has written events since.
        self.assertEqual(self.sql(f"SELECT (metadata ->> 'last_event_at')::timestamptz FROM audit_events WHERE action = '{RESTORED}'"), last_kept)

    def test_dump_that_was_loaded_by_hand_is_suspected(self):
        self.stop(self.port)
        dump = run(["pg_dump", self.database.url()]).stdout
        self.database.name = "loaded"
        self.database.create()
        psql(self.database.url(), dump)
        self.start_again()
        self.assertEqual(self.alarms(), [SUSPECTED])


if __name__ == "__main__":
    unittest.main(verbosity=2)
