#!/usr/bin/env python3
"""A role that a workflow or an open request needs is not deleted, also if that use begins during the deletion."""

import contextlib
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor

from harness import wait_for
from released_server import NEW, DatabaseTest

NO_ROLE = "00000000-0000-0000-0000-000000000000"


class RoleDeletion(DatabaseTest):
    def setUp(self):
        super().setUp()
        self.install(NEW)
        self.start(NEW, SB_WORKER_REQUESTS_EXPIRED_INTERVAL="1h", SB_WORKER_WRAPS_EXPIRED_INTERVAL="1h")
        self.log_in("admin", "developer")
        self.role = self.ask(201, "admin", "POST /roles", {"name": "security", "permissions": ["secret.approve"]})["id"]
        self.grant("approver", "security")
        self.groups = [{"role_id": self.role, "min_approvers": 1}]
        self.calls = self.enterContext(ThreadPoolExecutor())

    @contextlib.contextmanager
    def transaction(self, statement):
        """Runs the statement, and commits at the end of the block."""
        with subprocess.Popen(self.database.psql_command(), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as psql:
            print(f"BEGIN; {statement}; SELECT 'done';", file=psql.stdin, flush=True)
            self.assertEqual(psql.stdout.readline(), "done\n")
            yield
            psql.communicate("COMMIT;")

    def start_and_see_wait(self, function, *arguments, **keywords):
        """Returns the future of a call that waits for a lock."""
        waiting = "SELECT count(*) FROM pg_stat_activity WHERE datname = current_database() AND wait_event_type = 'Lock'"
        before = int(self.sql(waiting))
        future = self.calls.submit(function, *arguments, **keywords)
        wait_for(lambda: future.done() or int(self.sql(waiting)) > before, "the call waits")
        if future.done():
            self.fail(f"the call has ended without a wait: {future.exception() or future.result()}")
        return future

    def delete(self, expected):
        self.ask(expected, "admin", f"DELETE /roles/{self.role}")

    def test_role_used_by_workflow_or_open_request_cannot_be_deleted(self):
        for use, no_use in (({"further_groups": self.groups}, {"further_groups": []}),
                            ({"emergency_role_id": self.role}, {"emergency_role_id": NO_ROLE})):
            self.edit_workflow(**use)
            self.delete(409)
            request = self.submit("db", key_values={"K": "v"})
            self.edit_workflow(**no_use)
            self.delete(409)
            self.ask(200, "developer", f"POST /requests/{request}/cancel")
        self.delete(204)

    def test_role_deletion_waits_for_concurrent_submission_and_fails(self):
        self.edit_workflow(further_groups=self.groups)
        self.sql("""CREATE FUNCTION hold_commit() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN PERFORM pg_advisory_xact_lock(1); RETURN NULL; END';
                    CREATE CONSTRAINT TRIGGER hold_commit AFTER INSERT ON access_requests INITIALLY DEFERRED
                        FOR EACH ROW EXECUTE FUNCTION hold_commit()""")
        with self.transaction("DO 'BEGIN PERFORM pg_advisory_xact_lock(1); END'"):
            submission = self.start_and_see_wait(self.submit, "db", key_values={"K": "v"})
            self.edit_workflow(further_groups=[])
            deletion = self.start_and_see_wait(self.delete, 409)
        self.assertEqual(self.status_of(submission.result()), "pending")
        deletion.result()

    def test_submission_waits_for_concurrent_role_deletion_and_fails(self):
        self.edit_workflow(further_groups=self.groups)
        with self.transaction(f"UPDATE workflow_definitions SET further_groups = '[]'; DELETE FROM roles WHERE id = '{self.role}'"):
            submission = self.start_and_see_wait(self.ask, 409, "developer", "POST /requests", {
                "target_provider_type": "file", "target_secret_ref": "db", "justification": "test", "key_values": {"K": "v"}})
        submission.result()

    def test_deletion_waits_for_concurrent_workflow_edit(self):
        with self.transaction("LOCK TABLE audit_events IN SHARE MODE"):
            edit = self.start_and_see_wait(self.edit_workflow, further_groups=self.groups)
            deletion = self.start_and_see_wait(self.delete, 409)
        edit.result()
        deletion.result()


if __name__ == "__main__":
    unittest.main()
