#!/usr/bin/env python3
"""Runs scripts/demo, and visits its company with nothing but what the script has printed."""

import json
import os
import re
import shutil
import signal
import socket
import subprocess
import tempfile
import unittest
import urllib.parse
from pathlib import Path

import programs
from harness import BIN, DEADLINE_SECONDS, SOURCE, free_port, sbctl

DEMO = f"{SOURCE}/scripts/demo"
# After any edit, a real build would replace the programs that other tests are using. So this cmake only checks the targets.
# The test demo_once really builds.
CMAKE = rf"""#!/bin/sh
[ "$1" != --version ] || exec '{shutil.which("cmake")}' --version
for target in $(echo "$*" | sed -n 's/.* --target //p'); do
    ls "$SB_BINARY_DIR/$target" || exit
done
"""
# What a visitor's shell may name. None of it exists, so the demo fails if it uses any.
FOREIGN = {"DATABASE_URL": "postgresql:///shop?host=/nonexistent", "PGSERVICE": "shop", "SB_KMS_BACKEND": "vault-transit",
           "SB_TOKEN_FILE": "/nonexistent/token", "SB_CA_FILE": "/nonexistent/ca.pem", "SB_STORES_FILE": "/nonexistent/stores.yaml"}


class DemoTest(programs.ProgramTest):
    def start_demo(self, *options):
        """Returns the process, and what it prints until everything runs."""
        environment = {name: value for name, value in os.environ.items() if name not in ("DISPLAY", "WAYLAND_DISPLAY", "SB_PUBLIC_URL")}
        with open(f"{self.folder}/cmake", "w", encoding="utf-8") as cmake:
            cmake.write(CMAKE)
        os.chmod(cmake.name, 0o755)
        environment["PATH"] = f"{self.folder}:{environment['PATH']}"
        self.environment = {**environment, "SB_DEMO_DIR": f"{self.folder}/demo", "SB_DEMO_LISTEN": f"127.0.0.1:{free_port()}"}
        # What an earlier run has left must not get in the way.
        os.makedirs(f"{self.folder}/demo/company/secrets")
        demo = subprocess.Popen([DEMO, *options], env=self.environment | FOREIGN, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.addCleanup(demo.communicate)
        self.addCleanup(demo.terminate)
        output = ""
        for line in demo.stdout:
            output += line
            if "Ctrl+C" in line:
                return demo, output
        return self.fail(f"the demo has ended:\n{output}")

    def requests_of(self, person, *options):
        return self.sbctl_json(person, "request", "list", *options)

    def log_in_everyone(self, output):
        """Returns the people that the demo lists, and their password."""
        self.url, password = re.search(r"open (\S+) and sign in. The password for all users is (\S+)", output).groups()
        people = re.findall(r"(?m)^ +(\w+)@example\.org ", output)
        for person in people:
            self.sbctl(person, "login", f"{person}@example.org", "--password-stdin", typed=password)
        return people, password

    def check_set_and_bad_value(self, output):
        """Checks that Ben's inbox has the set and the bad value that the demo announces, and that his approval writes the set."""
        set_ticket, bad_ticket = re.search(r"a set of two secrets .*\((OPS-\d+)\), and a bad value \((OPS-\d+)\)", output).groups()
        inbox = [self.sbctl_json("ben", "request", "show", request["id"]) for request in self.requests_of("ben", "--inbox")]
        self.assertEqual(len(inbox), 10)

        bad = [request for request in inbox if "ends with a line break" in json.dumps(request.get("value_checks"))]
        self.assertEqual([request["target_secret_ref"] for request in bad], ["shop/prod/search"])
        self.assertIn(bad_ticket, bad[0]["justification"])

        members = [request for request in inbox if request.get("set")]
        self.assertCountEqual([member["target_secret_ref"] for member in members], ["shop/staging/uploads", "shop/staging/cdn"])
        for member in members:
            self.assertIn(set_ticket, member["justification"])
            self.sbctl("ben", "request", "approve", member["id"])
        self.sbctl("dora", "request", "watch", members[0]["id"])
        self.assertEqual(self.sbctl_json("dora", "request", "show", members[0]["id"])["set"]["counts"]["executed"], 2)
        # The set has changed the existing secrets, instead of creating new ones in another mount.
        for member in members:
            history = self.sbctl("dora", "secret", "history", member["target_secret_ref"])
            self.assertRegex(history, rf"(?s){set_ticket}.*Set up staging")

    def check_plain_settings(self, output):
        """Checks that Ben can see the plain change and the comparison that the demo announces."""
        ticket = re.search(r"a change to a plain setting.*\((OPS-\d+)\)", output).group(1)
        change = next(request for request in self.requests_of("ben", "--inbox") if ticket in request["justification"])
        keys = self.sbctl_json("ben", "request", "show", change["id"])["key_changes"]["keys"]
        self.assertEqual({key["key_name"]: key.get("value_text") for key in keys if not key.get("is_unchanged")},
                         {"TIMEOUT_MS": "3000 → 5000", "DB_PASSWORD": None})
        sides = re.search(r"view=compare&left=(\S+)&right=(\S+)", output).groups()
        compared = sbctl("compare", *sides, env=self.home_of("ben", SB_SERVER=self.url), code=1)
        self.assertRegex(compared.stdout, r"TIMEOUT_MS\s+5000\s+3000")


class OtherStores(DemoTest):
    """Installs the stores from PyPI."""

    def check_store(self, provider):
        _, output = self.start_demo("--provider", provider)
        self.log_in_everyone(output)
        self.check_set_and_bad_value(output)
        self.check_plain_settings(output)

    def test_vault_inbox_has_a_set_and_a_bad_value(self):
        self.check_store("vault")

    def test_aws_inbox_has_a_set_and_a_bad_value(self):
        self.check_store("aws-sm")


class Demo(DemoTest):
    def check_walkthrough(self, output):
        walkthrough = output[output.index("== Dora changes"):output.index("== more requests")].strip()
        self.assertRegex(walkthrough, r"(?s)Pending\. 2 approvals.*Approved\..*wrote 1 value.*PASSWORD=")
        self.assertNotRegex(walkthrough, r"[0-9a-f]{8}-[0-9a-f]{4}|\dT\d|wrap\.create")
        self.assertLessEqual(len(walkthrough.splitlines()), 24, walkthrough)
        self.assertLessEqual(max(map(len, walkthrough.splitlines())), 100, walkthrough)

    def seen_by(self, person, *words):
        """Returns what sbctl shows at a terminal, with the login that the demo has made."""
        environment = {**self.environment, "XDG_RUNTIME_DIR": f"{self.folder}/demo/company/{person}", "SB_SERVER": self.url, "COLUMNS": "120"}
        command = [f"{os.path.dirname(DEMO)}/at_terminal.py", f"{BIN}/sbctl", *words]
        return subprocess.check_output(command, env=environment, stdin=subprocess.DEVNULL, text=True, timeout=DEADLINE_SECONDS)

    def check_words_at_a_terminal(self, request):
        self.assertRegex(self.seen_by("ben", "show", request), r"(?s)\(in 7 days\).*Approved by Samira Haddad")
        self.assertRegex(self.seen_by("ada", "agent", "list"), r"file “eu” +file “eu”")
        self.assertNotIn("version:", self.seen_by("dora", "show", "shop/prod/database"))

    def check_for_problems(self):
        """Checks what the console's overview, rules and audit trail would show in red."""
        self.sbctl("ada", "policy", "lint")
        events = self.sbctl_json("grace", "audit", "--limit", "1000")
        self.assertIn("policy.create", [event["action"] for event in events])
        self.assertEqual([event["text"] for event in events if event["status"] != "success"], [])
        # The company's rules add an emergency role and timed access, so applying them counts as weaker than the default rule.
        self.assertEqual([event["action"] for event in events].count("protection.weaken"), 1)
        self.assertFalse(any(row["looks_like_production"] for row in self.sbctl_json("ada", "coverage")["rows"]))
        self.assertEqual(self.sbctl_json("ada", "secret", "list", "--changed-outside")["items"], [])

    def check_script_for_macs(self, password):
        def check(program, typed):
            return subprocess.run([f"{SOURCE}/scripts/check-sbctl", program, self.url], input=typed + "\n", env=self.environment | FOREIGN,
                                  capture_output=True, text=True, check=False, timeout=DEADLINE_SECONDS)

        passed = check(f"{BIN}/sbctl", password)
        self.assertEqual(passed.returncode, 0, passed.stdout + passed.stderr)
        self.assertRegex(self.secret("shop/staging/database")["PASSWORD"], "^checked by ")
        for program, typed in (f"{BIN}/sbctl", "wrong"), ("true", password):
            failed = check(program, typed)
            self.assertEqual(failed.returncode, 1)
            self.assertIn("the check failed", failed.stderr)
        for command, error_message in ("reveal", "sbctl reveal printed 'wrong'"), ("run", "sbctl run passed 'wrong'"):
            with tempfile.TemporaryDirectory() as folder:
                faulty = Path(folder, "sbctl")
                faulty.write_text(f'#!/bin/sh\n[ "$1" != {command} ] || exec echo wrong\nexec "{BIN}/sbctl" "$@"\n', encoding="utf-8")
                faulty.chmod(0o700)
                failed = check(faulty, password)
            self.assertEqual(failed.returncode, 1)
            self.assertIn(error_message, failed.stderr)

    def test_demo_starts_with_sample_data_and_stops_cleanly(self):
        demo, output = self.start_demo()
        self.check_walkthrough(output)
        people, password = self.log_in_everyone(output)
        users = self.sbctl_json("ada", "user", "list")
        self.assertCountEqual([user["email"] for user in users], [f"{person}@example.org" for person in people])
        for user in users:
            self.assertRegex(user["display_name"], r"^[A-Z]\w+ [A-Z]\w+$")
        self.assertIn(f"{self.url}/invitation", self.sbctl("ada", "user", "invite", "newcomer@example.org"))

        places = {secret["secret_ref"].rpartition("/")[0] for secret in self.sbctl_json("dora", "secret", "list")["items"]}
        self.assertEqual(places, {"shop/prod", "shop/staging", "billing/prod", "billing/staging"})
        self.assertIn("shop/prod/search", self.sbctl("dora", "secret", "list", "--due-within", "30d"))
        self.assertEqual({request["status"] for request in self.requests_of("grace")}, {"pending", "executed", "rejected"})
        for member in ("deletes_secret", "restores_secret"):
            self.assertEqual([request["status"] for request in self.requests_of("grace") if request.get(member)], ["executed"])
        self.assertIn("Rotation, OPS-790", self.sbctl("dora", "secret", "history", "shop/prod/database"))
        self.assertIn("dora@example.org", self.sbctl("grace", "audit", "--secret", "shop/prod/database", "--action", "wrap.retrieve"))
        newest_read = self.requests_of("dora", "--type", "read")[0]["id"]
        self.assertRegex(self.sbctl("dora", "reveal", newest_read), r"^PASSWORD=\w+$")
        self.check_for_problems()
        short_texts = {row["rules"]["change"].get("short_text") for row in self.sbctl_json("ada", "coverage")["rows"]}
        self.assertIn("1 from team-leads, 1 from security", short_texts)

        self.check_set_and_bad_value(output)
        self.check_plain_settings(output)
        waiting = {request["target_secret_ref"]: request["id"] for request in self.requests_of("ben", "--inbox")}
        self.assertIn("one letter away from", self.sbctl("ben", "request", "show", waiting["shop/staging/mail"]))

        # Two team leads are not enough for production.
        for person in ("ben", "carla"):
            self.assertEqual(self.sbctl_json(person, "request", "approve", waiting["billing/prod/payments"])["status"], "pending")
        self.sbctl("emil", "request", "emergency", waiting["billing/prod/payments"], "--reason", "Nobody from security answers")

        linked = re.search(rf"will complete this request: {self.url}/requests/(\S+)", output).group(1)
        self.check_words_at_a_terminal(linked)
        before = self.secret("shop/prod/database")
        self.sbctl("ben", "request", "approve", linked)
        self.sbctl("dora", "request", "watch", linked)
        self.assertNotEqual(self.secret("shop/prod/database")["PASSWORD"], before["PASSWORD"])

        self.check_script_for_macs(password)

        second = subprocess.run([DEMO], env=self.environment, capture_output=True, text=True, check=False, timeout=300)
        self.assertIn("another demo is running", second.stderr)
        self.assertEqual(self.secret("shop/prod/database")["USER"], "shop")

        demo.send_signal(signal.SIGTERM)
        self.assertEqual(demo.wait(DEADLINE_SECONDS), 130)
        with self.assertRaises(ConnectionRefusedError):
            socket.create_connection(("127.0.0.1", urllib.parse.urlsplit(self.url).port)).close()

    def secret(self, path):
        with open(f"{self.folder}/demo/company/secrets/{path}.json", encoding="utf-8") as stored:
            return json.load(stored)


if __name__ == "__main__":
    unittest.main(verbosity=2)
