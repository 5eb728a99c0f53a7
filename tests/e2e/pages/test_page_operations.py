#!/usr/bin/env python3
"""Types the recipes for operations, backups, troubleshooting and personal data on a trial. test_manual.py has the restore in place."""

import json
import os
import re
import textwrap
import unittest
import urllib.request

from harness import DEADLINE_SECONDS
from manual_pages import PASSWORD, assert_shows, recipes_of, section_of
from trial_machine import TrialTest


def steps_of(heading):
    """Returns the commands and the shown lines of the fenced blocks in a numbered list."""
    found = re.findall(r"(?ms)^   ```sh\n(.*?)^   ```\n(?:   ```text\n(.*?)^   ```)?", section_of("backup", heading))
    return [(textwrap.dedent(commands), shown.splitlines()) for commands, shown in found]


@unittest.skipUnless(os.geteuid() == 0, "needs root, whom PostgreSQL lets in as its administrator")
class Operations(TrialTest):
    def follow(self, commands, shown):
        assert_shows(shown, self.type(commands))

    def ask(self, value):
        return json.loads(self.type(f"printf '{value}' | command sbctl request patch file app/db --value-stdin PASSWORD --reason new "
                                    "-o json 2>/dev/null"))["id"]

    def carry_out(self, request, value):
        self.type(f"sbctl request approve {request}", "ben")
        self.type(f"timeout 60 sbctl request watch {request}; grep '{value}' $MACHINE/agent/secrets/app/db.json")

    def test_backup_restores_on_new_machine(self):
        request = self.ask("open at the backup")
        backup, _, settings = recipes_of("backup", "Back up")
        self.type("touch /etc/ssl/broker.crt /etc/ssl/broker.key")
        self.follow(*backup)
        self.type(f"{settings.commands}mv /var/backups/secret-broker/*.dump backup.dump")
        self.assertEqual(self.type("stat --format %a settings.tar"), "600\n")

        self.type("systemctl stop sb-agent sb-server; rm -r /etc/secret-broker/* /etc/ssl/* $MACHINE/agent/agent.key")
        for lost in ("DATABASE secret_broker", "ROLE sb_app", "ROLE sb_owner"):
            self.sql(f"DROP {lost}")

        (put_back, _), restore, start = steps_of("Restore on a new machine")
        password = re.search("password='(.+?)'", self.type(put_back)).group(1)
        create = "runuser -u postgres -- createuser --pwprompt sb_app"
        # Without a terminal, createuser reads the password from its input.
        self.replaced = {create: f"printf '%s\\n' '{password}' '{password}' | setsid --wait {create}", "enable --now": "start"}
        self.follow(*restore)
        self.follow(*start)
        self.log_in()
        self.assertIn('"expired"', self.type(f"ls /etc/ssl/broker.key; sbctl request show {request} -o json"))
        self.carry_out(self.ask("after the loss"), "after the loss")

    def test_restore_recreates_dropped_database(self):
        self.type("sb-server backup --file backup.dump; systemctl stop sb-server")
        self.sql("DROP DATABASE secret_broker")
        _, (commands, shown), _ = steps_of("Restore on a new machine")
        self.follow(re.sub(r".* createuser .*\n", "", commands), shown)
        self.assertEqual(self.sql("SELECT DISTINCT tableowner FROM pg_tables WHERE schemaname = 'public'", "secret_broker"), "sb_owner\n")
        self.type("systemctl start sb-server")
        self.log_in()

    def test_documented_checks_and_credential_rotations_work(self):
        self.carry_out(self.ask("first"), "first")
        self.follow(*recipes_of("troubleshooting", "Diagnose a problem")[0])
        self.follow(*recipes_of("operations", "Migrate the database")[0])

        # The steps for SB_JWT_SECRET end no login.
        old = self.type(". /etc/secret-broker/server.env; printf %s $SB_JWT_SECRET")
        new = self.type("openssl rand -base64 48").strip()
        for current, previous in ((old, new), (new, old)):
            self.append("/etc/secret-broker/server.env", f"SB_JWT_SECRET={current}\nSB_JWT_SECRET_PREVIOUS={previous}\n")
            self.type("systemctl restart sb-server; sbctl whoami")

        rotate = re.search("`(sbctl agent rotate NAME.*?)`", section_of("operations", "Rotate credentials")).group(1)
        self.type(f"{rotate.replace('NAME', 'trial')} --grace 0s; mv identity.json /etc/secret-broker/; rm $MACHINE/agent/agent.key; "
                  "systemctl restart sb-agent")
        self.carry_out(self.ask("second"), "second")

    def test_personal_data_is_exported_and_erased(self):
        self.replaced = {"dora@": "ben@"}
        voted = self.ask("first")
        self.carry_out(voted, "first")
        self.ask("without a vote")
        self.type("sbctl grant add ben@example.org developer; sbctl user update ben@example.org --name Benno")
        own = json.loads(self.type("sbctl request read file app/db --key PASSWORD --reason mine -o json 2>/dev/null", "ben"))["id"]
        (export,) = recipes_of("personal-data", "Export a person's data")
        self.type(export.commands)
        self.assertEqual([request["id"] for request in json.loads(self.type("cat requests.json"))], [own, voted])
        for file, length in (("roles.json", 2), ("sessions.json", 1)):
            self.assertEqual(len(json.loads(self.type(f"cat {file}"))), length, file)
        self.assertIn("request.approve", self.type("cat actions.ndjson"))
        self.assertIn("user.update", self.type("cat account-events.ndjson"))

        erase = re.search("`(sbctl user erase-name .*?)`", section_of("personal-data", "Erase a person's name")).group(1)
        self.type(f"sbctl user disable ben@example.org; {erase} --yes")
        self.assertNotRegex(self.type("sbctl user list -o json; sbctl report requests -o json"), "ben@|Benno")
        self.assertIn("ben@example.org", self.type("sbctl audit export"))

    def test_log_warns_when_proxy_omits_forwarded_header(self):
        def warnings_after_a_login(**headers):
            body = json.dumps({"email": "ada@example.org", "password": PASSWORD}).encode()
            login = urllib.request.Request(f"http://{self.address}/api/v1/auth/login", body, {"Content-Type": "application/json", **headers})
            self.systemctl("restart", "sb-server")
            for _ in range(2):
                urllib.request.urlopen(login, timeout=DEADLINE_SECONDS).close()
            self.systemctl("stop", "sb-server")
            return self.type("cat $MACHINE/sb-server.log").count("is missing the Forwarded header")

        self.append("/etc/secret-broker/server.env", "SB_PROXY_HEADER=Forwarded\nSB_TRUSTED_PROXIES=127.0.0.2\n")
        self.assertEqual(warnings_after_a_login(), 0)
        self.append("/etc/secret-broker/server.env", "SB_TRUSTED_PROXIES=127.0.0.1\n")
        self.assertEqual(warnings_after_a_login(Forwarded="for=192.0.2.1"), 0)
        self.assertEqual(warnings_after_a_login(), 1)


if __name__ == "__main__":
    unittest.main(verbosity=2)
