#!/usr/bin/env python3
"""What docs/access.md promises for the later life of a protected folder."""

import unittest

from daily_use import DailyUse


class Protections(DailyUse):
    def setUp(self):
        super().setUp()
        self.open_site(ana="approver", ben="", dora="developer")
        self.add_store({f"{team}/prod/db": {"K": "1"} for team in ("shop", "crm", "hr")}, "vault", "eu")

    def protect(self, folder):
        return self.type(f"sbctl protect {folder} --approver ben@example.org --production --yes")

    def grants_of_ben(self):
        return self.sbctl_json("ada", "grant", "list", "--user", "ben@example.org")

    def end(self, grant, year):
        scope = [f"--scope={key}={value}" for key, value in grant["scope"].items()]
        self.sbctl("ada", "grant", "add", "ben@example.org", grant["role_id"], *scope, "--until", f"{year}-06-01")

    def test_an_approver_keeps_the_end(self):
        def ends():
            return {grant["scope"].get("environment"): grant.get("ends_at", "none")[:4] for grant in self.grants_of_ben()}

        def end(environment, year):
            self.end(next(grant for grant in self.grants_of_ben() if grant["scope"].get("environment") == environment), year)

        self.protect("eu:")
        end(None, 2096)
        self.type("sbctl store rename vault eu west --yes")
        with self.subTest("the store has another name"):
            said = self.protect("west:")
            self.assertEqual(ends(), {None: "2096", "prod": "none"})
            self.assertRegex(said, "ben@example.org” now holds .*west.* until .*2096-06")
        end(None, 2096)
        end("prod", 2097)
        self.type("sbctl environment create eu lab --yes; "
                  "sbctl environment set-targets eu/lab --target provider_type=vault,secret_ref_prefix=lab/ --yes")
        with self.subTest("the store has another environment"):
            self.protect("west:")
            self.assertEqual(ends(), {None: "2096", "prod": "2097", "lab": "2097"})


if __name__ == "__main__":
    unittest.main(verbosity=2)
