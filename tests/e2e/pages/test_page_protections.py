#!/usr/bin/env python3
"""What docs/access.md promises for the later life of a protected folder."""

import unittest

from daily_use import DailyUse


class Protections(DailyUse):
    def test_documented_commands_work(self):
        self.open_site(ana="approver", ben="", dora="developer")
        self.add_store({f"{team}/prod/db": {"K": "1"} for team in ("shop", "crm", "hr")}, "vault", "eu")
        for part in (self.watch, self.take_back, self.join, self.ends):
            part()

    def protect(self, folder):
        return self.type(f"sbctl protect {folder} --approver ben@example.org --production --weaken --yes")

    def grants_of_ben(self):
        return self.sbctl_json("ada", "grant", "list", "--user", "ben@example.org")

    def end(self, grant, year):
        scope = [f"--scope={key}={value}" for key, value in grant["scope"].items()]
        self.sbctl("ada", "grant", "add", "ben@example.org", grant["role_id"], *scope, "--until", f"{year}-06-01")

    def watch(self):
        self.protect("crm/prod/")
        for team in ("crm", "shop"):
            self.put(f"{team}/prod/db", {"K": "2"})
        self.discover()
        changed = self.sbctl_json("ada", "secret", "list", "--changed-outside")["items"]
        self.assertEqual([each["secret_ref"] for each in changed], ["crm/prod/db"])
        for command in ("secret list --changed-outside", "secret history shop/prod/db", "show shop/prod/db"):
            self.assertIn("not detected for secrets without an environment", self.type(f"sbctl {command}"))
        self.assertNotIn("not detected", self.type("sbctl secret history crm/prod/db"))

    def take_back(self):
        self.assertIn("pass --weaken", self.type("sbctl unprotect crm/prod/ --yes", exit_code=6))
        self.type("sbctl unprotect crm/prod/ --dry-run --weaken")
        self.type("sbctl unprotect crm/prod/", typed_answers=[("[y/N]", "n")], exit_code=1)
        self.assertIn("1 secret gets WEAKER", self.follow_section("access", "Remove a protection"))
        # The outside change above still has its warning.
        self.sbctl("ana", "approve", self.change("crm/prod/db", "--generate", "K"), "--yes")
        self.protect("crm/prod/")
        self.type("sbctl unprotect crm/prod/ --environment --weaken --yes")
        self.assertNotIn("crm/prod", self.type("sbctl export"))

    def join(self):
        self.assertIn("no production rule", self.type("sbctl protect hr/prod/ --production", exit_code=2))
        self.type("sbctl role create sre --permission secret.approve")
        self.type("sbctl workflow create two --min-approvers 2; sbctl policy create production --workflow two --match environment_type=prod")
        self.follow_section("access", "Use your production rule")
        self.type("sbctl role delete sre")
        self.assertRegex(self.type("sbctl coverage"), "hr/prod/ .*2 approvers")
        self.type("sbctl unprotect hr/prod/ --environment --weaken --yes")
        self.assertEqual(self.sbctl_json("ada", "environment", "list"), [])

    def ends(self):
        def ends():
            return {grant["scope"].get("environment"): grant.get("ends_at", "none")[:4] for grant in self.grants_of_ben()}

        def end(environment, year):
            self.end(next(grant for grant in self.grants_of_ben() if grant["scope"].get("environment") == environment), year)

        self.protect("eu:")
        end(None, 2096)
        self.type("sbctl store rename vault eu west --yes")
        with self.subTest("the store has another name"):
            output = self.protect("west:")
            self.assertEqual(ends(), {None: "2096", "prod": "none"})
            self.assertRegex(output, "ben@example.org” now has .*west.* until .*2096-06")
        end(None, 2096)
        end("prod", 2097)
        self.type("sbctl environment create eu lab --yes; "
                  "sbctl environment set-targets eu/lab --target provider_type=vault,secret_ref_prefix=lab/ --yes")
        with self.subTest("the store has another environment"):
            self.protect("west:")
            self.assertEqual(ends(), {None: "2096", "prod": "2097", "lab": "2097"})


if __name__ == "__main__":
    unittest.main(verbosity=2)
