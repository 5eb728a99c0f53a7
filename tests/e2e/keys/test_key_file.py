#!/usr/bin/env python3
"""Production servers with a key file and no key service: the main job, a rotation, an older backup, and keys that are wrong or missing."""

import base64
import os
import subprocess
import unittest

from harness import DEADLINE_SECONDS, JWT_SECRET, PASSWORD, home, sbctl
from keys.authenticator import code_of
from released_server import NEW, DatabaseTest

KEY, PREVIOUS = "SB_WRAP_MASTER_KEY_FILE", "SB_WRAP_MASTER_KEY_PREVIOUS_FILE"


class KeyFileTest(DatabaseTest):
    def setUp(self):
        super().setUp()
        self.old, self.new = self.create_key("old"), self.create_key("new")
        self.factors = {}
        self.install(NEW)
        self.serve(self.old)
        self.log_in("admin", "approver", "developer")
        self.agent = self.create_agent("file")

    def create_key(self, name):
        subprocess.run(f"umask 077; openssl rand -base64 32 >{name}", shell=True, cwd=self.folder, check=True)
        return f"{self.folder}/{name}"

    @staticmethod
    def settings(key, previous):
        return {"SB_ENV": "production", "SB_KMS_BACKEND": "local", "SB_WRAP_MASTER_KEY": "", KEY: key, PREVIOUS: previous, "SB_DRAIN_DELAY": "0s"}

    def serve(self, key, previous="", port=None, **more):
        """With `port`, restarts that server."""
        if port:
            self.stop(port)
        return self.start(NEW, port, **self.settings(key, previous) | more)

    def command(self, exit_code, line, key, previous="", **more):
        """Runs sb-server to its end, and returns what it has printed."""
        done = subprocess.run([f"{NEW}/sb-server", *line.split()], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              env={"PATH": os.environ["PATH"], "DATABASE_URL": self.database.url(), "API_ADDR": "127.0.0.1:0",
                                   "SB_JWT_SECRET": JWT_SECRET, **self.settings(key, previous), **more},
                              encoding="utf-8", check=False, timeout=DEADLINE_SECONDS)
        self.assertEqual(done.returncode, exit_code, done.stdout)
        return done.stdout

    def rewrap(self):
        for arguments in (["login", "admin@example.org", "--password-stdin"], ["kms", "rewrap"]):
            sbctl(*arguments, env=home(self.folder, SB_SERVER=f"http://127.0.0.1:{self.port}"), typed=PASSWORD)

    def add_second_factor(self, name):
        self.factors[name] = self.ask(200, name, "POST /auth/second-factor", {"password": PASSWORD})["secret"]
        self.ask(200, name, "POST /auth/second-factor/confirm", {"code": code_of(self.factors[name])})

    def log_in_with_codes(self):
        # A code works once, and the next one comes only after 30 seconds.
        self.sql("UPDATE totp_secrets SET used_steps = '{}'")
        for name, secret in self.factors.items():
            given = {"email": f"{name}@example.org", "password": PASSWORD}
            self.ask(401, None, "POST /auth/login", given)
            self.headers[name] = {"Authorization": "Bearer " + self.ask(200, None, "POST /auth/login", given | {"code": code_of(secret)})["token"]}

    def change(self, name):
        return self.submit(name, key_values={"K": f"value of {name}"})

    def carry_out(self, *requests):
        agent = self.start_agent(NEW, self.agent)
        self.wait_until_executed(*map(self.approve, requests))
        agent.terminate()
        agent.wait(DEADLINE_SECONDS)


class KeyFile(KeyFileTest):
    def test_key_rotation_on_two_servers_preserves_all_data(self):
        first = self.port
        self.carry_out(self.change("done"))
        read = self.submit("done", target_keys=["K"])
        self.carry_out(read)
        self.add_second_factor("approver")
        waiting = {"before": self.change("before")}

        second = self.serve(self.old, self.new)
        self.serve(self.new, self.old, first)
        self.add_second_factor("developer")
        waiting["new"] = self.change("new")
        # Halfway through the swap, each server opens what the other has encrypted.
        for self.port in (first, second):
            self.log_in_with_codes()
        waiting["old"] = self.change("old")
        self.serve(self.new, self.old, second)
        self.rewrap()
        os.remove(self.old)
        for port in (first, second):
            self.serve(self.new, port=port)

        self.log_in_with_codes()
        self.carry_out(*waiting.values())
        for name in waiting:
            self.assertEqual(self.secret(name), {"K": f"value of {name}"})
        (wrap,) = self.ask(200, "developer", f"GET /requests/{read}/wraps")
        revealed = self.ask(200, "developer", f"POST /requests/{read}/wraps/{wrap['id']}/consume", {})
        self.assertEqual(base64.b64decode(revealed["value"]), b"value of done")

    def test_restoring_older_backup_requires_previous_key(self):
        self.add_second_factor("approver")
        self.command(0, f"backup --file {self.folder}/dump", self.old)
        self.serve(self.new, self.old, self.port)
        self.rewrap()
        self.stop(self.port)
        self.command(0, f"restore --replace --file {self.folder}/dump", self.new)
        self.migrate(NEW)
        self.assertIn(PREVIOUS, self.command(78, "serve", self.new))
        self.serve(self.new, self.old)
        self.rewrap()
        self.serve(self.new, port=self.port)
        self.log_in_with_codes()

    def test_missing_or_wrong_key_prevents_start_and_keeps_data(self):
        self.add_second_factor("approver")
        request = self.change("waiting")
        self.stop(self.port)
        before = self.dump("--data-only")
        gone, readable, short = f"{self.folder}/gone", self.create_key("readable"), self.create_key("short")
        os.chmod(readable, 0o644)
        os.truncate(short, 20)
        for exit_code, key, more, cause in (
                (2, self.old, {"SB_KMS_BACKEND": ""}, "SB_KMS_BACKEND must specify"),
                (2, "", {PREVIOUS: self.old}, f"{KEY} must point to"),
                (1, gone, {}, f"{KEY} cannot be used"),
                (1, readable, {}, "chmod"),
                (1, short, {}, "32 bytes"),
                (1, self.old, {PREVIOUS: gone}, f"{PREVIOUS} cannot be used"),
                (78, self.new, {}, f"{KEY} does not match this database")):
            with self.subTest(cause):
                self.assertIn(cause, self.command(exit_code, "serve", key, **more))
        self.assertIn("can still decrypt this database", self.command(1, "recover --new-key --yes", self.new, self.old))
        self.assertFalse(os.path.exists(gone))
        self.assertEqual(self.dump("--data-only"), before)
        self.serve(self.old)
        self.log_in_with_codes()
        self.carry_out(request)

    def test_unfinished_rotation_needs_both_keys(self):
        for use_new_key in (lambda: self.change("waiting"), lambda: self.add_second_factor("approver")):
            self.serve(self.new, self.old, self.port)
            self.log_in("approver")
            use_new_key()
            self.stop(self.port)
            for command in ("serve", "check-config"):
                self.assertRegex(self.command(78, command, self.old), f"a key that is not configured.*{PREVIOUS}")
            # If the new key is lost, there is still a way on.
            output = self.command(0, "recover --new-key --yes", self.old)
            self.assertRegex(output, f"a key that is not configured.*{PREVIOUS}.*\n.*can still decrypt")
            self.assertNotIn("cannot decrypt this database", output)
            self.serve(self.old)

    def test_recovery_from_leaked_key_requires_fresh_key(self):
        self.serve(self.new, self.old, self.port)
        self.rewrap()
        self.stop(self.port)
        self.assertIn("can still decrypt this database", self.command(1, "recover --new-key --yes", self.new))
        fresh = self.create_key("fresh")
        self.assertRegex(self.command(0, "recover --new-key --yes", fresh), f"cannot decrypt this database.*{PREVIOUS}")
        self.serve(fresh)

    def test_doctor_warns_about_settings_refused_in_production(self):
        as_server = {"DATABASE_URL": self.database.url("upgraded_app")}
        self.assertNotRegex(self.command(0, "doctor", self.old, **as_server), "warn +production")
        output = self.command(0, "doctor", self.old, SB_ENV="dev", SB_ALLOW_USER_ID_PARAM="true", **as_server)
        self.assertRegex(output, "warn +production +: SB_ENV=dev .*\nwarn +production +: .*SB_ALLOW_USER_ID_PARAM")


if __name__ == "__main__":
    unittest.main(verbosity=2)
