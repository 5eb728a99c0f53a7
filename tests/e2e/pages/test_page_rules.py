#!/usr/bin/env python3
"""Types docs/coverage.md and docs/configuration-as-code.md."""

import pathlib
import re
import unittest

from manual_pages import PageTest, blocks_of, recipes_of, section_of

# What docs/coverage.md takes for granted.
SHOP = """
roles: [{name: leads, permissions: [secret.approve]}]
workflows: [{name: two-leads, approver_role: leads, min_approvers: 2}]
projects:
  - {name: shop, environments: [{name: prod, type: prod, targets: [{provider_type: vault, secret_ref_prefix: shop/prod/}]}]}
  - {name: crm, environments: [{name: prod}]}
policies: [{name: production, workflow: two-leads, selector: {secret_ref_prefix: shop/prod/}}]
"""


class Rules(PageTest):
    def write(self, name, text):
        path = pathlib.Path(self.desk, name)
        path.parent.mkdir(exist_ok=True)
        path.write_text(text, encoding="utf-8")

    def test_documented_coverage_commands_work(self):
        self.open_site()
        folders = {"shop/prod": 14, "crm/prod": 4, "dev": 9}
        self.add_store({f"{folder}/{at}": {"A": "1"} for folder, count in folders.items() for at in range(count)}, provider="vault")
        self.write("broker.yaml", SHOP)
        self.type("sbctl apply --yes -f broker.yaml")
        self.follow_section("coverage", "View coverage")
        for heading in ("Catch mistyped paths", "Preview the effect of a change"):
            self.follow(*recipes_of("coverage", heading), exit_code=1)
        self.write("broker.yaml", SHOP.replace("min_approvers: 2", "min_approvers: 1"))
        self.follow(*recipes_of("coverage", "In a pull request"), exit_code=8)
        self.type("sbctl apply --yes -f broker.yaml", exit_code=8)
        # None of these commands has changed a rule.
        self.follow_section("coverage", "View coverage")

    def test_configuration_as_code_examples_work(self):
        self.open_site(anna="", ben="")
        self.add_store({"prod/db": {"A": "1"}}, provider="vault", name="eu-1")
        self.files()
        self.pipeline()
        self.grants()
        self.watches()

    def files(self):
        page, top = "configuration-as-code", "Configuration as code"
        export, diff, apply, diff_again = recipes_of(page, top)
        self.follow(export)
        self.follow(diff_again)
        self.write("broker.yaml", *blocks_of(page, top, "yaml"))
        self.follow(diff, exit_code=1)
        self.follow(apply)
        self.follow(diff_again)
        request = self.sbctl_json("ada", "request", "patch", "vault", "prod/db", "--generate", "B", "--reason", "x")["id"]
        self.assertEqual(self.sbctl_json("anna", "approve", request)["status"], "pending")
        self.sbctl("ben", "approve", request)
        self.sbctl("ada", "request", "watch", request)
        self.assertEqual(list(self.stored("prod/db")), ["A", "B"])

    def pipeline(self):
        check, apply = blocks_of("configuration-as-code", "In a pipeline")
        text = section_of("configuration-as-code", "In a pipeline")
        permissions = " ".join(f"--permission {name}" for name in re.findall(r"`(\w+\.\w+)`", text.partition("For the main branch")[2]))
        self.type("sbctl role create reader --permission agent.list; sbctl user add pr@example.org --service; sbctl grant add pr@example.org reader")
        self.type("sbctl export >all.yaml; sbctl token create pr@example.org check --token-file check")
        self.assertEqual(self.type("SB_TOKEN_FILE=check sbctl diff --prune -f all.yaml").strip(), "No changes.")
        self.type(f"sbctl role create rules {permissions}; sbctl user add main@example.org --service; "
                  "sbctl grant add main@example.org rules; for job in pr main; do sbctl token create $job@example.org ci --token-file $job; done")
        dry_run = re.search("`(sbctl apply --dry-run.*?)`", text).group(1)
        for approvals, exit_code in ((3, 0), (0, 8)):
            self.write("config/standard.yaml", f"workflows: [{{name: standard, is_default: true, min_approvers: {approvals}}}]")
            self.assertIn("~ workflow standard", self.type(f"SB_TOKEN_FILE=pr {check}"))
            for command in (dry_run, apply):
                self.type(f"SB_TOKEN_FILE=main {command}", exit_code=exit_code)
            self.assertEqual(self.sbctl_json("ada", "workflow", "show", "standard")["min_approvers"], 3)
        self.write("config/standard.yaml", "workflows: [{name: standard, mistyped: 1}]")
        self.type(f"SB_TOKEN_FILE=pr {check}", exit_code=1)
        self.type("rm config/standard.yaml")

    def grants(self):
        (recipe,) = recipes_of("configuration-as-code", "Grants")
        by_pipeline, by_administrator = recipe.commands.splitlines()
        self.type("sbctl token create me pipeline --token-file token")
        self.write("config/roles.yaml", "roles: [{name: first}]")
        self.type(f"SB_TOKEN_FILE=token {by_pipeline}")
        self.type("sbctl export --grants | sed -n '/^grants:/,/^[a-z]/p' | sed '$d' >grants.yaml; "
                  "echo '  - {role: first, users: [ben@example.org]}' >>grants.yaml; cp grants.yaml config/")
        self.write("config/more.yaml", "roles: [{name: second}]")
        self.assertIn("Not allowed: grant first to ben@example.org", self.type(f"SB_TOKEN_FILE=token {by_pipeline}", exit_code=4))
        self.assertIn("second", self.sbctl("ada", "role", "list"))
        self.assertIn("+ grant first to ben@example.org", self.type(by_administrator, typed_answers=[("[y/N]", "y")]))
        self.type("sbctl diff -f config/")

    def watches(self):
        self.write("watch.yaml", *blocks_of("configuration-as-code", "Monitoring and stores", "yaml"))
        self.type("sbctl store set-discovery vault eu-1 --off; sbctl apply --yes -f watch.yaml")
        exported = self.sbctl_json("ada", "export", "--stores")
        self.assertEqual(exported["projects"][0]["environments"][0]["watch"],
                         {"max_age_seconds": 90 * 86400, "outside_changes": True, "notification_channels": ["email:shop@example.org"]})
        self.assertEqual([target["secret_ref_prefix"] for target in exported["projects"][0]["environments"][0]["targets"]], ["prod/"])
        self.assertTrue(exported["stores"][0]["auto_discover"])


if __name__ == "__main__":
    unittest.main(verbosity=2)
