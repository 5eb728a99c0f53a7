#!/usr/bin/env python3
"""The upgrade that names every store: no open request ends up with another store or other rules."""

import json
import pathlib
import unittest

from harness import SOURCE
from released_server import NEW, DatabaseTest

DUMPS = pathlib.Path(f"{SOURCE}/tests/e2e/released")
# The upgrade also withdraws this request. test_whole_sets_upgrade.py covers that.
INCOMPLETE_SET = json.loads((DUMPS / "0.10.0.json").read_text("utf-8"))["incomplete_set"]
RULE = ("policy_id", "workflow_id", "min_approvers", "approver_role_id", "allow_self_approval", "further_groups", "project_id", "environment")


class UpgradeTest(DatabaseTest):
    def load(self, dump):
        self.database = self.create_database()
        self.sql(dump.read_text("utf-8"))

    def rows(self, table):
        """Returns all rows of a table or view, which older releases may lack."""
        if not self.sql(f"SELECT to_regclass('{table}')"):
            return []
        return json.loads(self.sql(f"SELECT coalesce(jsonb_agg(t), '[]') FROM {table} t"))

    def requests(self):
        """Returns each request with the names by which rules know its store, by ID. The empty name stands for none."""
        names = self.rows("store_names")
        return {row["id"]: (row, {each["name"] for each in names if each["store_id"] == row.get("store_id")} or {row["cluster_name"] or ""})
                for row in self.rows("access_requests")}

    def names_in_rules(self):
        """Returns the store types and names that rules use. A rule without a type is for all of them."""
        scopes = [row["selector"] for row in self.rows("policy_rules")] + [row["scope"] for row in self.rows("user_roles") + self.rows("group_roles")]
        scopes += self.rows("environment_targets")
        return {(scope.get("provider_type"), scope["cluster_name"]) for scope in scopes if scope.get("cluster_name")}

    def migrate_and_compare(self, failing=()):
        """Migrates, and checks each request that was open. Only those in `failing` may end."""
        before = {each: (row, names) for each, (row, names) in self.requests().items()
                  if row["status"] in ("pending", "approved") and each != INCOMPLETE_SET}
        in_rules = self.names_in_rules()
        self.assertTrue(before)
        self.migrate(NEW)
        after = self.requests()
        jobs = {row["id"]: row for row in self.rows("sync_jobs")}
        self.assertEqual(self.names_in_rules(), in_rules)
        self.assertEqual({each for each, (old, _) in before.items() if after[each][0]["status"] != old["status"]}, set(failing))
        for each in before.keys() - set(failing):
            (old, old_names), (new, names) = before[each], after[each]
            self.assertIsNotNone(new["store_id"], old)
            self.assertIn(old.get("store_id"), (None, new["store_id"]))
            self.assertLessEqual(old_names, names)
            self.assertFalse({(kind, name) for kind in (None, new["target_provider_type"]) for name in names - old_names} & in_rules)
            self.assertEqual({key: new[key] for key in RULE if key in old}, {key: old[key] for key in RULE if key in old})
            if old.get("order_text"):
                self.assertEqual((new["order_text"], new["cluster_name"]), (old["order_text"], old["cluster_name"]))
            if new["job_id"]:
                self.assertEqual(jobs[new["job_id"]]["store_id"], new["store_id"])
        self.assertEqual(self.sql("""SELECT r.id FROM access_requests r JOIN secrets s ON s.id = r.secret_id
                                     WHERE r.status IN ('pending', 'approved') AND s.store_id IS DISTINCT FROM r.store_id"""), "")


class EveryRelease(UpgradeTest):
    def test_open_requests_keep_their_stores_and_rules(self):
        for dump in sorted(DUMPS.glob("*.sql")):
            with self.subTest(dump.name):
                self.load(dump)
                self.migrate_and_compare()


class LastUnnamedStores(UpgradeTest):
    """Starts from the dump of 0.10.0, whose stores for files and Vault have no name."""

    def setUp(self):
        super().setUp()
        self.load(DUMPS / "0.10.0.sql")

    def store_names(self, kind):
        return self.sql(f"SELECT string_agg(name || ' ' || sb_store_names(id), '; ' ORDER BY name) FROM stores WHERE provider_type = '{kind}'")

    def add_policy(self, **selector):
        self.sql(f"""INSERT INTO policy_rules (name, selector, workflow_id)
                     SELECT gen_random_uuid(), '{json.dumps(selector)}', id FROM workflow_definitions WHERE is_default""")

    def waiting_for(self, name):
        """Turns the approved change in Vault into one that has no store yet, and returns its ID."""
        request = self.sql("SELECT id FROM access_requests WHERE status = 'approved' AND target_provider_type = 'vault'")
        self.sql(f"""WITH secret AS (INSERT INTO secrets (provider_type, cluster_name, secret_ref, status)
                                     VALUES ('vault', '{name}', 'waiting', 'unknown') RETURNING id),
                     job AS (UPDATE sync_jobs SET store_id = NULL, secret_id = (TABLE secret) WHERE request_id = '{request}')
                     UPDATE access_requests SET store_id = NULL, secret_id = (TABLE secret), cluster_name = nullif('{name}', ''),
                                                effective_ref = 'waiting', undoes_id = NULL
                     WHERE id = '{request}'""")
        return request

    def assert_failed(self, request):
        self.assertRegex(self.sql(f"""SELECT r.status, j.status, r.failure_reason FROM access_requests r JOIN sync_jobs j ON j.id = r.job_id
                                      WHERE r.id = '{request}'"""), r"^failed\|expired\|No action was taken")
        self.assertEqual(self.sql(f"""SELECT metadata ->> 'target' FROM audit_events
                                      WHERE action = 'request.transition' AND correlation_id = '{request}' ORDER BY seq DESC LIMIT 1"""), "failed")

    def test_store_gets_no_name_that_a_rule_or_agent_uses(self):
        self.add_policy(provider_type="file", cluster_name="default")
        self.sql("INSERT INTO agents (name, secret_hash, scope_providers, scope_clusters) VALUES ('new', sha256('new'), '{file}', '{default-2}')")
        self.migrate_and_compare()
        self.assertEqual(self.store_names("file"), 'default-3 ["", "default-3"]')
        self.assertEqual(self.store_names("vault"), 'default ["", "default"]')

    def test_signed_request_and_running_job_stay_as_they_are(self):
        self.sql("""UPDATE access_requests SET order_text = 'signed' WHERE target_provider_type = 'azure-kv';
                    UPDATE sync_jobs SET status = 'claimed', claimed_by = (SELECT id FROM agents WHERE name = 'vault'), claim_id = gen_random_uuid(),
                                         claimed_at = now(), claim_expires_at = now() + interval '1 hour'
                    WHERE status = 'queued' AND scope_provider = 'vault' AND request_id IS NOT NULL""")
        running = "SELECT id, claim_id, claim_expires_at, payload FROM sync_jobs WHERE status = 'claimed'"
        served = "SELECT agent_id, store_id, reported_name FROM served_stores ORDER BY 1, 2"
        claims = self.sql(running), self.sql(served)
        self.assertTrue(all(claims))
        self.migrate_and_compare()
        self.assertEqual((self.sql(running), self.sql(served)), claims)

    def test_request_for_locked_secret_keeps_the_lock_files_name_for_its_store(self):
        self.sql("""UPDATE agents SET abilities = '["orders"]' WHERE name = 'file';
                    INSERT INTO agent_locks SELECT id, '{"places": [{"provider_type": "file"}]}' FROM agents WHERE name = 'file'""")
        self.migrate_and_compare()
        self.assertEqual(self.sql("""SELECT DISTINCT target_provider_type, cluster_name FROM access_requests
                                     WHERE status IN ('pending', 'approved') AND target_provider_type IN ('file', 'vault') ORDER BY 1""").split(),
                         ["file|", "vault|default"])

    def test_additional_name_in_scope_becomes_alias(self):
        self.sql("""UPDATE agents SET scope_clusters = '{eu,eu-old,prod}' WHERE name = 'aws-sm';
                    UPDATE store_agents SET takes_scope = true""")
        self.add_policy(cluster_name="prod")
        self.migrate_and_compare()
        self.assertEqual(self.store_names("aws-sm"), 'europe ["eu", "eu-old", "europe"]')

    def test_request_without_store_gets_the_only_one(self):
        self.waiting_for("")
        self.add_policy(cluster_name="prod", secret_ref_prefix="other/")
        self.migrate_and_compare()

    def test_request_for_expected_store_waits_for_it(self):
        self.waiting_for("prod")
        self.add_policy(provider_type="vault", cluster_name="prod")
        self.migrate_and_compare()
        self.assertEqual(self.sql("SELECT provider_type, name FROM stores WHERE awaits_agent"), "vault|prod")

    def test_request_for_unknown_store_fails(self):
        request = self.waiting_for("prdo")
        self.migrate_and_compare(failing=[request])
        self.assert_failed(request)

    def test_request_fails_if_other_rules_might_apply_in_its_store(self):
        for change, selector in (("name = 'prod'", {"cluster_name": "prod"}), ("name = ''", {"cluster_name": "prod"}),
                                 ("default_mount = 'kv'", {"kv_mount": "kv"})):
            with self.subTest(change):
                self.load(DUMPS / "0.10.0.sql")
                request = self.waiting_for("")
                self.sql(f"UPDATE stores SET {change} WHERE provider_type = 'vault'")
                self.add_policy(provider_type="vault", **selector)
                self.migrate_and_compare(failing=[request])
                self.assert_failed(request)

    def pending_set(self):
        """Loads the dump again, and returns the first member of a pending set of changes and the others."""
        self.load(DUMPS / "0.10.0.sql")
        first, *rest = self.sql("""SELECT id FROM access_requests WHERE set_id = (
            SELECT set_id FROM access_requests WHERE status = 'pending' AND type = 'patch' GROUP BY 1 HAVING count(set_id) > 1 LIMIT 1)""").split()
        self.assertTrue(rest)
        return first, rest

    def assert_upgrade_stops(self, members, status, reason=""):
        self.migrate_and_compare(failing=members)
        for member in members:
            self.assertEqual(self.sql(f"""SELECT status, coalesce(reject_reason, failure_reason),
                                                 (SELECT count(encrypted_value) FROM secret_wraps WHERE request_id = r.id)
                                          FROM access_requests r WHERE id = '{member}'"""), f"{status}|{reason}|0")

    def test_rest_of_partly_ended_set_is_stopped(self):
        for status, ending in (("rejected", "was rejected"), ("expired", "expired"), ("failed", "failed")):
            with self.subTest(status):
                ended, rest = self.pending_set()
                self.sql(f"UPDATE access_requests SET status = '{status}', finished_at = now() WHERE id = '{ended}'")
                self.assert_upgrade_stops(rest, status, f"Another request in the set {ending}.")

    def test_rest_of_approved_set_is_withdrawn(self):
        withdrawn, rest = self.pending_set()
        self.sql(f"""UPDATE access_requests SET status = 'approved' WHERE set_id = (SELECT set_id FROM access_requests WHERE id = '{withdrawn}');
                     UPDATE access_requests SET status = 'cancelled', finished_at = now() WHERE id = '{withdrawn}'""")
        self.assert_upgrade_stops(rest, "cancelled")

    def test_set_is_withdrawn_if_member_was_replaced_by_request_outside_it(self):
        replaced, rest = self.pending_set()
        self.sql(f"""UPDATE access_requests SET status = 'cancelled', finished_at = now(), corrected_by_id = (
                         SELECT id FROM access_requests WHERE set_id IS NULL AND corrects_id IS NULL LIMIT 1)
                     WHERE id = '{replaced}'""")
        self.assert_upgrade_stops(rest, "cancelled")


if __name__ == "__main__":
    unittest.main()
