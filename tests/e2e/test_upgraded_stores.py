#!/usr/bin/env python3
"""The databases of all releases, with their stores in three shapes: each request belongs to the right store after the upgrade."""

import contextlib
import json
import subprocess
import unittest
from concurrent.futures import ThreadPoolExecutor

from harness import SOURCE, call, wait_for
from released_server import NEW, DatabaseTest

DUMPS = {"0.1.0": "database.sql", "0.2.0": "0.2.0.sql", "0.3.0": "0.3.0.sql", "0.4.0": "0.4.0.sql", "0.5.0": "0.5.0.sql"}
SECRET = "s" * 43
TYPES = ("file", "vault")


def released_file(name):
    with open(f"{SOURCE}/tests/e2e/released/{name}", encoding="utf-8") as file:
        return file.read()


class Shapes:
    """The tests for one release. In its dump, no request for files or Vault names a store."""
    version = None

    def setUp(self):
        super().setUp()
        self.sql(self.dump_text())
        self.move_times("now() - (SELECT max(occurred_at) FROM audit_events)")
        self.agents = dict(line.split("|") for line in self.sql(f"""
            UPDATE agents SET secret_hash = sha256('{SECRET}'), last_seen_at = now() WHERE scope_providers[1] IN {TYPES}
            RETURNING scope_providers[1], id""").splitlines())
        self.due = self.sql(f"SELECT request_id FROM sync_jobs WHERE status = 'queued' AND created_at < now() AND scope_provider IN {TYPES}").split()
        self.assertTrue(self.due)
        self.executed = self.sql("SELECT count(*) FROM access_requests WHERE status = 'executed'")
        for kind, agent in self.agents.items():
            self.has_reported(kind, agent, "")

    def dump_text(self):
        return released_file(DUMPS[self.version])

    @staticmethod
    def stores(kind, name):
        return [{"provider_type": kind} | ({"cluster_name": name, "serves_scope": True} if name else {})]

    def has_reported(self, kind, agent, name):
        """Leaves what a heartbeat has left in this release."""
        if self.version != "0.1.0":
            self.sql(f"UPDATE agents SET stores = '{json.dumps(self.stores(kind, name))}' WHERE id = '{agent}'")
        if self.version == "0.4.0":
            self.sql(f"""INSERT INTO stores (provider_type, name, created_at)
                         SELECT '{kind}', '{name}', {'now()' if name else 'created_at'} FROM agents WHERE id = '{agent}';
                         INSERT INTO secrets (cluster_name, provider_type, secret_ref)
                         SELECT '{name}', provider_type, secret_ref FROM secrets WHERE provider_type = '{kind}' AND '{name}' <> ''
                         ON CONFLICT DO NOTHING""")

    def add_agent(self, kind, name):
        agent = self.sql(f"""INSERT INTO agents (name, scope_providers, scope_clusters, secret_hash, last_seen_at)
                             VALUES ('{kind}-{name}', '{{{kind}}}', '{{{name}}}', sha256('{SECRET}'), now()) RETURNING id""")
        self.has_reported(kind, agent, name)
        return agent

    def upgrade(self):
        output = self.migrate(NEW)
        keys = json.loads(released_file("keys.json")) if self.version == "0.1.0" else {}
        self.start(NEW, **{name: keys[name] for name in keys.keys() & {"SB_JWT_SECRET", "SB_WRAP_MASTER_KEY"}})
        return output

    def claimed_by(self, kind, agent, name):
        """Returns the request and the store's name of each job that the agent gets."""
        report = {"stores": self.stores(kind, name), "abilities": ["versions", "generate", "remove", "undo"]}
        jobs = []
        while True:
            status, text = call("POST", f"http://127.0.0.1:{self.port}/api/v1/agents/{agent}/jobs/claim", report, {"X-Agent-Secret": SECRET})
            if status != 200:
                self.assertEqual(status, 204, text)
                return jobs
            payload = json.loads(text)["payload"]
            jobs += [(payload["request_id"], payload.get("cluster_name", ""))] if "request_id" in payload else []

    def assert_all_belongs_to(self, name, stores):
        jobs = [job for kind, agent in self.agents.items() for job in self.claimed_by(kind, agent, name)]
        self.assertCountEqual(jobs, [(request, name) for request in self.due])
        self.assertEqual(self.sql("SELECT name FROM stores WHERE provider_type = 'file' ORDER BY name").split(), stores)
        self.assertEqual(self.sql(f"""
            SELECT count(*) FILTER (WHERE r.status = 'executed'), count(*) FILTER (WHERE st.name IS DISTINCT FROM '{name or "default"}')
            FROM access_requests r JOIN secrets s ON s.id = r.secret_id LEFT JOIN stores st ON st.id = r.store_id AND st.id = s.store_id
            WHERE r.status IN ('executed', 'approved') AND r.target_provider_type IN {TYPES}"""), f"{self.executed}|0")

    def test_single_unnamed_store_keeps_all_requests(self):
        self.assertIn("older-versions.md", self.upgrade())
        self.assert_all_belongs_to("", ["default"])

    def test_unnamed_store_is_merged_into_its_later_name(self):
        for kind, agent in self.agents.items():
            self.has_reported(kind, agent, "prod")
        self.upgrade()
        self.assert_all_belongs_to("prod", ["prod"])
        self.assertEqual(self.sql("SELECT FROM secrets WHERE merged_into IS NULL GROUP BY provider_type, secret_ref HAVING count(*) > 1"), "")

    def test_named_store_does_not_get_jobs_of_unnamed_store(self):
        others = {kind: self.add_agent(kind, "dev") for kind in self.agents}
        self.upgrade()
        for kind, agent in others.items():
            self.assertEqual(self.claimed_by(kind, agent, "dev"), [])
        self.assert_all_belongs_to("", ["default", "dev"])


class Version1(Shapes, DatabaseTest):
    version = "0.1.0"

    def dump_text(self):
        """Takes out the only discovery, which has needed the name `main`. tst_released_data has the dump as it is."""
        return super().dump_text().replace("'discovery.upsert'", "'discovery.other'") + """
            DELETE FROM public.secrets;
            DELETE FROM public.sync_jobs WHERE job_type = 'discover';
            UPDATE public.access_requests SET cluster_name = NULL;
            UPDATE public.sync_jobs SET scope_cluster = NULL, agent_scope = agent_scope - 'cluster_name';"""


class Version2(Shapes, DatabaseTest):
    version = "0.2.0"


class Version3(Shapes, DatabaseTest):
    version = "0.3.0"


class Version4(Shapes, DatabaseTest):
    version = "0.4.0"

    def has_served(self, name):
        """The agent for Vault, which has no name, has executed a change for this name. Its undo waits."""
        self.sql(f"""UPDATE access_requests SET cluster_name = '{name}' WHERE target_provider_type = 'vault';
                     UPDATE sync_jobs SET scope_cluster = '{name}' WHERE scope_provider = 'vault';
                     UPDATE secrets SET cluster_name = '{name}' WHERE provider_type = 'vault'""")

    def test_name_used_by_past_jobs_becomes_store_alias(self):
        self.has_served("eu-1")
        self.add_agent("vault", "dev")
        self.upgrade()
        self.assert_all_belongs_to("", ["default"])

    def test_name_used_by_rule_requires_manual_merge(self):
        self.has_served("prod")
        self.sql("""INSERT INTO policy_rules (name, selector, workflow_id)
                    SELECT 'prod', '{"provider_type": "vault", "cluster_name": "prod"}', id FROM workflow_definitions WHERE is_default""")
        self.upgrade()
        self.assertEqual(self.claimed_by("vault", self.agents["vault"], ""), [])
        self.log_in("admin")
        store = self.sql("SELECT id FROM stores WHERE provider_type = 'vault' AND name = 'default'")
        self.ask(200, "admin", f"PUT /stores/{store}/name", {"name": "prod", "merge": True})
        self.assertEqual(len(self.claimed_by("vault", self.agents["vault"], "")), 1)

    def add_misnamed_agent(self):
        """An agent that was created for `dev` reports `prod`."""
        agent = self.add_agent("vault", "dev")
        self.sql(f"UPDATE agents SET stores = '{json.dumps(self.stores('vault', 'prod'))}' WHERE id = '{agent}'")
        return agent

    def served_after(self, agent, name):
        """Returns the stores that the agent serves after it has reported this name, and its note."""
        self.claimed_by("vault", agent, name)
        return self.sql(f"SELECT ARRAY(SELECT name FROM served_stores WHERE agent_id = a.id), store_note FROM agents a WHERE id = '{agent}'")

    def test_misnamed_agent_keeps_store_until_its_name_is_corrected(self):
        agent = self.add_misnamed_agent()
        self.upgrade()
        self.assertRegex(self.served_after(agent, "prod"),
                         r"^\{dev\}\|It reports the name “prod” but receives jobs for the vault store “dev”")
        for other in ("stage", ""):
            self.assertRegex(self.served_after(agent, other), r"^\{\}\|It receives no jobs")
        self.assertRegex(self.served_after(agent, "prod"), r"^\{dev\}")
        self.assertEqual(self.served_after(agent, "dev"), "{dev}|")
        self.assertRegex(self.served_after(agent, "prod"), r"^\{\}")

    def test_misnamed_agent_loses_store_once_its_name_is_taken(self):
        agent = self.add_misnamed_agent()
        self.upgrade()
        self.assertRegex(self.served_after(agent, "prod"), r"^\{dev\}")
        self.sql("INSERT INTO stores (provider_type, name) VALUES ('vault', 'prod')")
        self.assertRegex(self.served_after(agent, "prod"), r"^\{\}\|It receives no jobs")

    def test_agent_reporting_another_stores_name_gets_no_jobs(self):
        agent = self.add_misnamed_agent()
        self.add_agent("vault", "prod")
        self.upgrade()
        self.assertEqual(self.sql(f"SELECT name FROM served_stores WHERE agent_id = '{agent}'"), "")
        for name in ("", "prod"):
            self.assertRegex(self.served_after(agent, name), r"^\{\}\|It receives no jobs")
        self.assertEqual(self.served_after(agent, "dev"), "{dev}|")

    def test_agents_reporting_no_store_name_keep_their_stores(self):
        single, unnamed = self.add_agent("vault", "dev"), self.agents["vault"]
        self.sql(f"""UPDATE agents SET stores = '{json.dumps(self.stores("vault", ""))}' WHERE id = '{single}';
                     UPDATE agents SET scope_clusters = '{{eu,us}}' WHERE id = '{unnamed}'""")
        self.upgrade()
        self.assertRegex(self.served_after(single, ""), r"^\{dev\}\|It reports no name")
        self.assertEqual(self.served_after(unnamed, ""), "{default}|")

    def has_served_beside_prod(self, name):
        """The agent for Vault has executed a change for this name, and now reports only `prod`."""
        self.has_served(name)
        self.sql(f"""UPDATE agents SET stores = '{json.dumps(self.stores("vault", "prod"))}' WHERE id = '{self.agents["vault"]}';
                     UPDATE stores SET name = 'prod' WHERE provider_type = 'vault'""")

    def has_forgotten(self, name):
        self.sql(f"""INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
                     VALUES ('system', 'store.delete', 'store:' || gen_random_uuid(), 'success', gen_random_uuid(),
                             '{json.dumps({"provider_type": "vault", "name": name})}')""")

    def assert_change_ends_in(self, store):
        """`store` is the name and whether it is forgotten. The secret of the change must lie there, too."""
        self.migrate(NEW)
        self.assertEqual(self.sql("""
            SELECT coalesce(st.name || ' ' || st.is_forgotten, 'no store'), r.store_id IS NOT DISTINCT FROM s.store_id
            FROM access_requests r JOIN secrets s ON s.id = r.secret_id LEFT JOIN stores st ON st.id = r.store_id
            WHERE r.status = 'executed' AND r.target_provider_type = 'vault'"""), f"{store}|t")

    def test_past_change_stays_assigned_to_deleted_store(self):
        self.has_served_beside_prod("dev")
        self.has_forgotten("dev")
        self.assert_change_ends_in("dev true")

    def test_forgotten_store_does_not_become_alias(self):
        self.has_served("dev")
        self.has_forgotten("dev")
        self.assert_change_ends_in("dev true")

    def test_change_with_unknown_store_name_is_not_assigned_to_sole_store(self):
        self.has_served_beside_prod("dev")
        self.assert_change_ends_in("no store")

    def test_change_with_unknown_store_name_is_unassigned_with_several_stores(self):
        self.has_served_beside_prod("dev")
        self.add_agent("vault", "test")
        self.assert_change_ends_in("no store")

    def test_change_with_store_name_in_agent_scope_goes_to_agents_store(self):
        self.has_served_beside_prod("eu")
        self.sql(f"UPDATE agents SET scope_clusters = '{{prod,eu}}' WHERE id = '{self.agents['vault']}'")
        self.assert_change_ends_in("prod false")

    def test_change_is_assigned_to_store_of_agent_that_wrote_it(self):
        """The store without a name has become `dev` beside `prod`, and was forgotten. So its secret has got the name `prod`."""
        self.add_agent("vault", "prod")
        self.sql(f"""UPDATE agents SET stores = '{json.dumps(self.stores("vault", "dev"))}' WHERE id = '{self.agents["vault"]}';
                     UPDATE stores SET name = 'dev' WHERE provider_type = 'vault' AND name = '';
                     DELETE FROM secrets WHERE cluster_name = 'prod';
                     UPDATE secrets SET cluster_name = 'prod' WHERE provider_type = 'vault'""")
        self.upgrade()
        self.assertEqual(self.sql("""SELECT s.cluster_name FROM access_requests r JOIN secrets s ON s.id = r.secret_id AND s.store_id = r.store_id
                                     WHERE r.status = 'executed'"""), "dev")
        self.assertEqual(self.claimed_by("vault", self.sql("SELECT id FROM agents WHERE name = 'vault-prod'"), "prod"), [])


class Version5(Shapes, DatabaseTest):
    version = "0.5.0"

    def has_reported(self, kind, agent, name):
        """This release links a new agent to a new store. It gives the first name of an agent to the store that the agent has."""
        super().has_reported(kind, agent, name)
        store = self.sql(f"SELECT store_id FROM store_agents WHERE agent_id = '{agent}'") or self.sql(
            f"INSERT INTO stores (provider_type, name) VALUES ('{kind}', '{name}') RETURNING id")
        self.sql(f"""UPDATE stores SET name = '{name}' WHERE id = '{store}';
                     UPDATE agents SET linked_stores = stores, linked_at = now() WHERE id = '{agent}';
                     DELETE FROM store_agents WHERE agent_id = '{agent}';
                     INSERT INTO store_agents (agent_id, store_id, reported_name, meant_name, takes_scope)
                     VALUES ('{agent}', '{store}', '{name}', '{name}', {bool(name)})""")


class ProtectedFolder(DatabaseTest):
    def test_protection_created_by_each_release_can_be_removed(self):
        for version in ("0.5.0", "0.6.0", "0.7.0", "0.8.0", "0.9.0", "0.10.0"):
            self.database = self.create_database()
            self.sql(released_file(f"{version}.sql"))
            is_edited = version == "0.6.0"
            self.sql(f"UPDATE environments SET type = 'prod', revision = revision + 1 WHERE {is_edited}")
            self.move_times("now() - (SELECT max(occurred_at) FROM audit_events)")
            self.migrate(NEW)
            # `protect` has added a watch since 0.8.0. An upgrade adds none.
            self.assertEqual(self.sql("SELECT count(*) FROM environment_watches"), "0" if version in ("0.5.0", "0.6.0", "0.7.0") else "1")
            port = self.start(NEW)
            self.log_in("admin")
            for request in self.sql("SELECT id FROM access_requests JOIN protections ON role_id = approver_role_id WHERE status = 'pending'").split():
                self.log_in("developer")
                self.ask(200, "developer", f"POST /requests/{request}/cancel", {})
            body = {"folder": "eu:shop/prod/", "weaken": True}
            if is_edited:
                self.assertIn("changed manually",
                              self.ask(409, "admin", "POST /protections/remove", body | {"environment": True})["detail"])
            self.ask(200, "admin", "POST /protections/remove", body | {"environment": not is_edited})
            self.assertEqual(self.sql("SELECT count(*) FROM roles WHERE name ~ 'shop/prod'"), "0")
            self.stop(port)


class Merge(DatabaseTest):
    def setUp(self):
        super().setUp()
        self.install(NEW)
        self.start(NEW)
        self.log_in("developer")

    @contextlib.contextmanager
    def merge_runs(self):
        with subprocess.Popen(self.database.psql_command(), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as merge:
            print("BEGIN; SELECT 'held' FROM pg_advisory_xact_lock(hashtextextended('names of stores', 0));", file=merge.stdin, flush=True)
            self.assertEqual(merge.stdout.readline(), "held\n")
            yield
            merge.communicate("COMMIT;")

    def somebody_waits(self):
        return self.sql("SELECT pid FROM pg_stat_activity WHERE datname = current_database() AND wait_event = 'advisory'")

    def test_submission_waits_for_running_store_merge(self):
        with ThreadPoolExecutor() as calls:
            with self.merge_runs():
                submission = calls.submit(self.submit, "db", key_values={"K": "v"})
                wait_for(lambda: submission.done() or self.somebody_waits(), "the submission waits")
                self.assertFalse(submission.done())
            self.assertEqual(self.status_of(submission.result()), "pending")


if __name__ == "__main__":
    unittest.main()
