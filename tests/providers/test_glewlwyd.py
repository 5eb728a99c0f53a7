#!/usr/bin/env python3
"""`sbctl login --sso` with Glewlwyd."""

import os
import subprocess
import sys
import tempfile
import unittest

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
        cls.provider.add_person("ada", "ada@corp.example", PASSWORD)
        cls.company = Company(place.name, url, cls.provider.issuer, SB_OIDC_SCOPES="openid")
        cls.addClassCleanup(cls.company.stop)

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
