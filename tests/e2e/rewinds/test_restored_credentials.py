#!/usr/bin/env python3
"""`restore --replace` doesn't bring back a credential that was revoked or replaced after the backup."""

import re
import unittest

from harness import PASSWORD, SOURCE, call, psql, run
from released_server import NEW, DatabaseTest

ACTIVE_AGAIN = "Anything revoked after the backup may be active again"
NEW_PASSWORD = "quartz lantern orbits the meadow"


class RestoredCredentials(DatabaseTest):
    def setUp(self):
        super().setUp()
        self.install(NEW)
        self.start(NEW)
        self.log_in("admin")
        self.backup = f"{self.folder}/backup.dump"

    def id_of(self, name):
        return self.sql(f"SELECT id FROM users WHERE email = '{name}@example.org'")

    def add_people(self, *names, role="developer"):
        for name in names:
            self.database.add_user(f"{name}@example.org", role)
        self.log_in(*names)

    def add_service(self, name):
        self.ask(201, "admin", "POST /users", {"email": f"{name}@example.org", "kind": "service"})
        self.grant(name, "developer")

    def add_token(self, owner, name, creator=None):
        """`ask` knows the token by its name."""
        token = self.ask(201, creator or owner, f"POST /users/{self.id_of(owner)}/tokens", {"name": name, "expires_in_seconds": 3600})
        self.headers[name] = {"Authorization": f"Bearer {token['token']}"}
        return f"/users/{self.id_of(owner)}/tokens/{token['id']}"

    def add_trust(self, owner, name):
        trusts = f"/users/{self.id_of(owner)}/trusts"
        body = {"name": name, "issuer": "https://token.actions.githubusercontent.com", "claims": {"repository_id": [str(len(name))], "ref": [name]}}
        return f"{trusts}/{self.ask(201, 'admin', f'POST {trusts}', body)['id']}"

    def set_enabled(self, name, is_enabled, by="admin"):
        self.ask(204, by, f"PUT /users/{self.id_of(name)}/enabled", {"enabled": is_enabled})

    def can_log_in(self, name, password=PASSWORD):
        status, _ = call("POST", f"http://127.0.0.1:{self.port}/api/v1/auth/login", {"email": f"{name}@example.org", "password": password})
        self.assertIn(status, (200, 401))
        return status == 200

    def take_backup(self):
        self.database.run_command("backup", "--file", self.backup)

    def drop_old_database(self, output):
        psql(self.database.url(name="postgres"), f"DROP DATABASE {re.search(r'renamed to (\w+)', output)[1]}")

    def restore(self):
        self.stop(self.port)
        done = run([f"{NEW}/sb-server", "restore", "--replace", "--app-role", "upgraded_app", "--file", self.backup],
                   {"DATABASE_URL": self.database.url()})
        self.drop_old_database(done.stdout)
        self.start(NEW)
        return done.stdout + done.stderr

    def test_only_revoked_credentials_stay_unusable(self):
        self.add_people("leaver", "returner", "changer", "victim")
        self.add_service("ci")
        self.add_service("retired")
        revoked_token = self.add_token("ci", "revoked", "admin")
        for owner, name, creator in (("ci", "kept", "admin"), ("retired", "all revoked", "admin"), ("returner", "suspended", None),
                                     ("victim", "stolen", None)):
            self.add_token(owner, name, creator)
        deleted_trust = self.add_trust("ci", "deleted")
        self.add_trust("ci", "kept")
        self.add_trust("retired", "all deleted")
        agents = {provider: self.create_agent(provider)["id"] for provider in ("file", "vault", "aws-sm")}
        scim = [self.ask(201, "admin", "POST /scim-tokens", {"name": name})["id"] for name in ("revoked", "kept")]
        self.take_backup()

        for path in (revoked_token, deleted_trust, f"/agents/{agents['vault']}/revoke", f"/scim-tokens/{scim[0]}"):
            self.ask(204, "admin", f"POST {path}" if "agents" in path else f"DELETE {path}")
        self.ask(200, "admin", f"DELETE /users/{self.id_of('retired')}/tokens")
        rotated = self.ask(200, "admin", f"POST /agents/{agents['aws-sm']}/rotate", {})
        self.headers["rotated"] = {"X-Agent-Secret": rotated["agent_secret"]}
        for name, is_enabled in (("leaver", False), ("returner", False), ("returner", True)):
            self.set_enabled(name, is_enabled)
        self.ask(204, "changer", "POST /auth/password", {"current_password": PASSWORD, "new_password": NEW_PASSWORD})
        self.ask(204, "admin", f"PUT /users/{self.id_of('victim')}/password", {"password": NEW_PASSWORD})

        # The second restore only has the first one's audit events to go by.
        for _ in range(2):
            output = self.restore()
            self.assertIn("Cleared the password of changer@example.org", output)
            self.assertIn("Revoked the API token “stolen” of victim@example.org", output)
            self.assertNotIn(ACTIVE_AGAIN, output)
            self.assertEqual([name for name in ("admin", "leaver", "returner", "changer", "victim") if self.can_log_in(name)], ["admin", "returner"])
            self.assertFalse(self.can_log_in("changer", NEW_PASSWORD))
            for token, status in (("kept", 200), ("revoked", 401), ("all revoked", 401), ("suspended", 401), ("stolen", 401)):
                self.ask(status, token, "GET /requests")
            for caller, agent, status in (("file", "file", 204), ("vault", "vault", 401), ("aws-sm", "aws-sm", 401), ("rotated", "aws-sm", 401)):
                self.ask(status, caller, f"POST /agents/{agents[agent]}/heartbeat")
            self.assertEqual(self.sql("SELECT name FROM user_trusts UNION ALL SELECT name FROM scim_tokens WHERE revoked_at IS NULL"), "kept\nkept")

        self.log_in("admin")
        self.ask(204, "admin", f"PUT /users/{self.id_of('changer')}/password", {"password": NEW_PASSWORD})
        self.assertTrue(self.can_log_in("changer", NEW_PASSWORD))
        self.assertEqual(self.ask(200, "admin", f"GET /agents/{agents['aws-sm']}")["status"], "stale")
        rotated = self.ask(200, "admin", f"POST /agents/{agents['aws-sm']}/rotate", {"grace_seconds": 3600})
        self.assertEqual([name for name, value in rotated.items() if "until" in name and value], [])
        self.headers["rotated"] = {"X-Agent-Secret": rotated["agent_secret"]}
        self.ask(204, "rotated", f"POST /agents/{agents['aws-sm']}/heartbeat")

    def test_last_administrator_of_the_backup_stays_disabled(self):
        self.take_backup()
        self.add_people("successor", role="admin")
        self.set_enabled("admin", False, by="successor")
        self.assertIn("sb-server user add --role admin", self.restore())
        self.assertFalse(self.can_log_in("admin"))
        self.add_people("successor", role="admin")
        self.ask(200, "successor", "GET /users")

    def test_repeating_an_unfinished_restore_keeps_its_revocations(self):
        self.take_backup()
        self.set_enabled("developer", False)
        self.stop(self.port)
        output = run([f"{SOURCE}/scripts/restore", "--replace", self.backup], {"DATABASE_URL": self.database.url()}).stdout
        self.drop_old_database(output)
        self.assertIn("Disabled developer@example.org", self.restore())
        self.assertFalse(self.can_log_in("developer"))

    def test_new_installation_knows_no_revocations(self):
        self.take_backup()
        self.stop(self.port)
        self.database.drop()
        self.database.create()
        self.install(NEW, roles=["admin"])
        self.assertIn(ACTIVE_AGAIN, self.restore())

    def test_damaged_audit_trail_does_not_prevent_the_restore(self):
        self.take_backup()
        self.stop(self.port)
        self.sql("ALTER TABLE audit_events RENAME COLUMN action TO damaged")
        output = self.restore()
        self.assertIn("Cannot read the audit trail", output)
        self.assertIn(ACTIVE_AGAIN, output)
        self.assertTrue(self.can_log_in("admin"))


if __name__ == "__main__":
    unittest.main(verbosity=2)
