#!/usr/bin/env python3
"""Changes that lower protection without touching a workflow are reported, as docs/reference/coverage.md promises."""

import json
import unittest

from manual_pages import PageTest

EMERGENCY = "For the workflow “two”, a person with this role can approve requests alone in an emergency, including their own."


def target(prefix):
    return {"provider_type": "vault", "secret_ref_prefix": prefix}


class Weakening(PageTest):
    server_settings = {**PageTest.server_settings, "SB_PUBLIC_URL": "https://broker.example.org"}

    def weakenings(self):
        return len(self.sbctl_json("ada", "audit", "--action", "protection.weaken"))

    def apply(self, rules, *options, exit_code=0):
        with open(f"{self.desk}/rules.json", "w", encoding="utf-8") as file:
            json.dump(rules, file)
        return self.script(f"sbctl apply --yes -f rules.json {' '.join(options)}", exit_code=exit_code)

    def script(self, command, exit_code=0):
        return self.type(f"{command} </dev/null 2>&1 | cat", exit_code=exit_code)

    def open_teams(self):
        """Production needs two approvals, and Dora is on call for the project `toys`."""
        self.open_site(ana="approver", ben="approver", dora="developer")
        self.add_store({"shop/prod/pay/db": {"K": "1"}, "toys/prod/db": {"K": "1"}, "crm/prod/db": {"K": "1"}}, "vault", "eu")
        self.apply({"roles": [{"name": "on-call"}],
                    "workflows": [{"name": "two", "min_approvers": 2, "emergency_role": "on-call"}],
                    "projects": [self.project(name, f"{name}/prod/") for name in ("shop", "toys")],
                    "policies": [{"name": "production", "workflow": "two", "selector": {"environment_type": "prod"}}]}, "--weaken")
        return self.script("sbctl grant add dora@example.org on-call --scope project=toys")

    def project(self, name, *prefixes):
        return {"name": name, "environments": [{"name": "prod", "type": "prod", "targets": [target(prefix) for prefix in prefixes]}]}

    def approve_alone(self, secret, exit_code):
        request = self.sbctl_json("dora", "request", "read", "vault", secret, "--key", "K", "--reason", "x")["id"]
        self.type(f"sbctl request emergency {request} --reason x --yes", "dora", exit_code=exit_code)

    def test_moving_folder_under_emergency_grant_counts_as_weakening(self):
        self.open_teams()
        known = self.weakenings()
        self.approve_alone("shop/prod/pay/db", exit_code=4)
        for prefix, subject in (("shop/prod/new/", "A folder without known secrets"), ("shop/prod/pay/", "1 secret")):
            moved = {"projects": [self.project("toys", "toys/prod/", prefix)]}
            self.assertIn(f"{subject} gets WEAKER: {prefix} lets more holders of “on-call” approve in an emergency",
                          self.apply(moved, exit_code=8))
        self.assertEqual(self.weakenings(), known)
        self.apply(moved, "--weaken")
        self.assertEqual(self.weakenings(), known + 1)
        self.approve_alone("shop/prod/pay/db", exit_code=0)

    def test_protect_needs_weaken_if_it_widens_emergency_approval(self):
        self.open_teams()
        self.script("sbctl workflow update standard --emergency-role on-call --yes")
        self.script("sbctl grant add ben@example.org on-call --scope environment_type=prod")
        known = self.weakenings()
        self.assertIn("approvals by more holders of “on-call”", self.script("sbctl protect crm/prod/ --production --yes", exit_code=6))
        self.assertEqual(self.weakenings(), known)
        self.script("sbctl protect crm/prod/ --production --weaken")
        self.assertEqual(self.weakenings(), known + 1)

    def test_weakening_is_detected_for_stores_not_yet_connected(self):
        self.open_site(dora="developer")

        def rules(selector):
            return {"workflows": [{"name": "free", "min_approvers": 0}],
                    "policies": [{"name": "free", "workflow": "free", "selector": selector}]}

        def refused(selector):
            return self.apply(rules(selector), exit_code=8)

        later = "A store that isn't connected yet gets WEAKER:"
        self.assertIn(f"{later} shop/ needs no approval", refused({"secret_ref_prefix": "shop/"}))
        self.add_store({"shop/db": {"K": "1"}}, "file", "eu")
        self.assertIn(f"{later} vault:", refused({"provider_type": "vault"}))
        self.assertEqual(refused({"cluster_name": "us"}).count(f"{later} us:"), 1)
        self.assertEqual(self.weakenings(), 0)
        self.apply(rules({"cluster_name": "us"}), "--weaken")
        self.assertEqual(self.weakenings(), 1)
        self.assertNotIn("us:", self.script("sbctl workflow update free --min-approvers 3"))

    def test_taking_folder_out_of_production_counts_as_weakening(self):
        self.open_site(ben="")
        self.add_store({"shop/prod/db": {"K": "1"}, "pay/db": {"K": "1"}}, "vault", "eu")
        self.script("sbctl protect shop/prod/ --approver ben@example.org --production")
        warning = "no longer counts as production"
        note = "isn't in a production environment"
        replace = "sbctl environment set-targets shop/prod --target provider_type=vault,secret_ref_prefix=pay/"
        for command in (replace, "sbctl environment set-type shop/prod --type staging"):
            self.assertIn(warning, self.type(command, typed_answers=[("[y/N]", "n")], exit_code=1))
        for form in ("table", "json"):
            self.assertIn(warning, self.type(f"sbctl unprotect shop/prod/ --environment --weaken --dry-run -o {form}"))
        self.assertNotIn(note, self.script("sbctl coverage"))
        self.assertRegex(self.script("sbctl doctor"), "ok +rules: ")

        moved = {"projects": [self.project("shop", "pay/")]}
        self.assertIn(warning, self.apply(moved, exit_code=8))
        self.apply(moved, "--weaken")
        self.assertEqual(self.weakenings(), 1)
        self.assertRegex(self.script("sbctl coverage"), f"shop/prod/ .*{note}")
        self.assertIn(f"shop/prod/ looks like production, but {note}", self.script("sbctl doctor"))
        self.assertIn(f"Warning: 1 secret gets WEAKER: pay/ {warning}.", self.script("sbctl environment set-type shop/prod --type dev --yes"))

    def test_a_plan_warns_about_grants_of_an_emergency_role(self):
        self.open_teams()
        self.script("sbctl role create reader --permission user.edit; sbctl user add pr@example.org --service; "
                    "sbctl grant add pr@example.org reader; sbctl token create pr@example.org ci --token-file pr")
        rules = {"grants": [{"users": ["ana@example.org"], "role": role} for role in ("on-call", "developer")],
                 "group_roles": [{"groups": ["night"], "role": "on-call"}]}
        self.assertEqual(self.apply(rules, "--dry-run").count(EMERGENCY), 2)
        self.assertEqual(self.script("SB_TOKEN_FILE=pr sbctl diff -f rules.json", exit_code=1).count(EMERGENCY), 2)
        # The same file turns the role into an emergency role.
        rules = {"roles": [{"name": "night"}], "workflows": [{"name": "two", "min_approvers": 2, "emergency_role": "night"}],
                 "grants": [{"users": ["ana@example.org"], "role": "night"}]}
        self.assertEqual(self.apply(rules, "--weaken").count(EMERGENCY), 1)

    def test_an_emergency_role_is_described_wherever_it_is_shown(self):
        self.assertIn(EMERGENCY, self.open_teams())
        self.assertIn(EMERGENCY, self.type("sbctl grant add ana@example.org on-call --scope project=shop"))
        self.assertIn(EMERGENCY, self.type("sbctl user invite eva@example.org --role on-call"))
        self.assertIn(EMERGENCY, " ".join(self.type("sbctl role show on-call").split()))
        self.assertRegex(self.type("sbctl role list"), "on-call .*approve alone in an emergency")
        self.assertRegex(self.type("sbctl grant list"), "on-call .*approves alone")
        report = self.type("sbctl report access")
        self.assertIn("on-call (emergency)", report)
        self.assertEqual(report.count(EMERGENCY), 1)
        for command in ("role list", "grant list", "report access"):
            described = {(row["is_emergency_role"], row.get("workflow_text")) for row in self.sbctl_json("ada", *command.split())}
            self.assertEqual(described, {(False, None), (True, EMERGENCY)}, command)
        for command in ("role show on-call", "role list", "grant list", "report access", "report access -o csv"):
            self.assertNotIn("emergency", self.type(f"sbctl {command} 2>/dev/null | cat").lower(), command)

        self.script("sbctl role create security")
        self.script("sbctl workflow update two --approver-role approver --further-group security=1 --emergency-role none --yes")
        described = {role["name"]: role.get("workflow_text") for role in self.sbctl_json("ada", "role", "list")}
        self.assertEqual([described[name] for name in ("approver", "security", "on-call")], [
            "This role counts toward the approvals for the workflow “two”.",
            "This role counts toward the approvals for the workflow “two”, but only for people who can approve through another role.", None])


if __name__ == "__main__":
    unittest.main(verbosity=2)
