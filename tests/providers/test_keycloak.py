#!/usr/bin/env python3
"""Groups, leavers, fresh logins, pipelines and a new address with Keycloak, which this test fetches with Maven."""

import json
import os
import subprocess
import sys
import tempfile
import time
import unittest

from company import CLIENT, SECRET, Company
from harness import BIN, BUILD, free_port, run, wait_for
from keycloak import Keycloak, program

# The shortest time that a workflow can require.
FRESH_SECONDS = 60


class BesideKeycloak(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="keycloak-")
        cls.addClassCleanup(place.cleanup)
        cls.place = place.name
        cls.url = f"http://127.0.0.1:{free_port()}"
        os.makedirs(f"{cls.place}/provider")
        cls.provider = Keycloak(program(f"{BUILD}/tests"), f"{cls.place}/provider", CLIENT, SECRET, cls.url)
        cls.addClassCleanup(cls.provider.stop)

    def setUp(self):
        # One test gives the provider another address.
        self.company = self.start(self.provider.issuer())

    def start(self, issuer):
        company = Company(self.place, self.url, issuer, SB_OIDC_SESSION_CHECK="1s", SB_OUTBOUND_ALLOW="127.0.0.1/32")
        self.addCleanup(company.stop)
        return company

    def log_in(self, browser):
        code, output, page = self.company.browse(browser.name, browser.visit, "login", "--sso")
        self.assertEqual(code, 0, f"{output} {page}")

    def test_group_membership_grants_and_revokes_roles(self):
        with open(f"{self.place}/groups.yaml", "w", encoding="utf-8") as file:
            file.write("group_roles:\n  - role: approver\n    groups: [shop-leads]\n")
        self.company.broker.sbctl("admin", "apply", "--yes", "-f", file.name)
        ada = self.provider.add_person("ada", "shop-leads", "shop")

        def approves():
            self.log_in(ada)
            return "secret.approve" in self.company.whoami("ada")["permissions"]

        self.assertTrue(approves())
        logins = json.loads(self.company.broker.sbctl("admin", "audit", "--action", "auth.login"))
        self.assertIn(["shop", "shop-leads"], [sorted(each["metadata"].get("groups", [])) for each in logins])
        person = self.provider.id_of("users", "ada")
        for group in ("shop", "shop-leads"):
            self.provider.admin("DELETE", f"main/users/{person}/groups/{self.provider.id_of('groups', group)}")
        # Keycloak sends no groups for a person without one.
        self.assertFalse(approves())

    def test_a_pipeline_login_requires_matching_subject_and_audience(self):
        broker = self.company.broker
        subject, token = self.provider.add_workload("deploy", self.url)
        broker.trust(self.provider.issuer(), "--claim", f"sub={subject}")
        self.assertEqual(broker.pipeline(token, "whoami")["email"], "ci@example.org")
        self.assertEqual(broker.pipeline(self.provider.add_workload("other", self.url)[1], "whoami"), "sub")
        self.assertEqual(broker.pipeline(self.provider.add_workload("elsewhere", "vault")[1], "whoami"), "aud")

    def test_login_ends_when_user_is_disabled_deleted_or_logged_out(self):
        browsers = {name: self.provider.add_person(name) for name in ("stays", "disabled", "deleted", "logged-out")}
        for browser in browsers.values():
            self.log_in(browser)
        ids = {name: self.provider.id_of("users", name) for name in browsers}
        self.provider.admin("PUT", f"main/users/{ids['disabled']}", {"enabled": False})
        self.provider.admin("DELETE", f"main/users/{ids['deleted']}")
        self.provider.admin("POST", f"main/users/{ids['logged-out']}/logout")
        for name in ("disabled", "deleted", "logged-out"):
            wait_for(lambda name=name: not self.company.whoami(name), f"the login ends: {name}")
        self.assertTrue(self.company.whoami("stays"))

    def test_fresh_login_rule_forces_reauthentication(self):
        broker = self.company.broker
        eve = self.provider.add_person("eve")
        self.log_in(eve)
        broker.sbctl("admin", "grant", "add", "eve@corp.example", "approver")
        workflow = json.loads(broker.sbctl("admin", "workflow", "list"))[0]["name"]
        broker.sbctl("admin", "workflow", "update", workflow, "--fresh-login", f"{FRESH_SECONDS}s")
        number = json.loads(broker.sbctl("developer", "request", "patch", "vault", "app/fresh", "--value-stdin", "K", "--justification", "a test",
                                         given="v"))["id"]
        time.sleep(FRESH_SECONDS + 1)
        self.assertEqual(eve.logins, 1)
        code, output, _ = self.company.browse("eve", eve.visit, "request", "approve", number)
        self.assertEqual((code, eve.logins), (0, 2), output)

    def test_move_identities_keeps_account_after_issuer_change(self):
        kim = self.provider.add_person("kim")
        self.log_in(kim)
        account = self.company.whoami("kim")["id"]
        self.company.stop()
        self.company = self.start(self.provider.issuer("localhost"))
        code, output, _ = self.company.browse("kim", kim.visit, "login", "--sso")
        self.assertEqual(code, 1)
        self.assertIn("Another account already uses your email address.", output)
        run([f"{BIN}/sb-server", "move-identities", "--from", self.provider.issuer()],
            {**self.company.settings, "SB_ENV": "dev", "DATABASE_URL": self.company.broker.server.database_url})
        self.log_in(kim)
        self.assertEqual(self.company.whoami("kim")["id"], account)


if __name__ == "__main__":
    try:
        program(f"{BUILD}/tests")
    except (OSError, subprocess.CalledProcessError):
        print("Keycloak cannot be fetched from Maven Central")
        sys.exit(77)
    unittest.main(verbosity=2)
