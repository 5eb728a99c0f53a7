"""The judge of test_plans.py, with plans that are made up."""

import json
import textwrap
import unittest

from plan_judge import Excuse, Finding, findings_of, plans_in


def node(kind, table=None, rows=0, loops=1, discarded=0, inner=()):
    return {"Node Type": kind, "Actual Rows": rows, "Actual Loops": loops, "Rows Removed by Filter": discarded, "Plans": list(inner),
            **({"Relation Name": table} if table else {})}


class Judge(unittest.TestCase):
    def test_row_counts_are_summed_over_all_loops(self):
        for root, expected in [
                (node("Seq Scan", "access_requests", rows=10_000), []),
                (node("Seq Scan", "access_requests", rows=1, discarded=10_000), [("access_requests", 10_001)]),
                (node("Limit", inner=[node("Index Scan", "scim_members", rows=300, loops=40)]), [("scim_members", 12_000)]),
                (node("Bitmap Heap Scan", "user_roles", inner=[node("BitmapAnd", inner=[node("Bitmap Index Scan", rows=11_000)])]),
                 [("user_roles", 11_000)]),
                (node("Seq Scan", "secrets", rows=50_000, discarded=100_000), []),
                (node("Nested Loop", discarded=1000, loops=101), [("Nested Loop", 101_000)])]:
            with self.subTest(root=root):
                self.assertEqual(findings_of({"Query Text": "PREPARE p_1 AS \n SELECT\n  1", "Plan": root}),
                                 [Finding("SELECT 1", *each) for each in expected])

    def test_exemption_covers_only_its_statement_table_and_row_limit(self):
        excuse, finding = Excuse("count(*)", "approvals", "A total."), Finding("SELECT count(*)", "approvals", 100_000)
        self.assertTrue(excuse.covers(finding))
        for other in ({"statement": "SELECT 1"}, {"table": "sync_jobs"}, {"rows": 100_001}):
            self.assertFalse(excuse.covers(finding._replace(**other)))

    def test_partially_logged_plan_is_buffered_until_complete(self):
        plan = {"Query Text": "SELECT 1", "Plan": node("Result")}
        entry = ("LOG:  duration: 1.5 ms  plan:\n" + textwrap.indent(json.dumps(plan, indent=2), "\t") + "\n").encode()
        plans, rest = plans_in(entry + entry[:-5])
        self.assertEqual(plans, [plan])
        self.assertEqual(plans_in(rest + entry[-5:]), ([plan], b""))


if __name__ == "__main__":
    unittest.main()
