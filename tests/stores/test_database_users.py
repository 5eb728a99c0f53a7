#!/usr/bin/env python3
"""Temporary database users with real programs and a real PostgreSQL, set up by the commands in the manual. The argument names a class."""

import base64
import json
import os
import re
import subprocess
import sys
import tempfile
import time
import unittest
from pathlib import Path

import conda
import database_vault
from broker import Broker
from harness import BIN, BUILD, DEADLINE_SECONDS, PASSWORD, PATIENT_SERVER, SOURCE, free_port, home, kill, psql, run, sbctl, start, wait_for
from openbao import OpenBao, program
from postgres import Postgres
from tap import Tap

PAGE = Path(SOURCE, "docs/database-users.md").read_text(encoding="utf-8")
PREPARE, ENGINE, RIGHTS, AGENT, PROTECT, REQUEST = re.findall(r"(?ms)^```sh\n(.*?)^```", PAGE)
SETTINGS = {"SB_RATE_LIMIT": "0", "SB_WORKER_JOBS_RECOVERY_INTERVAL": "1s"}


class DatabaseUsers:
    """The tests. A subclass adds `start_vault`, which returns the server and the command line of its client."""

    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="database-users-")
        cls.addClassCleanup(place.cleanup)
        cls.directory = place.name
        cls.postgres = cls.start_postgres()
        cls.addClassCleanup(cls.postgres.remove)
        cls.vault, client = cls.start_vault()
        cls.addClassCleanup(cls.vault.stop)
        cls.broker = Broker(place.name, "vault-db", port=free_port(), **SETTINGS)
        cls.addClassCleanup(cls.broker.stop)
        cls.call = cls.broker.call
        cls.to_vault, cls.to_server = Tap(int(cls.vault.url.rpartition(":")[2])), Tap(cls.broker.server.port)
        cls.addClassCleanup(cls.to_vault.stop)
        cls.addClassCleanup(cls.to_server.stop)
        os.mkdir(f"{place.name}/bin")
        Path(place.name, "bin/bao").write_text(f'#!/bin/sh\n{client} "$@"\n', encoding="utf-8")
        os.chmod(f"{place.name}/bin/bao", 0o700)
        cls.add_account("ben")

        cls.shell(PREPARE + ENGINE + RIGHTS + AGENT)
        cls.start_agent()
        wait_for(lambda: cls.call("admin", "GET /secrets")["items"], "the roles are discovered")
        cls.advice = cls.shell(PROTECT)

    @classmethod
    def start_postgres(cls):
        return Postgres()

    @classmethod
    def add_account(cls, name, *roles):
        cls.broker.users[name] = {"email": f"{name}@example.org", "password": PASSWORD}
        account = cls.call("admin", "POST /users", cls.broker.users[name])
        psql(cls.broker.server.database_url, "UPDATE users SET needs_new_password = false")
        for role in roles:
            cls.broker.sbctl("admin", "grant", "add", f"{name}@example.org", role)
        return account["id"]

    @classmethod
    def environment(cls, role):
        return home(f"{cls.directory}/{role}", SB_SERVER=cls.broker.url, **cls.postgres.address,
                    PATH=f"{cls.directory}/bin:{BIN}:{cls.postgres.programs}:{os.environ['PATH']}")

    @classmethod
    def shell(cls, commands):
        vault = {"BAO_ADDR": cls.vault.url, "VAULT_ADDR": cls.vault.url, "VAULT_TOKEN": cls.vault.token}
        done = run(["bash", "-euc", commands], cls.environment("admin") | cls.postgres.owner | vault, cwd=cls.directory)
        return done.stdout + done.stderr

    @classmethod
    def agent_settings(cls):
        settings = dict(line.split("=", 1) for line in Path(cls.directory, "agent.env").read_text(encoding="utf-8").splitlines())
        return settings | {"SB_CP_ENDPOINT": cls.to_server.url, "SB_VAULT_ADDR": cls.to_vault.url, "SB_INSECURE_TRANSPORT": "true",
                           "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_SHUTDOWN_GRACE": "1s"}

    @classmethod
    def start_agent(cls):
        cls.agent, _ = cls.broker.start_agent("agent", [], cls.agent_settings())

    def add_role(self, name, max_ttl="8h", revocation=None):
        command = ENGINE[ENGINE.index("bao write database/roles"):].replace("shop-read", name).replace("8h", max_ttl)
        self.shell(re.sub(r'(?s)SELECT public.block_login.*;(?=" <<)', lambda manual: revocation or manual[0], command))

    def approved(self, role="shop-read", seconds=3600, requester="developer", approver="ben"):
        request = self.call(requester, "POST /requests/read", {"target_provider_type": "vault-db", "target_secret_ref": role, "target_keys": [],
                                                               "access_seconds": seconds, "justification": "OPS-123"})["id"]
        self.call(approver, f"POST /requests/{request}/approve", {})
        return request

    def shown(self, request):
        return self.call("admin", f"GET /requests/{request}")

    def wait_until(self, request, condition):
        return wait_for(lambda: condition(shown := self.shown(request)) and shown, lambda: json.dumps(self.shown(request)), pause=0.2)

    def reveal(self, request, requester="developer"):
        """Returns the user of this request, after logging in with it."""
        self.wait_until(request, lambda shown: shown["status"] == "executed")
        user = {wrap["key_name"]: base64.b64decode(self.call(requester, f"GET /requests/{request}/wraps/{wrap['id']}")["value"]).decode()
                for wrap in self.call(requester, f"GET /requests/{request}/wraps")}
        self.assertTrue(self.postgres.accepts(user))
        # PostgreSQL enforces the end itself, in case Vault is down by then.
        ends_at = self.shown(request)["database_users"][-1]["ends_at"]
        self.assertEqual(self.postgres.sql(f"SELECT rolvaliduntil <= '{ends_at}'::timestamptz + interval '5 seconds' FROM pg_roles "
                                           f"WHERE rolname = '{user['username']}'"), "t")
        return user

    def end(self, request):
        self.call("ben", f"POST /requests/{request}/end-access", {})

    def in_database(self, request):
        return [name for name in self.postgres.temporary_users() if request[:8] in name]

    def expect_removed(self, request, user=None):
        shown = self.wait_until(request, lambda shown: {listed["state"] for listed in shown["database_users"]} == {"removed"})
        self.assertFalse({listed["username"] for listed in shown["database_users"]} & set(self.in_database(request)))
        self.assertFalse(user and self.postgres.accepts(user))

    def expect_failed_removal(self, request, user):
        wait_for(lambda: user["username"] in self.call("admin", "GET /stores")[0].get("database_user_note", ""), "the failure is reported", pause=0.2)
        self.assertEqual(self.shown(request)["database_users"][0]["state"], "not_removed")

    def creations(self):
        return sum(path.startswith("/v1/database/creds/") for path in self.to_vault.paths)

    def kill_agent_after(self, tap, pattern, trigger):
        """Kills the agent once the call has taken effect, and starts another that can claim its job."""
        killed = tap.lose_response(pattern, lambda: kill(self.agent))
        result = trigger()
        self.assertTrue(killed.wait(DEADLINE_SECONDS))
        self.replace_agent()
        return result

    def replace_agent(self):
        psql(self.broker.server.database_url, "UPDATE sync_jobs SET claim_expires_at = now() WHERE status = 'claimed'")
        self.start_agent()

    def test_the_manual_ends_with_a_working_psql(self):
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
        session = self.postgres.connect(user, "BEGIN; ALTER ROLE CURRENT_USER PASSWORD 'keeps the role locked'")
        self.postgres.sql(f"CREATE TABLE notes (); ALTER TABLE notes OWNER TO \"{user['username']}\"")
        self.postgres.sql(f"CREATE FUNCTION answer() RETURNS int RETURN 42; ALTER FUNCTION answer OWNER TO \"{user['username']}\"")
        started = time.monotonic()
        self.end(request)
        self.expect_removed(request, user)
        self.assertLess(time.monotonic() - started, 10)
        self.assertNotEqual(session.wait(DEADLINE_SECONDS), 0)
        self.assertEqual(self.postgres.sql("SELECT tableowner FROM pg_tables WHERE tablename = 'notes'"), "former_users")

    def test_a_locked_table_only_delays_dropping_its_owner(self):
        self.add_role("shop-other")
        first, second = self.approved(), self.approved("shop-other")
        owner, other = self.reveal(first), self.reveal(second)
        self.postgres.sql(f"CREATE TABLE exports (); ALTER TABLE exports OWNER TO \"{owner['username']}\"; GRANT SELECT ON exports TO dba")
        sessions = [self.postgres.connect(user, "SELECT") for user in (owner, other)]
        dump = self.postgres.connect({"username": "dba", "password": "dba"}, "BEGIN; SELECT FROM exports")
        try:
            self.end(first)
            self.assertNotEqual(sessions[0].wait(DEADLINE_SECONDS), 0)
            self.end(second)
            self.expect_removed(second, other)
            self.assertNotEqual(sessions[1].wait(DEADLINE_SECONDS), 0)
            self.expect_failed_removal(first, owner)
            self.assertFalse(self.postgres.accepts(owner))
            self.postgres.sql("SET lock_timeout = '1min'; SELECT FROM exports")
            third = self.approved("shop-other")
            self.reveal(third)
            self.end(third)
        finally:
            self.postgres.sql("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'dba'")
            dump.wait(DEADLINE_SECONDS)
        self.expect_removed(first, owner)

    def test_disabling_the_account_removes_its_user(self):
        account = self.add_account("dora", "developer")
        request = self.approved(requester="dora")
        user = self.reveal(request, "dora")
        self.call("admin", f"PUT /users/{account}/enabled", {"enabled": False})
        self.expect_removed(request, user)

    def test_a_user_expires_with_a_shorter_max_ttl(self):
        self.add_role("shop-brief", "10s")
        request = self.approved("shop-brief")
        user = self.reveal(request)
        ends_at = self.shown(request)["database_users"][0]["ends_at"]
        self.assertEqual(self.postgres.sql(f"SELECT '{ends_at}' < now() + interval '15 seconds'"), "t")
        self.expect_removed(request, user)

    def test_an_unknown_or_forbidden_role_fails_the_request(self):
        psql(self.broker.server.database_url, "UPDATE workflow_definitions SET max_access_seconds = 3600 WHERE is_default")
        for role, approver, cause in (("shop-missing", "ben", "no database role"), ("hr-read", "approver", "database/creds/hr-read")):
            failed = self.wait_until(self.approved(role, approver=approver), lambda shown: shown["status"] == "failed")
            self.assertIn(cause, json.dumps(failed))

    def test_jobs_wait_while_the_database_is_down(self):
        first = self.approved()
        user = self.reveal(first)
        self.postgres.stop()
        try:
            self.end(first)
            second = self.approved()
            self.expect_failed_removal(first, user)
            self.wait_until(second, lambda shown: shown["status"] == "approved" and "may be down" in json.dumps(shown))
        finally:
            self.postgres.start()
        self.expect_removed(first, user)
        user = self.reveal(second)
        self.end(second)
        self.expect_removed(second, user)

    def test_a_user_that_cannot_be_dropped_is_reported(self):
        request = self.approved()
        user = self.reveal(request)
        self.postgres.sql(f"CREATE TABLE elsewhere (); ALTER TABLE elsewhere OWNER TO \"{user['username']}\"", "postgres")
        self.end(request)
        self.expect_failed_removal(request, user)
        self.assertFalse(self.postgres.accepts(user))
        self.assertIn(user["username"], sbctl("doctor", env=self.environment("admin"), code=None).stdout)
        self.postgres.sql("DROP TABLE elsewhere", "postgres")
        self.expect_removed(request, user)

    def test_a_lease_that_vault_lost_is_not_confirmed(self):
        request = self.approved()
        user = self.reveal(request)
        lease = psql(self.broker.server.database_url, f"SELECT lease_id FROM database_users WHERE request_id = '{request}'")
        self.assertEqual(self.vault.call("PUT", f"sys/leases/revoke/{lease}", {"sync": True})[0], 204)
        self.end(request)
        self.expect_failed_removal(request, user)

    def test_the_agent_has_narrow_rights(self):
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

    def test_a_lost_response_is_not_retried(self):
        before = self.creations()
        self.to_vault.lose_response("^/v1/database/creds/")
        request = self.approved()
        self.wait_until(request, lambda shown: shown["status"] == "failed")
        self.assertEqual(self.creations(), before + 1)
        wait_for(lambda: not self.in_database(request), "the user is revoked", pause=0.5)

    def test_a_user_whose_record_is_in_doubt_is_left_to_the_server(self):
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
        self.assertTrue(self.postgres.accepts(user))
        psql(self.broker.server.database_url, reverse)
        self.expect_removed(request, user)

    def test_a_shorter_token_role_also_shortens_the_expiry_in_the_database(self):
        command = RIGHTS[RIGHTS.index("bao write auth/token/roles"):RIGHTS.index("bao policy write secret-broker-database-agent")]
        self.shell(command.replace("8h", "10m"))
        self.addCleanup(self.shell, command)
        request = self.approved()
        self.reveal(request)
        self.end(request)

    def test_with_simpler_statements_a_user_works_until_its_expiry(self):
        self.add_role("shop-plain", "15s", 'DROP ROLE \\"{{name}}\\";')
        request = self.approved("shop-plain")
        user = self.reveal(request)
        session = self.postgres.connect(user, "SET ROLE shop_read")
        self.addCleanup(kill, session)
        self.postgres.sql(f"CREATE TABLE drafts (); ALTER TABLE drafts OWNER TO \"{user['username']}\"")
        self.end(request)
        self.expect_failed_removal(request, user)
        self.assertTrue(self.postgres.accepts(user))
        wait_for(lambda: not self.postgres.accepts(user), "PostgreSQL rejects the password", pause=1)
        self.assertEqual(self.shown(request)["database_users"][0]["state"], "not_removed")
        self.postgres.sql("DROP TABLE drafts")
        self.expect_removed(request, user)
        self.assertIsNone(session.poll())

    def test_users_end_on_time_after_crashes_and_with_everything_stopped(self):
        vault, server = self.to_vault, self.to_server
        requests = []
        for tap, step in ((vault, "/token/create/"), (vault, "^/v1/database/creds/"), (vault, "/leases/renew/"), (server, "/database-user$"),
                          (server, "/wraps$"), (server, "/complete$")):
            request = self.kill_agent_after(tap, step, lambda: self.approved(seconds=60))
            user = self.reveal(request)
            requests.append(request)
            self.wait_until(request, lambda shown: all(listed["state"] == "removed" for listed in shown["database_users"][:-1]))
            self.end(request)
            self.expect_removed(request, user)
        # The server never learned about the users of the second and third crash.
        self.assertEqual([self.in_database(request) for request in requests[:1] + requests[3:]], [[]] * 4)

        last = self.approved(seconds=60)
        user = self.reveal(last)
        end_of_access = time.monotonic() + 60
        kill(self.agent)
        self.broker.server.stop()
        try:
            wait_for(lambda: not any(request[:8] in name for name in self.postgres.temporary_users() for request in [*requests, last]),
                     "Vault drops the users", pause=1)
            self.assertLess(time.monotonic(), end_of_access)
            self.assertFalse(self.postgres.accepts(user))
        finally:
            self.broker.start_server(PATIENT_SERVER | SETTINGS)
        self.wait_until(last, lambda shown: shown["database_users"][0]["state"] == "not_removed")
        self.start_agent()
        self.expect_removed(last, user)

    def test_a_removal_survives_a_crash_after_each_step(self):
        for tap, step in ((self.to_vault, "/leases/lookup"), (self.to_server, "/database-user$"), (self.to_vault, "/leases/revoke/")):
            request = self.approved()
            user = self.reveal(request)
            self.kill_agent_after(tap, step, lambda: self.end(request))
            self.expect_removed(request, user)


class InFakeVault(DatabaseUsers, unittest.TestCase):
    @classmethod
    def start_vault(cls):
        client = f"PYTHONPATH='{os.environ['PYTHONPATH']}' '{sys.executable}' -B '{database_vault.__file__}'"
        return database_vault.DatabaseVault(cls.postgres), client


class WithRealVault(DatabaseUsers):
    """Adds the tests of behaviour that the fake doesn't imitate."""

    def test_the_database_log_has_no_working_password(self):
        request = self.approved()
        user = self.reveal(request)
        logged = re.findall(r"""ROLE "?([\w-]+)"? .*PASSWORD '(.*?)'""", self.postgres.log())
        for name in (user["username"], "openbao"):
            passwords = [password for role, password in logged if role == name]
            self.assertTrue(passwords, name)
            for password in passwords:
                self.assertFalse(self.postgres.accepts({"username": name, "password": password}), name)
        self.assertNotIn(user["password"], self.postgres.log())
        self.end(request)


class InOpenBao(WithRealVault, unittest.TestCase):
    @classmethod
    def start_vault(cls):
        bao = program(f"{BUILD}/tests")
        return OpenBao(bao, f"{cls.directory}/vault"), f"'{bao}'"


class InOpenBaoWithPostgres18(InOpenBao):
    @classmethod
    def start_postgres(cls):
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
