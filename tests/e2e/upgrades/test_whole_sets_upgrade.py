#!/usr/bin/env python3
"""The upgrade that ends the sets that 0.10.0 left incomplete."""

import json
import pathlib
import unittest

from harness import SOURCE
from released_server import NEW, DatabaseTest

DUMPS = pathlib.Path(f"{SOURCE}/tests/e2e/released")
FACTS = json.loads((DUMPS / "0.10.0.json").read_text("utf-8"))
LONE = FACTS["incomplete_set"]
FIRST, SECOND = FACTS["set"]


class WholeSets(DatabaseTest):
    def setUp(self):
        super().setUp()
        self.database = self.create_database()
        self.sql((DUMPS / "0.10.0.sql").read_text("utf-8"))

    def state_of(self, request):
        """Returns the status, the size of the set and the number of stored values."""
        return self.sql(f"""SELECT status, set_size, (SELECT count(encrypted_value) FROM secret_wraps WHERE request_id = r.id)
                            FROM access_requests r WHERE id = '{request}' AND (set_id IS NULL) = (set_size IS NULL)""")

    def withdrawals(self):
        return json.loads(self.sql("""SELECT coalesce(jsonb_object_agg(correlation_id, metadata), '{}') FROM audit_events
                                      WHERE action = 'request.transition' AND actor = 'system' AND metadata ->> 'target' = 'cancelled'"""))

    def test_incomplete_set_is_withdrawn_and_complete_set_is_kept(self):
        self.assertEqual(self.state_of(LONE), "pending|2|1")
        self.migrate(NEW)
        self.assertEqual([self.state_of(each) for each in (LONE, FIRST, SECOND)], ["cancelled||0", "pending|2|1", "pending|2|1"])
        self.assertEqual(self.withdrawals(),
                         {LONE: {"target": "cancelled", "cause": "its set was never completed", "set_id": LONE, "shredded_wraps": 1}})
        self.assertEqual(self.sql(f"SELECT count(*) FROM notification_outbox WHERE request_id = '{LONE}'"), "0")

    def test_correction_does_not_count_as_a_member(self):
        self.sql(f"""UPDATE access_requests SET status = 'cancelled', finished_at = now(), corrected_by_id = '{SECOND}' WHERE id = '{FIRST}';
                     UPDATE access_requests SET corrects_id = '{FIRST}' WHERE id = '{SECOND}'""")
        self.migrate(NEW)
        self.assertEqual(self.state_of(SECOND), "cancelled||0")

    def test_read_that_needed_no_approval_is_kept(self):
        self.sql(f"""UPDATE access_requests SET type = 'read', set_size = 3 WHERE set_id = '{FIRST}';
                     UPDATE access_requests SET status = 'executed', finished_at = now() WHERE id = '{FIRST}'""")
        self.migrate(NEW)
        self.assertEqual([self.state_of(FIRST), self.state_of(SECOND)], ["executed|2|1", "cancelled|2|0"])

    def test_ended_set_only_shrinks(self):
        self.sql(f"UPDATE access_requests SET status = 'expired', finished_at = now(), set_size = 5 WHERE set_id = '{FIRST}'")
        times = f"SELECT updated_at, finished_at FROM access_requests WHERE set_id = '{FIRST}' ORDER BY id"
        before = self.sql(times)
        self.migrate(NEW)
        self.assertEqual(self.sql(f"SELECT DISTINCT status, set_size FROM access_requests WHERE set_id = '{FIRST}'"), "expired|2")
        self.assertEqual(self.sql(times), before)
        self.assertEqual(list(self.withdrawals()), [LONE])


if __name__ == "__main__":
    unittest.main()
