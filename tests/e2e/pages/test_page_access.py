#!/usr/bin/env python3
"""Types docs/access.md from top to bottom after the tutorial's rules, and makes the requests that its rules are for."""

import re
import subprocess
import unittest

from harness import SOURCE
from manual_pages import PASSWORD, PageTest, recipes_of, section_of


class Access(PageTest):
    def setUp(self):
        super().setUp()
        self.followed = []

    def follow(self, recipe, *arguments, **options):
        self.followed.append(recipe)
        return super().follow(recipe, *arguments, **options)

    def section(self, heading):
        return self.follow_section("access", heading)

    def ask(self, secret, reason="OPS-1"):
        return self.sbctl_json("dora", "request", "patch", "vault", secret, "--generate", "NEW", "--reason", reason)["id"]

    def approve(self, request, *people):
        """Only the last approval lets the agent write."""
        for person in people:
            self.assertEqual(self.sbctl_json("dora", "request", "show", request)["status"], "pending")
            self.sbctl(person, "approve", request)
        self.sbctl("dora", "request", "watch", request)

    def cannot_approve(self, request, person):
        self.type(f"! sbctl approve {request}", person)

    def test_documented_commands_work(self):
        self.open_site(ana="", ben="", dora="developer", eva="")
        self.log_in("approver")
        paths = ("crm/prod/a", "crm/prod/b", "crm/prod/c", "crm/prod/d", "prod/db", "dev/db", "other/db", "shop/prod/db", "hr/prod/db")
        self.add_store({path: {"OLD": "1"} for path in paths}, "vault", "eu")
        self.follow_section("tutorial", "6. A rule for production")
        self.followed.clear()
        for step in (self.protect, self.roles, self.scopes, self.policies, self.groups, self.absence, self.fresh_login, self.times,
                     self.unprotect):
            step()
        with open(f"{SOURCE}/docs/access.md", encoding="utf-8") as page:
            headings = re.findall(r"(?m)^##+ (.*)", page.read())
        self.assertEqual(self.followed, [recipe for heading in headings for recipe in recipes_of("access", heading)])

        scope = self.sbctl_json("dora", "request", "show", self.ask("shop/prod/db"))["target_scope"]
        self.assertEqual((scope["environment"], scope["environment_type"]), ("prod", "prod"))
        (row,) = (row for row in self.sbctl_json("ada", "coverage")["rows"] if row["folder"] == "shop/prod/")
        self.assertEqual((row["rules"]["environment"], row["rules"]["change"]["policy"]), ("shop/prod", "shop/prod"))

    def unprotect(self):
        for request in self.sbctl_json("dora", "request", "list", "--status", "pending"):
            self.sbctl("dora", "request", "cancel", request["id"])
        self.section("Remove a protection")

    def protect(self):
        self.section("Protect a folder")
        request = self.ask("crm/prod/a")
        self.cannot_approve(request, "approver")
        self.approve(request, "ana", "ben")
        self.assertIn("NEW", self.stored("crm/prod/a"))

    def roles(self):
        first = re.search(r"password +(\S+)", self.section("Roles")).group(1)
        self.sbctl("carl", "login", "carl@example.org", "--password-stdin", typed=first)
        self.sbctl("carl", "passwd", "--password-stdin", typed=f"{first}\n{PASSWORD}\n")
        self.sbctl("carl", "login", "carl@example.org", "--password-stdin", typed=PASSWORD)
        real = {role["name"]: set(role["permissions"]) for role in self.sbctl_json("ada", "role", "list")}
        rows = dict(re.findall(r"(?m)^\| `(\w+)` \|.*\| (.*) \|$", section_of("access", "Roles")))
        for role in ("developer", "approver", "auditor"):
            self.assertEqual(set(re.findall(r"`(.*?)`", rows[role])), real[role])

    def scopes(self):
        self.section("Projects and environments")
        self.section("Scopes")
        self.approve(self.ask("prod/db"), "carl")
        self.cannot_approve(self.ask("other/db"), "carl")
        change = "--generate NEW --reason x"
        inside = self.sbctl_json("carl", "request", "patch", "vault", "crm/prod/b", *change.split())
        self.sbctl("carl", "request", "cancel", inside["id"])
        outside = f"sbctl request patch vault other/db --project billing {change}"
        self.type(outside, "carl", exit_code=4)
        # Naming a project doesn't bring a secret under that project's grants.
        self.sbctl("ada", "grant", "add", "carl@example.org", "developer", "--scope", "project=billing")
        self.assertIn("targets", self.type(f"! {outside} 2>&1", "carl"))

    def policies(self):
        for heading in ("Policies and workflows", "Check your rules", "Use your production rule", "No approval for development",
                        "Ticket numbers"):
            self.section(heading)
        self.approve(self.ask("hr/prod/db"), "carl", "ben")
        self.approve(self.ask("prod/db"), "carl", "ben")
        self.approve(self.ask("dev/db"))
        self.assertIn("Name the ticket", self.type("! sbctl change crm/prod/a --generate TOKEN --reason SHA-256", "dora"))

    def groups(self):
        self.section("Several approver roles")
        self.approve(self.ask("crm/prod/c"), "ana", "ben", "carl")
        again = "sbctl protect crm/prod/ --approver ben@example.org --yes --approvals 1"
        self.assertIn("changed manually", self.type(f"{again} --weaken", exit_code=6))
        self.type("sbctl workflow update crm/prod --min-approvers 1 --yes")
        self.assertIn("1 approval from crm/prod approvers and 1 approval from security", self.type(again))
        self.approve(self.ask("crm/prod/d"), "ben", "carl")

    def absence(self):
        self.section("Reminders")
        self.assertEqual(self.sbctl_json("ada", "workflow", "show", "crm/prod")["remind_after_seconds"], 4 * 3600)
        request = self.ask("crm/prod/a")
        self.cannot_approve(request, "eva")
        (stand_in,) = recipes_of("access", "Temporary grants")
        self.follow(stand_in, typed_answers=[("[Y/n]", "y")])
        scopes = [grant["scope"] for grant in self.sbctl_json("ada", "grant", "list", "--role", "crm/prod approvers")]
        self.assertEqual([scope.get("cluster_name") for scope in scopes], ["eu", "eu"])
        self.approve(request, "eva", "carl")

        prepare, emergency, review = recipes_of("access", "Emergencies")
        # Nothing was set up when this request was made.
        early = self.ask("prod/db")
        self.follow(prepare)
        self.assertEqual(self.sbctl_json("carl", "request", "list", "--emergency"), [])
        self.replaced["1f0c9a77"] = request = self.sbctl_json("dora", "request", "correct", early)["id"]
        self.sbctl("carl", "login", "carl@example.org", "--password-stdin", typed=PASSWORD)
        self.follow(emergency, "carl")
        self.sbctl("dora", "request", "watch", request)
        self.type(f"! {review.commands}", "carl")
        self.assertIn(request[:8], self.sbctl("ben", "inbox"))
        self.follow(review, "ben")
        self.assertNotIn(request[:8], self.sbctl("ben", "inbox"))

    def fresh_login(self):
        """The recipe of docs/sign-in.md is for this page's folder."""
        self.type(re.search("`(sbctl workflow update .*?)`", section_of("sign-in", "Fresh login")).group(1))
        request = self.ask("crm/prod/a")
        subprocess.run(["psql", "-Xq", self.database_url, "-c", "UPDATE sessions SET proven_at = now() - interval '1 hour'"], check=True)
        self.assertIn("fresh", self.type(f"! setsid -w sbctl approve {request} </dev/null 2>&1 | cat", "ben"))

    def times(self):
        workflow = self.sbctl_json("ada", "workflow", "show", "standard")
        rows = re.findall(r"\| (\d+) (day|hour)s? \| `--([\w-]+)`", section_of("reference/access", "Time limits"))
        self.assertEqual(len(rows), 4)
        for count, unit, option in rows:
            self.assertEqual(workflow[f"{option.replace('-', '_')}_seconds"], int(count) * {"day": 86400, "hour": 3600}[unit], option)


if __name__ == "__main__":
    unittest.main(verbosity=2)
