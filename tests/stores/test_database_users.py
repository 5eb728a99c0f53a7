#!/usr/bin/env python3
"""Temporary database users with real programs and a real database, set up by the commands in the manual. The argument names a class."""

import json
import os
import re
import shutil
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import conda
import database_vault
from database_site import (CLOSE_CONNECTIONS, MYSQL_ENGINE, MYSQL_PROCEDURE, MYSQL_REQUEST, MYSQL_USER, PROTECT, REQUEST, RIGHTS, SETTINGS,
                           DatabaseSite)
from harness import BIN, BUILD, DEADLINE_SECONDS, PATIENT_SERVER, ProgramError, kill, psql, run, sbctl, start, wait_for
from mariadb import MariaDb, MySql
from openbao import OpenBao, program
from postgres import Postgres


class DatabaseUsers(DatabaseSite):
    """The tests for PostgreSQL that also run with the fake Vault."""

    def test_the_documented_steps_give_working_psql_session(self):
        self.assertIn(PROTECT.splitlines()[1].removesuffix(" --yes"), self.advice)
        before = self.creations()
        query = Path(self.directory, "query")
        query.write_text("SELECT current_user, id FROM orders", encoding="utf-8")
        with query.open("rb") as typed:
            command = start(["bash", "-c", REQUEST], self.environment("developer"), stdin=typed, stdout=subprocess.PIPE, text=True)
        self.addCleanup(kill, command)
        request = wait_for(lambda: self.call("ben", "GET /requests?status=pending"), "the request is submitted")[0]["id"]
        self.assertEqual(self.creations(), before)
        self.call("ben", f"POST /requests/{request}/approve", {})
        self.assertRegex(command.communicate(timeout=DEADLINE_SECONDS)[0], rf"developer-[\w-]+-{request[:8]}-\w{{8}} \| 42")

        run(["bash", "-c", REQUEST], self.environment("developer"), typed="SELECT 1")
        self.assertEqual(self.creations(), before + 2)
        page = sbctl("request", "show", request, env=self.environment("developer")).stdout
        self.assertEqual([name in page for name in self.in_database(request)], [True, True])
        sbctl("request", "end-access", request, env=self.environment("developer"))
        self.expect_removed(request)

    def test_browsing_and_refused_commands_create_no_user(self):
        before = self.creations()
        self.add_role("shop-new")
        self.broker.sbctl("admin", "job", "discover", "vault-db", "--store", "shop-db", "--wait")
        secret = self.call("admin", "GET /secrets?ref_prefix=shop-new")["items"][0]["id"]
        self.call("admin", f"POST /secrets/{secret}/refresh", {})
        keys = wait_for(lambda: self.call("admin", f"GET /secrets/{secret}/details")["keys"], "the keys are known")
        self.assertCountEqual([key["name"] for key in keys], ["username", "password"])
        refused = sbctl("copy", "shop-db:shop-read", "shop-db:shop-new", "--reason", "test", env=self.environment("developer"), code=None)
        self.assertIn("can't be copied", refused.stderr)
        locked = run([f"{BIN}/sb-agent", "--lock", f"{self.directory}/lock.yaml"], self.agent_settings(), code=2)
        self.assertIn("SB_VAULT_DB_MOUNT", locked.stderr)
        self.assertEqual(self.creations(), before)

    def test_ending_the_access_closes_connections_and_keeps_tables(self):
        request = self.approved()
        user = self.reveal(request)
        session = self.database.connect(user, "BEGIN; ALTER ROLE CURRENT_USER PASSWORD 'keeps the role locked'")
        self.database.sql(f"CREATE TABLE notes (); ALTER TABLE notes OWNER TO \"{user['username']}\"")
        self.database.sql(f"CREATE FUNCTION answer() RETURNS int RETURN 42; ALTER FUNCTION answer OWNER TO \"{user['username']}\"")
        self.end(request)
        self.expect_removed(request, user)
        self.assertEqual(psql(self.broker.server.database_url, f"SELECT failed_removals FROM database_users WHERE request_id = '{request}'"), "0")
        self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)
        self.assertEqual(self.database.sql("SELECT tableowner FROM pg_tables WHERE tablename = 'notes'"), "former_users")

    def test_a_locked_table_only_delays_dropping_its_owner(self):
        self.add_role("shop-other")
        first, second = self.approved(), self.approved("shop-other")
        owner, other = self.reveal(first), self.reveal(second)
        self.database.sql(f"CREATE TABLE exports (); ALTER TABLE exports OWNER TO \"{owner['username']}\"; GRANT SELECT ON exports TO dba")
        sessions = [self.database.connect(user, "SELECT") for user in (owner, other)]
        dump = self.database.connect({"username": "dba", "password": "dba"}, "BEGIN; SELECT FROM exports")
        try:
            self.end(first)
            self.assertNotEqual(sessions[0].wait(DEADLINE_SECONDS), 0)
            self.end(second)
            self.expect_removed(second, other)
            self.assertNotEqual(sessions[1].wait(DEADLINE_SECONDS), 0)
            self.expect_failed_removal(first, owner)
            self.assertFalse(self.database.accepts(owner))
            self.database.sql("SET lock_timeout = '1min'; SELECT FROM exports")
            third = self.approved("shop-other")
            self.reveal(third)
            self.end(third)
        finally:
            self.database.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'dba'")
            dump.wait(DEADLINE_SECONDS)
        self.expect_removed(first, owner)

    def test_disabling_the_account_removes_its_user(self):
        account = self.add_account("dora", "developer")
        request = self.approved(requester="dora")
        user = self.reveal(request, "dora")
        self.call("admin", f"PUT /users/{account}/enabled", {"enabled": False})
        self.expect_removed(request, user)

    def test_a_user_expires_early_if_the_role_has_a_shorter_max_ttl(self):
        self.add_role("shop-brief", "40s")
        request = self.approved("shop-brief")
        user = self.reveal(request)
        ends_at = self.shown(request)["database_users"][0]["ends_at"]
        self.assertEqual(self.database.sql(f"SELECT '{ends_at}' < now() + interval '45 seconds'"), "t")
        self.expect_removed(request, user)

    def test_an_unknown_or_forbidden_role_fails_the_request(self):
        psql(self.broker.server.database_url, "UPDATE workflow_definitions SET max_access_seconds = 3600 WHERE is_default")
        for role, approver, cause in (("shop-missing", "ben", "no database role"), ("hr-read", "approver", "database/creds/hr-read")):
            failed = self.wait_until(self.approved(role, approver=approver), lambda shown: shown["status"] == "failed")
            self.assertIn(cause, json.dumps(failed))

    def test_jobs_wait_while_the_database_is_down(self):
        first = self.approved()
        user = self.reveal(first)
        self.database.stop()
        try:
            self.end(first)
            second = self.approved()
            self.expect_failed_removal(first, user)
            self.wait_until(second, lambda shown: shown["status"] == "approved" and "could not connect to the database" in json.dumps(shown))
        finally:
            self.database.start()
        self.expect_removed(first, user)
        user = self.reveal(second)
        self.end(second)
        self.expect_removed(second, user)

    def test_a_user_that_cannot_be_dropped_is_reported(self):
        request = self.approved()
        user = self.reveal(request)
        self.database.sql(f"CREATE TABLE elsewhere (); ALTER TABLE elsewhere OWNER TO \"{user['username']}\"", "postgres")
        self.end(request)
        self.expect_failed_removal(request, user)
        self.assertFalse(self.database.accepts(user))
        self.assertIn(user["username"], self.doctor())
        self.assertIn("cannot be dropped because some objects depend on it", self.agent_log())
        # A confirmation doesn't stop the revocation.
        self.confirm(request)
        self.assertNotIn(user["username"], self.doctor())
        self.database.sql("DROP TABLE elsewhere", "postgres")
        wait_for(lambda: not self.in_database(request), "the user is dropped", pause=0.5)

    def test_a_lease_lost_by_vault_needs_manual_confirmation(self):
        request = self.approved()
        user = self.reveal(request)
        lease = psql(self.broker.server.database_url, f"SELECT lease_id FROM database_users WHERE request_id = '{request}'")
        self.assertEqual(self.vault.call("PUT", f"sys/leases/revoke/{lease}", {"sync": True})[0], 204)
        self.end(request)
        self.expect_failed_removal(request, user)
        self.confirm(request)
        self.expect_removed(request, user)

    def test_sbctl_lists_a_few_users_and_asks_which_to_confirm(self):
        request = self.approved()
        self.reveal(request)
        for _ in range(5):
            self.reveal(self.call("developer", f"POST /requests/{request}/reveal-again")["id"])
        names = self.in_database(request)
        admin = self.environment("admin")
        page = run(["script", "-qec", f"stty cols 200; sbctl request show {request}", "/dev/null"], admin).stdout
        self.assertEqual(sum(name in page for name in names), 3)
        self.assertIn("3 more users: 3 active.", page)
        self.assertNotIn("username", page)
        self.assertIn(request, sbctl("request", "list", "--search", names[0], env=admin).stdout)

        confirm = ["request", "confirm-removal", request, "--reason", "Checked"]
        self.assertIn("several database users", sbctl(*confirm, env=admin, code=2).stderr)
        self.assertIn("still active", sbctl(*confirm, "--all", env=admin, code=6).stderr)
        for lease in psql(self.broker.server.database_url, f"SELECT lease_id FROM database_users WHERE access_id = '{request}'").split():
            self.vault.call("PUT", f"sys/leases/revoke/{lease}", {"sync": True})
        self.end(request)
        self.wait_until(request, lambda shown: all(user.get("may_confirm_removal") for user in shown["database_users"]))
        self.assertIn("6 users to confirm", sbctl(*confirm, env=admin, code=2).stderr)
        sbctl(*confirm, "--username", names[0], env=admin)
        self.assertEqual([user["username"] for user in self.shown(request)["database_users"] if user["state"] == "removed"], names[:1])
        sbctl(*confirm, "--all", env=admin)
        self.expect_removed(request)

    def test_a_creation_is_retried_only_if_no_user_was_created(self):
        for trouble in ({"status": 429}, {"status": 503, "error": "Vault is sealed"}):
            refused = self.to_vault.refuse("^/v1/database/creds/", **trouble)
            request = self.approved()
            self.reveal(request)
            self.assertTrue(refused.is_set())
            self.end(request)
            self.expect_removed(request)

        self.to_vault.close_after("/token/create/")
        request = self.approved()
        try:
            self.wait_until(request, lambda shown: "Connection refused" in shown.get("note", "") or shown["status"] == "failed")
        finally:
            self.to_vault.reopen()
        self.assertEqual(self.shown(request)["status"], "approved")
        self.reveal(request)
        self.end(request)
        self.expect_removed(request)

        for status in (500, 502):
            self.to_vault.refuse("^/v1/database/creds/", status)
            failed = self.wait_until(self.approved(), lambda shown: shown["status"] == "failed")
            self.assertIn("agent's log", failed["failure_reason"])

    def test_a_failed_renewal_is_retried_only_if_user_was_dropped(self):
        before = self.creations()
        self.to_vault.refuse("/leases/renew/", 429)
        request = self.approved()
        user = self.reveal(request)
        self.assertEqual((self.creations(), self.in_database(request)), (before + 2, [user["username"]]))
        self.end(request)
        self.expect_removed(request, user)

        self.to_vault.refuse("/leases/(renew|revoke)/", 429, times=2)
        ended = self.wait_until(self.approved(), lambda shown: shown["status"] != "approved")
        self.assertEqual((ended["status"], self.creations()), ("failed", before + 3))

    def test_the_agent_has_minimal_vault_permissions(self):
        token = Path(self.directory, "vault-token").read_text(encoding="utf-8")
        for method, path, body, status in (
                ("GET", "database/creds/shop-read", None, 403),
                ("PUT", "sys/leases/revoke/database/creds/shop-read/x", {"sync": True}, 204),
                ("PUT", "sys/leases/revoke/database/creds/shop-read/x", {"lease_id": "other/creds/role/x"}, 403),
                ("PUT", "sys/leases/lookup", {"lease_id": "other/creds/role/x"}, 403),
                ("PUT", "sys/leases/renew", {"lease_id": "other/creds/role/x"}, 403),
                ("POST", "auth/token/create/secret-broker", {"explicit_max_ttl": "1m", "policies": ["secret-broker-database-agent"]}, 400)):
            self.assertEqual(self.vault.call(method, path, body, token)[0], status, path)
        _, created = self.vault.call("POST", "auth/token/create/secret-broker", {"ttl": "99h", "explicit_max_ttl": "99h", "display_name": "x"}, token)
        self.assertEqual(created["auth"]["lease_duration"], 8 * 3600)

        request = self.approved()
        user = self.reveal(request)
        change = f"UPDATE database_users SET lease_id = %s WHERE request_id = '{request}'"
        psql(self.broker.server.database_url, change % "'database/creds/../../other/' || lease_id")
        self.end(request)
        self.expect_failed_removal(request, user)
        self.assertIn("SB_VAULT_DB_MOUNT", self.shown(request)["database_users"][0]["text"])
        psql(self.broker.server.database_url, change % "split_part(lease_id, 'other/', 2)")
        self.expect_removed(request, user)

    def test_a_lost_response_from_vault_does_not_create_a_second_user(self):
        before = self.creations()
        self.to_vault.lose_response("^/v1/database/creds/")
        request = self.approved()
        self.wait_until(request, lambda shown: shown["status"] == "failed")
        self.assertEqual(self.creations(), before + 1)
        wait_for(lambda: not self.in_database(request), "the user is revoked", pause=0.5)

    def test_a_user_whose_recording_got_no_response_is_still_removed(self):
        def cut_off():
            self.to_server.is_down = True
            self.agent.terminate()

        recorded = self.to_server.lose_response("/database-user$", cut_off)
        request = self.approved()
        self.assertTrue(recorded.wait(DEADLINE_SECONDS))
        self.agent.wait(DEADLINE_SECONDS)
        self.to_server.is_down = False
        self.replace_agent()
        user = self.reveal(request)
        self.end(request)
        self.expect_removed(request, user)

    def test_another_vault_cannot_confirm_a_removal(self):
        request = self.approved()
        user = self.reveal(request)
        reverse = f"UPDATE database_users SET issuer = reverse(issuer) WHERE request_id = '{request}'"
        psql(self.broker.server.database_url, reverse)
        self.end(request)
        self.expect_failed_removal(request, user)
        self.assertTrue(self.database.accepts(user))
        psql(self.broker.server.database_url, reverse)
        self.expect_removed(request, user)

    def test_a_shorter_token_role_ttl_also_shortens_the_database_users_expiry(self):
        command = RIGHTS[RIGHTS.index("bao write auth/token/roles"):RIGHTS.index("bao policy write secret-broker-database-agent")]
        self.shell(command.replace("8h", "10m"))
        self.addCleanup(self.shell, command)
        request = self.approved()
        self.reveal(request)
        self.end(request)

    def test_with_plain_drop_role_a_user_who_owns_a_table_works_until_expiry(self):
        self.add_role("shop-plain", "40s", 'DROP ROLE \\"{{name}}\\";')
        request = self.approved("shop-plain")
        user = self.reveal(request)
        session = self.database.connect(user, "SET ROLE shop_read")
        self.addCleanup(kill, session)
        self.database.sql(f"CREATE TABLE drafts (); ALTER TABLE drafts OWNER TO \"{user['username']}\"")
        self.end(request)
        self.expect_failed_removal(request, user)
        self.assertTrue(self.database.accepts(user))
        wait_for(lambda: not self.database.accepts(user), "PostgreSQL rejects the password", pause=1)
        self.assertEqual(self.shown(request)["database_users"][0]["state"], "not_removed")
        self.database.sql("DROP TABLE drafts")
        wait_for(lambda: not self.in_database(request), "Vault or an agent revokes the lease", pause=0.5)
        self.assertIsNone(session.poll())
        # Vault retries an expired lease too. If it's first, only a person can confirm the removal.
        shown = self.wait_until(request, lambda shown: re.search("was removed|no longer knows its lease", shown["database_users"][0]["text"]))
        if shown["database_users"][0]["state"] == "not_removed":
            self.assertIn(user["username"], self.doctor())
            self.confirm(request)
        self.expect_removed(request, user)

    def test_users_expire_on_time_despite_crashes_and_outages(self):
        vault, server = self.to_vault, self.to_server
        requests = []
        for tap, step in ((vault, "/token/create/"), (vault, "^/v1/database/creds/"), (vault, "/leases/renew/"), (server, "/database-user$"),
                          (server, "/complete$")):
            request = self.kill_agent_after(tap, step, lambda: self.approved(seconds=60))
            user = self.reveal(request)
            requests.append(request)
            self.wait_until(request, lambda shown: all(listed["state"] == "removed" for listed in shown["database_users"][:-1]))
            self.end(request)
            self.expect_removed(request, user)
        # The server never learned about the users of the second and third crash.
        self.assertEqual([self.in_database(request) for request in requests[:1] + requests[3:]], [[]] * 3)

        last = self.approved(seconds=60)
        user = self.reveal(last)
        end_of_access = time.monotonic() + 60
        kill(self.agent)
        self.broker.server.stop()
        try:
            wait_for(lambda: not any(request[:8] in name for name in self.database.temporary_users() for request in [*requests, last]),
                     "Vault drops the users", pause=1)
            self.assertLess(time.monotonic(), end_of_access)
            self.assertFalse(self.database.accepts(user))
        finally:
            self.broker.start_server(PATIENT_SERVER | SETTINGS)
        self.wait_until(last, lambda shown: shown["database_users"][0]["state"] == "not_removed")
        self.start_agent()
        self.assertEqual(self.expect_unconfirmed(last, "wasn't confirmed")["state"], "not_removed")
        self.assertNotIn(user["username"], self.doctor())

    def test_a_removal_survives_a_crash_after_each_step(self):
        for tap, step in ((self.to_vault, "/leases/lookup"), (self.to_server, "/database-user$")):
            request = self.approved()
            user = self.reveal(request)
            self.kill_agent_after(tap, step, lambda: self.end(request))
            self.expect_removed(request, user)
        # Nobody has seen this revocation succeed.
        request = self.approved()
        user = self.reveal(request)
        self.kill_agent_after(self.to_vault, "/leases/revoke/", lambda: self.end(request))
        self.expect_unconfirmed(request, "no longer knows its lease")
        self.assertFalse(self.database.accepts(user))
        self.confirm(request)


class InFakeVault(DatabaseUsers, unittest.TestCase):
    @classmethod
    def start_vault(cls):
        client = f"PYTHONPATH='{os.environ['PYTHONPATH']}' '{sys.executable}' -B '{database_vault.__file__}'"
        return database_vault.DatabaseVault(cls.database), client


class AnyDatabaseTests(DatabaseSite):
    """The tests for PostgreSQL and MariaDB that need a real Vault."""

    def test_a_user_is_removed_when_its_time_is_up(self):
        request = self.approved(seconds=60)
        user = self.reveal(request)
        session = self.database.keep_reading(user)
        self.expect_removed(request, user)
        self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)
        listed = self.shown(request)["database_users"][0]
        self.assertTrue(listed["works_until"] <= listed["removed_at"] <= listed["ends_at"], listed)

    def test_a_user_that_was_dropped_by_hand_is_marked_as_removed(self):
        request = self.approved()
        user = self.reveal(request)
        self.database.drop_user(user["username"])
        self.end(request)
        self.expect_removed(request, user)

    def test_after_a_restored_snapshot_a_person_must_confirm_the_removal(self):
        self.shell("bao operator raft snapshot save snapshot")
        request = self.approved(seconds=60)
        user = self.reveal(request)
        session = self.database.keep_reading(user)
        self.addCleanup(kill, session)
        lease = psql(self.broker.server.database_url, f"SELECT lease_id FROM database_users WHERE request_id = '{request}'")
        self.shell("bao operator raft snapshot restore snapshot")
        wait_for(lambda: self.vault.call("PUT", "sys/leases/lookup", {"lease_id": lease})[0] == 400, "the snapshot is restored")

        self.assertEqual(self.expect_unconfirmed(request, "no longer knows its lease")["state"], "not_removed")
        self.assertIsNone(session.poll())
        self.assertIn(user["username"], self.doctor())
        known_values = f"GET /reports/known-values?email={self.broker.users['developer']['email']}"
        self.assertIn("removal not confirmed", json.dumps(self.call("admin", known_values)))

        statements = self.vault.must("GET", "database/roles/shop-read")["data"]["revocation_statements"][0]
        self.database.run_as_owner(self.BEFORE_REVOKING + statements.replace("{{name}}", user["username"]))
        self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)
        self.confirm(request)
        self.expect_removed(request, user)
        self.assertEqual(self.shown(request)["database_users"][0]["confirmed_by"], self.broker.users["admin"]["email"])
        self.assertNotIn(user["username"], self.doctor())

    def test_a_broken_grant_statement_is_not_retried_and_the_cause_is_logged(self):
        self.add_role("shop-broken", mistake=self.BROKEN_GRANT)
        creations, users = self.creations(), set(self.database.temporary_users())
        failed = self.wait_until(self.approved("shop-broken"), lambda shown: shown["status"] == "failed")
        self.assertIn("See the agent's log", failed["failure_reason"])
        self.assertRegex(self.agent_log(), "database/creds/shop-broken.*missing")
        self.assertEqual(self.creations(), creations + 1)
        self.assertLessEqual(len(set(self.database.temporary_users()) - users), 1)

    def test_the_agent_does_not_log_sql_quoted_in_a_database_error(self):
        self.add_role("shop-typo", mistake=("'{{password}}'", "'{{password}}' 'canary-{{password}}'"))
        self.wait_until(self.approved("shop-typo"), lambda shown: shown["status"] == "failed")
        self.assertRegex(self.agent_log(), "database/creds/shop-typo.*syntax.* near …")
        self.assertNotIn("canary", self.agent_log())

    def test_a_creation_waits_while_the_database_is_down(self):
        self.database.stop()
        try:
            request = self.approved()
            self.wait_until(request, lambda shown: "could not connect to the database" in shown.get("note", ""))
        finally:
            self.database.start()
        user = self.reveal(request)
        self.end(request)
        self.expect_removed(request, user)


class WithRealVault(DatabaseUsers, AnyDatabaseTests):
    """Adds the tests for PostgreSQL that need a real Vault."""

    BEFORE_REVOKING = "GRANT openbao TO CURRENT_USER;"
    BROKEN_GRANT = ("ROLE openbao;", 'ROLE openbao; GRANT SELECT ON missing TO "{{name}}";')

    def test_a_dropped_user_is_not_marked_as_removed_while_still_connected(self):
        request = self.approved()
        user = self.reveal(request)
        session = self.database.keep_reading(user)
        self.addCleanup(kill, session)
        self.database.drop_user(user["username"])
        self.end(request)
        self.expect_failed_removal(request, user)
        self.assertIn("a dropped role still has connections", self.agent_log())
        self.assertIsNone(session.poll())
        self.database.sql("GRANT pg_signal_backend TO dba")
        self.addCleanup(self.database.sql, "REVOKE pg_signal_backend FROM dba")
        self.shell(CLOSE_CONNECTIONS)
        self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)
        self.expect_removed(request, user)

    def test_a_hundred_users_are_removed_before_their_leases_expire(self):
        # The time allowed for removals must be enough with the default interval of the sweeper.
        self.restart_server({"SB_RATE_LIMIT": "0"})
        self.addCleanup(self.restart_server, SETTINGS)
        request = self.approved(seconds=180)
        self.reveal(request)
        for _ in range(99):
            self.call("developer", f"POST /requests/{request}/reveal-again")
        self.call("developer", f"POST /requests/{request}/reveal-again", status=409)
        self.wait_until(request, lambda shown: len(shown["database_users"]) == 100)
        self.wait_until(request, lambda shown: any(user["state"] != "active" for user in shown["database_users"]))
        self.expect_removed(request)

    def test_an_agent_with_batch_token_fails_request_with_cause(self):
        token = self.vault.must("POST", "auth/token/create-orphan", {"policies": ["secret-broker-database-agent"], "type": "batch"})
        Path(self.directory, "batch-token").write_text(token["auth"]["client_token"], encoding="utf-8")
        os.chmod(f"{self.directory}/batch-token", 0o600)
        kill(self.agent)
        self.addCleanup(self.start_agent)
        agent, _ = self.broker.start_agent("batch", [], self.agent_settings() | {"SB_VAULT_TOKEN_FILE": f"{self.directory}/batch-token"})
        self.addCleanup(kill, agent)
        self.assertIn("batch token", self.wait_until(self.approved(), lambda shown: shown["status"] == "failed")["failure_reason"])

    def test_the_database_log_has_no_working_password(self):
        request = self.approved()
        user = self.reveal(request)
        logged = re.findall(r"""ROLE "?([\w-]+)"? .*PASSWORD '(.*?)'""", self.database.log())
        for name in (user["username"], "openbao"):
            passwords = [password for role, password in logged if role == name]
            self.assertTrue(passwords, name)
            for password in passwords:
                self.assertFalse(self.database.accepts({"username": name, "password": password}), name)
        self.assertNotIn(user["password"], self.database.log())
        self.end(request)


class WithOpenBao:
    @classmethod
    def start_vault(cls):
        bao = program(f"{BUILD}/tests")
        return OpenBao(bao, f"{cls.directory}/vault"), f"'{bao}'"


class InOpenBao(WithOpenBao, WithRealVault, unittest.TestCase):
    pass


class InOpenBaoWithMariaDb(WithOpenBao, AnyDatabaseTests, unittest.TestCase):
    SETUP = MYSQL_PROCEDURE + MYSQL_USER + MYSQL_ENGINE
    BEFORE_REVOKING = ""
    BROKEN_GRANT = ("ON shop.*", "ON missing.*")

    @classmethod
    def start_database(cls):
        database = cls.new_database()
        shutil.copy(database.certificate, f"{cls.directory}/ca.pem")
        return database

    @classmethod
    def new_database(cls):
        return MariaDb()

    def test_openbao_connects_only_with_tls(self):
        other = MYSQL_ENGINE[MYSQL_ENGINE.index("bao write database/config"):MYSQL_ENGINE.index("bao write database/roles")]
        other = other.replace("config/shop", "config/other")
        self.assertIn("REQUIRE SSL", self.database.sql("SHOW CREATE USER openbao"))
        # Only the setup's shell knew openbao's password.
        self.database.sql("CREATE USER other IDENTIFIED BY 'Aa1-password' REQUIRE SSL")
        other = "OPENBAO_PASSWORD=Aa1-password\n" + other.replace("username=openbao", "username=other")
        self.shell(other)
        without_ca = other.replace("config/other", "config/unverified").replace("tls_ca=@ca.pem", "")
        with self.assertRaisesRegex(ProgramError, "Access denied"):
            self.shell(without_ca)
        self.shell(without_ca.replace("readTimeout=5s", "readTimeout=5s&tls=skip-verify"))

    def test_the_setup_fails_until_the_procedure_can_close_connections(self):
        database = self.new_database()
        self.addCleanup(database.remove)
        # Like Amazon RDS, which offers a procedure instead of the privilege.
        database.sql(f"REVOKE {database.CONNECTION_ADMIN} ON *.* FROM dba; CREATE PROCEDURE mysql.rds_kill(thread bigint) KILL thread")

        def set_up(procedure):
            done = run(["bash", "-c", procedure + MYSQL_USER], self.environment("admin") | database.owner, code=None)
            return done.returncode, done.stderr, database.sql("SELECT user FROM mysql.user WHERE user IN ('openbao', 'privilege_check')")

        # An attempt whose test login failed leaves this user behind.
        database.sql("CREATE USER privilege_check IDENTIFIED BY 'Aa1-password'")
        code, errors, users = set_up(MYSQL_PROCEDURE)
        self.assertEqual((code, users), (1, ""), errors)
        self.assertIn("ERROR 1095", errors)
        code, errors, users = set_up(MYSQL_PROCEDURE.replace("KILL CONNECTION thread", "CALL mysql.rds_kill(thread)"))
        self.assertEqual((code, users), (0, "openbao"), errors)
        self.assertRegex(errors, "ERROR (2013|2026)")

    def test_the_documented_steps_give_working_mysql_session(self):
        request = self.approved(seconds=7200)
        self.reveal(request)
        output = run(["bash", "-c", MYSQL_REQUEST], self.environment("developer"), typed="SELECT current_user(), id FROM orders").stdout
        name = re.search(r"(developer-[\w-]+)@%\t42", output)[1]
        self.assertIn(request, sbctl("request", "list", "--search", name, env=self.environment("admin")).stdout)
        self.end(request)
        self.expect_removed(request)

    def test_removing_a_dropped_user_closes_its_connection(self):
        request = self.approved()
        user = self.reveal(request)
        session = self.database.keep_reading(user)
        self.database.drop_user(user["username"])
        self.assertTrue(self.database.sleepers(user["username"]))
        self.end(request)
        self.expect_removed(request, user)
        self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)

    def test_a_removal_fails_if_the_procedure_cannot_see_connections(self):
        request = self.approved()
        user = self.reveal(request)
        session = self.database.keep_reading(user)
        self.database.sql("REVOKE PROCESS ON *.* FROM dba")
        try:
            self.end(request)
            self.expect_failed_removal(request, user)
            self.assertRegex(self.agent_log(), "sys/leases/revoke/.*PROCESS")
            self.assertIn("a missing privilege", self.shown(request)["database_users"][0]["text"])
        finally:
            self.database.sql("GRANT PROCESS ON *.* TO dba")
        self.expect_removed(request, user)
        self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)

    def test_a_removal_fails_if_the_statements_name_different_hosts(self):
        creation = re.search(r'creation_statements=".*?"', self.SETUP)[0]
        self.add_role("shop-local", mistake=(creation, re.sub("'{{name}}'(@'%')?", "'{{name}}'@'127.%'", creation)))
        request = self.approved("shop-local")
        user = self.reveal(request)
        self.end(request)
        self.expect_failed_removal(request, user)
        self.assertRegex(self.agent_log(), "sys/leases/revoke/.*still exists")
        self.database.run_as_owner(f"DROP USER '{user['username']}'@'127.%'")
        self.expect_removed(request, user)

    def test_a_locked_table_does_not_delay_a_removal(self):
        request = self.approved()
        user = self.reveal(request)
        session = self.database.keep_reading(user)
        with self.database.holding("LOCK TABLES shop.orders WRITE"):
            self.end(request)
            self.expect_removed(request, user)
            self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)

    def test_a_removal_is_retried_after_a_backup_has_locked_all_tables(self):
        request = self.approved()
        user = self.reveal(request)
        session = self.database.keep_reading(user)
        with self.database.holding("FLUSH TABLES WITH READ LOCK"):
            self.end(request)
            self.expect_failed_removal(request, user)
            self.assertRegex(self.agent_log(), "sys/leases/revoke/.*invalid connection")
        self.expect_removed(request, user)
        self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)


class InOpenBaoWithMySql(InOpenBaoWithMariaDb):
    @classmethod
    def new_database(cls):
        return MySql(conda.installed(f"{BUILD}/tests", "mysql-8.4", "mysql-server=8.4", "mysql-client=8.4"))


class InOpenBaoWithPostgres18(InOpenBao):
    @classmethod
    def start_database(cls):
        # PostgreSQL doesn't run as root, and other users may not be able to read the build directory.
        place = tempfile.TemporaryDirectory(prefix="postgresql-")
        cls.addClassCleanup(place.cleanup)
        os.chmod(place.name, 0o755)
        return Postgres(conda.installed(place.name, "postgresql", "postgresql=18"))


class InVault(WithRealVault, unittest.TestCase):
    @classmethod
    def start_vault(cls):
        vault = conda.installed(f"{BUILD}/tests", "vault-2.0.1", "vault=2.0.1") + "/vault"
        return OpenBao(vault, f"{cls.directory}/vault", disable_mlock=True), f"'{vault}'"


if __name__ == "__main__":
    unittest.main()
