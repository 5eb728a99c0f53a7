#!/usr/bin/env python3
"""`sbctl login --sso` with Glewlwyd."""

import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from company import CLIENT, SECRET, Company
from glewlwyd import Glewlwyd, program
from harness import BUILD, free_port, wait_for

PASSWORD = "a password of Ada"


class BesideGlewlwyd(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="glewlwyd-")
        cls.addClassCleanup(place.cleanup)
        url = f"http://127.0.0.1:{free_port()}"
        os.makedirs(f"{place.name}/provider")
        cls.provider = Glewlwyd(program(f"{BUILD}/tests"), f"{place.name}/provider", CLIENT, SECRET,
                                f"{url}/api/v1/auth/oidc/callback", f"{url}/api/v1/auth/oidc/logout")
        cls.addClassCleanup(cls.provider.stop)
        cls.provider_log = Path(place.name, "provider/log")
        cls.provider.add_person("ada", "ada@corp.example", PASSWORD)
        cls.company = Company(place.name, url, cls.provider.issuer, SB_OIDC_SCOPES="openid", SB_OIDC_SESSION_CHECK="1s")
        cls.addClassCleanup(cls.company.stop)

    def log_in_new_person(self, name):
        self.provider.add_person(name, f"{name}@corp.example", PASSWORD)
        code, output, _ = self.company.browse(name, self.provider.browser_of(name, PASSWORD).visit, "login", "--sso")
        self.assertEqual(code, 0, output)

    def test_a_session_lasts_until_the_person_is_deleted(self):
        self.log_in_new_person("ben")
        issued = f"Access token generated for client '{CLIENT}' granted by user 'ben'"
        wait_for(lambda: self.provider_log.read_text(encoding="utf-8").count(issued) > 2, "the session is rechecked twice")
        self.assertTrue(self.company.whoami("ben"))
        self.provider.must("DELETE", "user/ben")
        wait_for(lambda: not self.company.whoami("ben"), "the session ends")

    def test_the_log_names_the_fix_if_refresh_tokens_are_turned_off(self):
        # Glewlwyd still issues them, but returns 403 when one is used.
        self.provider.configure({"auth-type-refresh-enabled": False})
        self.addCleanup(self.provider.configure, {"auth-type-refresh-enabled": True})
        self.log_in_new_person("dora")
        wait_for(lambda: "403. Check the client secret, and that the provider allows this client to use refresh tokens."
                 in self.company.broker.server.read_log(), "the server logs the cause")
        self.assertTrue(self.company.whoami("dora"))

    def test_login_works_with_each_algorithm_and_logout_ends_it(self):
        browser = self.provider.browser_of("ada", PASSWORD)
        for key in ("RS256", "PS256", "ES256", "EdDSA"):
            with self.subTest(key):
                self.provider.sign_with(key)
                code, output, page = self.company.browse("ada", browser.visit, "login", "--sso")
                self.assertEqual(code, 0, output)
                self.assertIn("logged in as ada@corp.example", output)
                self.assertTrue(page.endswith("/api/v1/auth/oidc/result?outcome=ok"), page)
        self.assertEqual(self.company.whoami("ada")["email"], "ada@corp.example")
        # The provider reports the logout to the server.
        self.provider.end_session(browser)
        wait_for(lambda: not self.company.whoami("ada"), "the login ends")
        log = self.company.broker.server.read_log()
        for secret in (SECRET, PASSWORD, "eyJ"):
            self.assertNotIn(secret, log)


if __name__ == "__main__":
    try:
        program(f"{BUILD}/tests")
    except (OSError, subprocess.CalledProcessError):
        print("Glewlwyd cannot be fetched from Debian's archive")
        sys.exit(77)
    unittest.main(verbosity=2)
