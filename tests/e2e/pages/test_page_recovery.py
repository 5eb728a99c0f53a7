#!/usr/bin/env python3
"""What the manual says of a restore, a snapshot, a lost key and a replica, on a trial."""

import hashlib
import json
import os
import re
import socket
import time
import unittest
import urllib.error
import urllib.request

from harness import DEADLINE_SECONDS, SOURCE, wait_for
from keys.authenticator import code_of
from manual_pages import PASSWORD, assert_shows, recipes_of
from trial_machine import TrialTest

SETTINGS = "/etc/secret-broker/server.env"
RESTORE = "systemctl stop sb-server; sb-server restore --replace --file backup.dump"
ANOTHER_KEY = "//////////////////////////////////////////8="


@unittest.skipUnless(os.geteuid() == 0, "needs root, whom PostgreSQL lets in as its administrator")
class Recovery(TrialTest):
    def setUp(self):
        super().setUp()
        self.tokens = {}

    def send(self, route, body=None, headers=None):
        method, path = route.split()
        request = urllib.request.Request(f"http://{self.address}/api/v1{path}", None if body is None else json.dumps(body).encode(),
                                         {"Content-Type": "application/json", **(headers or {})}, method=method)
        try:
            response = urllib.request.urlopen(request, timeout=DEADLINE_SECONDS)
        except urllib.error.HTTPError as refusal:
            response = refusal
        with response:
            return response.status, json.loads(response.read() or "null")

    def attempt(self, route, body=None, person="ada"):
        if person not in self.tokens:
            self.tokens[person] = self.send("POST /auth/login", {"email": f"{person}@example.org", "password": PASSWORD})[1]["token"]
        return self.send(route, body, {"Authorization": f"Bearer {self.tokens[person]}"})

    def call(self, route, body=None, person="ada"):
        status, response = self.attempt(route, body, person)
        self.assertLess(status, 300, response)
        return response

    def start_and_log_in(self):
        self.tokens = {}
        self.type("systemctl start sb-server")
        self.log_in()

    def ask(self, kind="", **body):
        place = {"target_provider_type": "file", "target_secret_ref": "app/db"}
        return self.call(f"POST /requests{kind}", {**place, "justification": "a test", **body})["id"]

    def approved(self, request):
        self.call(f"POST /requests/{request}/approve", {}, "ben")
        return request

    def executed(self, request):
        self.type(f"timeout 120 sbctl request watch {self.approved(request)}")
        return request

    def change(self, value):
        self.executed(self.ask(key_values={"PASSWORD": value}))
        self.assertEqual(self.stored(), value)

    def stored(self):
        return json.loads(self.type("cat $MACHINE/agent/secrets/app/db.json"))["PASSWORD"]

    def reveal(self, request):
        (value,) = self.call(f"GET /requests/{request}/wraps")
        return self.attempt(f"POST /requests/{request}/wraps/{value['id']}/consume", {})[0]

    def test_restore_ends_open_requests_invitations_and_enrollments(self):
        for workflow in self.call("GET /workflows"):
            self.call(f"PUT /workflows/{workflow['id']}", workflow | {"max_access_seconds": 3600})
        self.change("first")
        unseen = self.executed(self.ask("/read", target_keys=["PASSWORD"]))
        access = self.executed(self.ask("/read", access_seconds=3600))
        self.assertEqual(self.reveal(access), 200)
        self.type("systemctl stop sb-agent")
        claimed = self.approved(self.ask(key_values={"PASSWORD": "claimed"}))
        self.sql(f"UPDATE sync_jobs SET status = 'claimed', claimed_by = (SELECT id FROM agents), claim_id = gen_random_uuid(), claimed_at = now(), "
                 f"claim_expires_at = now() + interval '1 hour' WHERE request_id = '{claimed}'", "secret_broker")
        scheduled = self.approved(self.ask(key_values={"PASSWORD": "later"}, not_before=time.strftime("%FT%TZ", time.gmtime(time.time() + 3600))))
        pending = self.ask(key_values={"PASSWORD": "pending"})
        invitation = {"token": re.split("[#=]", self.call("POST /invitations", {"email": "guest@example.org"})["url"])[-1]}
        self.assertEqual(self.send("POST /invitations/open", invitation)[0], 200)
        enrollment = {"token": self.call("POST /agents/enrollments", {"name": "late"})["token"], "secret_sha256": hashlib.sha256(b"x").hexdigest()}
        self.type("sb-server backup --file backup.dump")

        output = self.type(RESTORE)
        self.assertRegex(output,
                         r"Closed all open items: 3 requests, 4 stored values, 1 timed access, \d logins, 1 invitation and 1 enrollment token")
        self.type("systemctl start sb-server sb-agent")
        self.assertEqual(self.attempt("GET /requests")[0], 401)
        self.start_and_log_in()
        for request in (claimed, scheduled, pending):
            shown = self.call(f"GET /requests/{request}")
            self.assertEqual((shown["status"], shown["outcome"]), ("expired", "unknown"))
            self.assertEqual(shown["progress_text"], "Expired. The database was restored to an earlier state.")
            self.assertEqual(len(self.call(f"GET /audit-events?action=request.expire&correlation_id={request}")), 1)
        self.assertEqual(self.reveal(unseen), 410)
        self.assertEqual(self.attempt(f"POST /requests/{access}/reveal-again", {})[0], 409)
        self.assertGreaterEqual(self.send("POST /invitations/open", invitation)[0], 400)
        self.assertEqual(self.send("POST /agents/enroll", enrollment)[0], 401)
        (event,) = self.call("GET /audit-events?action=database.restore")
        self.assertEqual((event["metadata"]["requests"], event["metadata"]["kept_open"]), (3, False))
        self.assertLess(event["metadata"]["last_event_at"], event["occurred_at"])
        self.assertEqual(self.stored(), "first")
        self.change("second")

    def test_restore_lists_events_lost_since_backup(self):
        self.change("first")
        self.type("sbctl user add leaver@example.org; sbctl grant add leaver@example.org approver")
        early, token = (self.call("POST /scim-tokens", {"name": name})["id"] for name in ("revoked-before", "provisioning"))
        self.call(f"DELETE /scim-tokens/{early}")
        self.type("sb-server backup --file backup.dump")
        self.assertEqual(self.reveal(self.executed(self.ask("/read", target_keys=["PASSWORD"]))), 200)
        self.call(f"DELETE /scim-tokens/{token}")
        self.type("sbctl grant remove leaver@example.org approver; sbctl user disable leaver@example.org; sbctl agent revoke trial")
        self.type("sbctl report known-values ben@example.org")

        output = self.type(RESTORE)
        lost = re.findall(r"(?m)^  [\d-]+ [\d:]+ \S+  (.*)  by ada@example.org$", output)
        self.assertEqual([re.sub(r"\S+:app/db", "app/db", line) for line in lost],
                         ["wrap.retrieve  app/db PASSWORD", "user_role.revoke  approver leaver@example.org"], output)
        self.assertIn("after the backup:\n  Revoked the agent “trial”.\n  Revoked the SCIM token “provisioning”.\n  Disabled leaver@example.org.\n",
                      output)
        self.start_and_log_in()
        self.assertRegex(self.type("sbctl report known-values ben@example.org", exit_code=1),
                         "Requests and reveals between .* may have been lost in a restore")
        self.assertIn("may have been lost in a restore", self.call("GET /reports/requests")["archive_note"])
        self.assertNotIn("archive_note", self.call("GET /reports/requests?until=2020-01-01T00:00:00Z"))
        self.type("sbctl user add newcomer@example.org; sbctl report known-values newcomer@example.org")

    def test_restore_lists_lost_grant_expiry_email_change_and_rename(self):
        grant = "sbctl grant add ben@example.org developer --scope secret_ref_prefix=app/"
        self.change("first")
        (store,) = self.call("GET /stores")
        self.type(f"{grant}; sbctl store rename file '{store['name']}' eu; sb-server backup --file backup.dump")
        self.type(f"{grant} --until 2097-01-10T12:00:00Z; sbctl user update ben@example.org --email benno@example.org; "
                  "sbctl store rename file eu prod-eu")
        # This takes nothing away.
        self.type("sbctl grant add benno@example.org auditor")
        # This is what the migration that names stores records.
        self.sql(f"""INSERT INTO audit_events (actor, action, resource, status, correlation_id, metadata)
                     VALUES ('system', 'store.rename', 'store:{store["id"]}', 'success', gen_random_uuid(), '{{"name": "default"}}')""",
                 "secret_broker")

        output = self.type(RESTORE)
        self.assertNotRegex(output, "store.rename .* by system")
        self.assertEqual(re.findall(r"(?m)^  [\d-]+ [\d:]+ \S+  ((?:user|store).*)  by ada@example.org$", output),
                         ['user_role.grant  developer benno@example.org {"secret_ref_prefix": "app/"} until 2097-01-10T12:00:00Z',
                          "user.update  benno@example.org (was ben@example.org)", "store.rename  prod-eu (was eu)"], output)

    def test_restore_skips_only_objects_it_cannot_create(self):
        self.sql("""CREATE EXTENSION pg_stat_statements; CREATE EXTENSION citext; CREATE SCHEMA watch;
                    CREATE FUNCTION watch.statements() RETURNS SETOF pg_stat_statements LANGUAGE sql AS 'TABLE pg_stat_statements';
                    CREATE VIEW slow AS SELECT query FROM pg_stat_statements;
                    CREATE TABLE watch.samples (id serial PRIMARY KEY, sample pg_stat_statements);
                    CREATE TABLE watch.notes AS SELECT 'kept'::citext AS note;
                    GRANT USAGE ON SCHEMA watch TO PUBLIC; GRANT SELECT ON watch.samples, watch.samples_id_seq, watch.notes TO PUBLIC""",
                 "secret_broker")
        # Some extensions have tables whose rows are in a backup.
        self.sql("""CREATE TABLE plans AS SELECT 1 AS id; GRANT SELECT ON plans TO PUBLIC; ALTER EXTENSION pg_stat_statements ADD TABLE plans;
                    UPDATE pg_extension SET extconfig = ARRAY['plans'::regclass], extcondition = ARRAY[''] WHERE extname = 'pg_stat_statements'""",
                 "secret_broker")
        output = self.type(f"sb-server backup --file backup.dump; {RESTORE}")
        for name in ("EXTENSION - pg_stat_statements: permission denied", "watch statements()", "public slow", "watch samples", "public plans"):
            self.assertIn(name, output)
        self.assertEqual(self.sql("SELECT note FROM watch.notes WHERE note = 'KEPT'", "secret_broker"), "kept\n")
        self.start_and_log_in()
        self.change("restored")

        # Monitoring may reach a new database before the restore does.
        self.type("systemctl stop sb-server")
        self.sql("DROP DATABASE secret_broker WITH (FORCE)")
        self.sql("CREATE DATABASE secret_broker OWNER sb_owner ENCODING UTF8 TEMPLATE template0")
        self.sql("CREATE EXTENSION pg_stat_statements", "secret_broker")
        self.assertNotIn("watch", self.type("sb-server restore --file backup.dump"))
        self.start_and_log_in()
        self.change("again")

    def test_restore_with_keep_open_preserves_pending_requests(self):
        pending = self.ask(key_values={"PASSWORD": "moved"})
        self.type(f"systemctl stop sb-server; sb-server backup --file backup.dump; {RESTORE} --keep-open; systemctl start sb-server")
        self.executed(pending)
        self.assertEqual(self.stored(), "moved")
        self.assertTrue(self.call("GET /audit-events?action=database.restore")[0]["metadata"]["kept_open"])
        self.type("sbctl report known-values ben@example.org")

    def test_recover_after_snapshot_does_not_replay_old_change(self):
        approved = self.ask(key_values={"PASSWORD": "old"})
        self.type("systemctl stop sb-agent")
        self.approved(approved)
        self.assertIn("Stop all servers", self.type("sb-server recover", exit_code=1))
        self.type("systemctl stop sb-server")
        self.sql("CREATE DATABASE snapshot TEMPLATE secret_broker OWNER sb_owner")
        self.type(f"systemctl start sb-server sb-agent; timeout 120 sbctl request watch {approved}")
        self.change("new")

        def put_back():
            self.sql("DROP DATABASE secret_broker WITH (FORCE)")
            self.sql("ALTER DATABASE snapshot RENAME TO secret_broker")
        steps = {"Stop all servers": lambda: self.type("systemctl stop sb-server"), "Recover PostgreSQL": put_back,
                 "Run `sb-server recover`": lambda: self.assertIn("Closed all open items: 1 request,", self.type("sb-server recover")),
                 "Start the servers": self.start_and_log_in}
        with open(f"{SOURCE}/docs/backup.md", encoding="utf-8") as page:
            section = page.read().partition("## Snapshots and point-in-time recovery")[2]
        for step in re.findall(rf"(?m)^\d\. \**({'|'.join(steps)})", section)[:len(steps)]:
            steps.pop(step)()
        self.assertEqual(list(steps), [])
        self.executed(self.ask(key_values={"OTHER": "key"}))
        self.assertEqual(self.stored(), "new")

    def test_server_can_be_recovered_after_losing_its_key(self):
        # This port refuses all connections.
        closed = socket.socket()
        self.addCleanup(closed.close)
        closed.bind(("127.0.0.1", 0))
        away = f"127.0.0.1:{closed.getsockname()[1]}"
        self.append(SETTINGS, "SB_GITOPS_ENABLED=true\n")
        self.type("systemctl restart sb-server")
        self.call("POST /argocd-endpoints", {"name": "argo", "base_url": f"https://{away}", "token_b64": "dG9rZW4="})
        key = self.call("POST /auth/second-factor", {"password": PASSWORD}, "ben")["secret"]
        self.call("POST /auth/second-factor/confirm", {"code": code_of(key)}, "ben")
        pending = self.ask(key_values={"PASSWORD": "unreadable"})
        (recipe,) = recipes_of("backup", "A lost key")
        new_key = "sb-server recover --new-key"

        self.assertIn("Stop all servers", self.type(f"{new_key} --yes", exit_code=1))
        self.type("systemctl stop sb-server")
        self.assertIn("can still decrypt this database", self.type(f"{new_key} --yes", exit_code=1))
        self.type(f"cp {SETTINGS} before.env; sed --in-place /^SB_WRAP_MASTER_KEY/d {SETTINGS}")
        self.append(SETTINGS, f"SB_KMS_BACKEND=vault-transit\nSB_KMS_VAULT_ADDR=http://{away}\nSB_KMS_VAULT_TOKEN=s.token\n"
                              "SB_KMS_VAULT_KEY=broker\n")
        self.assertIn("The key service returned an error", self.type(f"{new_key} --yes", exit_code=1))
        self.type(f"cp before.env {SETTINGS}")
        self.append(SETTINGS, f"SB_WRAP_MASTER_KEY={ANOTHER_KEY}\n")
        self.assertRegex(self.type("sb-server doctor", exit_code=1), f"Switch back to the key .*{new_key}” only if")
        output = self.type(f"echo yes | {new_key}", exit_code=1)
        for loss in ("the second factor for ben@example.org", "the Argo CD server “argo”", "add --yes"):
            self.assertIn(loss, output)
        at_terminal = f"script --quiet --return --command '{new_key} --env-file {SETTINGS} --service-user root' /dev/null"
        self.assertIn("Nothing was changed", self.type(f"echo no | {at_terminal}", exit_code=1))
        self.assertEqual(self.sql("SELECT count(*) FROM fingerprint_keys", "secret_broker"), "1\n")

        self.replaced = {new_key: f"echo yes | {at_terminal}"}
        assert_shows(recipe.shown, self.type(recipe.commands).replace("\r", ""))
        self.replaced = {}
        self.start_and_log_in()
        shown = self.call(f"GET /requests/{pending}")
        self.assertEqual((shown["status"], shown.get("outcome")), ("expired", None))
        self.assertEqual(self.call("GET /argocd-endpoints"), [])
        self.change("with the new key")
        self.assertRegex(self.type("sb-server doctor; sbctl report known-values ben@example.org"), "ok +stored keys")

        # With a database on another machine, DATABASE_URL is only the way to the owner.
        self.sql("CREATE ROLE installer LOGIN PASSWORD 'its-password' IN ROLE sb_owner")
        self.addCleanup(self.sql, "DROP ROLE installer")
        as_owner = "DATABASE_URL='host=127.0.0.1 port='$PGPORT' dbname=secret_broker user=installer password=its-password options=-crole=sb_owner'"
        self.assertIn("can still decrypt this database", self.type(f"systemctl stop sb-server; {as_owner} {new_key} --yes", exit_code=1))
        self.type(f"cp before.env {SETTINGS}; {as_owner} {new_key} --yes; systemctl start sb-server")

    def test_doctor_warns_of_a_replica_that_may_lag(self):
        output = self.type("sb-server doctor")
        self.assertNotIn("replication", output)
        self.assertRegex(output, "disk .*The database’s disk was not checked")
        warning = "warn +replication *: .*a failover can lose recent changes"
        self.sql("SELECT pg_create_physical_replication_slot('replica')")
        self.assertRegex(self.type("sb-server doctor"), warning)
        self.sql("SELECT pg_drop_replication_slot('replica')")
        self.type(rf"""sed --in-place --regexp-extended "/^DATABASE_URL/s/host='([^']*)'/host='\1,\1'/" {SETTINGS}""")
        self.assertRegex(self.type("sb-server doctor"), warning)

        # Without a replica, every write would wait from here on.
        self.type("systemctl stop sb-server")
        self.addCleanup(self.sql, "SELECT pg_reload_conf()")
        self.addCleanup(self.sql, "ALTER SYSTEM RESET synchronous_standby_names")
        self.sql("ALTER SYSTEM SET synchronous_standby_names = '*'")
        self.sql("SELECT pg_reload_conf()")
        wait_for(lambda: "replication" not in self.type("sb-server doctor"), "doctor accepts synchronous replication")

    def test_doctor_fails_while_commits_wait_for_a_standby(self):
        # docs/install.md advises this setting, which hides the times of statements.
        self.sql("ALTER ROLE sb_app SET track_activities = off")
        self.type("systemctl restart sb-server")
        self.addCleanup(self.sql, "SELECT pg_reload_conf()")
        self.addCleanup(self.sql, "ALTER SYSTEM RESET synchronous_standby_names")
        self.sql("ALTER SYSTEM SET synchronous_standby_names = 'ANY 1 (*)'")
        self.sql("SELECT pg_reload_conf()")

        def a_commit_waits():
            self.type("timeout 2 sbctl project create p$RANDOM || true")
            return self.sql("SELECT 1 FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND usename = 'sb_app'")
        wait_for(a_commit_waits, "a commit waits")
        self.assertRegex(self.type("sb-server doctor", exit_code=1), "FAIL +replication *: Database commits are waiting for a standby")

    def test_backup_refuses_pg_dump_older_than_database(self):
        self.append("/root/pg_dump", '#!/bin/sh\n[ "$1" = --version ] && echo "pg_dump (PostgreSQL) 14.9 (Debian 14.9-1)"\n')
        output = self.type("chmod +x pg_dump; PATH=$PWD:$PATH sb-server backup --file backup.dump", exit_code=1)
        self.assertRegex(output, r"No backup was written. pg_dump 14 is older than the database. Install postgresql-client-\d\d from")


if __name__ == "__main__":
    unittest.main(verbosity=2)
