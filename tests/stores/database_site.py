"""A database, a Vault, a server and an agent for temporary database users, set up by the commands in the manual."""

import base64
import json
import os
import re
import tempfile
from pathlib import Path

from broker import Broker
from harness import BIN, DEADLINE_SECONDS, PASSWORD, PATIENT_SERVER, SOURCE, free_port, home, kill, psql, run, sbctl, wait_for
from postgres import Postgres
from tap import Tap


def commands_of(page):
    return re.findall(r"(?ms)^```sh\n(.*?)^```", Path(SOURCE, "docs", page).read_text(encoding="utf-8"))


PREPARE, ENGINE, RIGHTS, AGENT, PROTECT, REQUEST = commands_of("database-users.md")
MYSQL_PROCEDURE, MYSQL_USER, MYSQL_ENGINE, MYSQL_REQUEST = commands_of("reference/mysql.md")
CLOSE_CONNECTIONS, CONFIRM = commands_of("reference/database-users.md")
SETTINGS = {"SB_RATE_LIMIT": "0", "SB_WORKER_JOBS_RECOVERY_INTERVAL": "1s"}


class DatabaseSite:
    """A subclass adds `start_vault`, which returns the server and the command line of its client."""

    SETUP = PREPARE + ENGINE

    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="database-users-")
        cls.addClassCleanup(place.cleanup)
        cls.directory = place.name
        cls.database = cls.start_database()
        cls.addClassCleanup(cls.database.remove)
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

        cls.shell(cls.SETUP + RIGHTS + AGENT)
        cls.start_agent()
        wait_for(lambda: cls.call("admin", "GET /secrets")["items"], "the roles are discovered")
        cls.advice = cls.shell(PROTECT)

    @classmethod
    def start_database(cls):
        return Postgres()

    @classmethod
    def add_account(cls, name, *roles):
        cls.broker.users[name] = {"email": f"{name}@example.org", "password": PASSWORD}
        account = cls.call("admin", "POST /users", cls.broker.users[name])
        psql(cls.broker.server.database_url, "UPDATE users SET password_needs_change = false")
        for role in roles:
            cls.broker.sbctl("admin", "grant", "add", f"{name}@example.org", role)
        return account["id"]

    @classmethod
    def environment(cls, role):
        return home(f"{cls.directory}/{role}", SB_SERVER=cls.broker.url, **cls.database.address,
                    PATH=f"{cls.directory}/bin:{BIN}:{cls.database.programs}:{os.environ['PATH']}")

    @classmethod
    def shell(cls, commands):
        vault = {"BAO_ADDR": cls.vault.url, "VAULT_ADDR": cls.vault.url, "VAULT_TOKEN": cls.vault.token}
        done = run(["bash", "-euc", commands], cls.environment("admin") | cls.database.owner | vault, cwd=cls.directory)
        return done.stdout + done.stderr

    @classmethod
    def agent_settings(cls):
        settings = dict(line.split("=", 1) for line in Path(cls.directory, "agent.env").read_text(encoding="utf-8").splitlines())
        return settings | {"SB_CP_ENDPOINT": cls.to_server.url, "SB_VAULT_ADDR": cls.to_vault.url, "SB_INSECURE_TRANSPORT": "true",
                           "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_SHUTDOWN_GRACE": "1s"}

    @classmethod
    def start_agent(cls):
        cls.agent, _ = cls.broker.start_agent("agent", [], cls.agent_settings())

    def restart_server(self, settings):
        self.broker.server.stop()
        self.broker.start_server(PATIENT_SERVER | settings)

    def tearDown(self):
        # The next test's request must not become a repeat reveal.
        psql(self.broker.server.database_url, "UPDATE request_accesses SET ends_at = now() WHERE ends_at > now()")

    def add_role(self, name, max_ttl="8h", revocation=None, mistake=("", "")):
        """Adds a copy of the manual's role. `mistake` is a part of its command, and what replaces it."""
        command = self.SETUP[self.SETUP.index("bao write database/roles"):].replace("shop-read", name).replace("8h", max_ttl).replace(*mistake)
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
        self.assertTrue(self.database.accepts(user))
        # PostgreSQL enforces the end itself, in case Vault is down by then.
        if isinstance(self.database, Postgres):
            ends_at = self.shown(request)["database_users"][-1]["ends_at"]
            self.assertEqual(self.database.sql(f"SELECT rolvaliduntil <= '{ends_at}'::timestamptz + interval '5 seconds' FROM pg_roles "
                                               f"WHERE rolname = '{user['username']}'"), "t")
        return user

    def end(self, request):
        self.call("ben", f"POST /requests/{request}/end-access", {})

    def in_database(self, request):
        return [name for name in self.database.temporary_users() if request[:8] in name]

    def expect_removed(self, request, user=None):
        shown = self.wait_until(request, lambda shown: {listed["state"] for listed in shown["database_users"]} == {"removed"})
        self.assertFalse({listed["username"] for listed in shown["database_users"]} & set(self.database.temporary_users()))
        self.assertFalse(user and self.database.accepts(user))

    def expect_failed_removal(self, request, user):
        self.wait_until(request, lambda shown: shown["database_users"][0]["state"] == "removed"
                        or user["username"] in self.call("admin", "GET /stores")[0].get("database_user_note", ""))
        self.assertEqual(self.shown(request)["database_users"][0]["state"], "not_removed")

    def expect_unconfirmed(self, request, text):
        return self.wait_until(request, lambda shown: text in shown["database_users"][0]["text"])["database_users"][0]

    def confirm(self, request):
        self.shell(CONFIRM.replace("REQUEST", request))

    def doctor(self):
        return sbctl("doctor", env=self.environment("admin"), code=None).stdout

    def agent_log(self):
        return Path(self.directory, "agent.log").read_text(encoding="utf-8")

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
