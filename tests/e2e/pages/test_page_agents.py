#!/usr/bin/env python3
"""Types the recipes of docs/agents.md for files, and the first request of docs/install.md.

tests/packaging types the blocks that need the packages and systemd.
"""

import os
import re
import unittest

from harness import wait_for
from manual_pages import PASSWORD, PageTest, recipes_of

VALUE = [("PASSWORD: ", "new"), ("PASSWORD again: ", "new")]


class Agents(PageTest):
    def carry_out(self, output):
        request = re.search("Requested ([0-9a-f]{8})", output).group(1)
        self.sbctl("ben", "request", "approve", request)
        self.sbctl("ada", "request", "watch", request)

    def agent_with_a_token(self):
        create = recipes_of("agents", "With a token")[0].commands.splitlines()[0]
        self.type(create)
        os.makedirs(f"{self.folder}/secrets/prod-eu")
        identity = f"{self.folder}/agent/agent.identity"
        self.first_agent = self.start("sb-agent", env=self.home_of(
            "agent", SB_CP_ENDPOINT=self.url, SB_INSECURE_TRANSPORT="true", SB_ENROLLMENT_TOKEN_FILE=f"{self.desk}/token",
            SB_AGENT_PRIVATE_KEY_FILE=f"{self.folder}/agent/agent.key", SB_LOCAL_ADDR="127.0.0.1:0", SB_CLAIM_INTERVAL="200ms",
            SB_IDENTITY_FILE=identity, SB_CLUSTER_NAME="prod-eu", SB_FILE_ROOT=f"{self.folder}/secrets/prod-eu"))
        wait_for(lambda: self.sbctl_json("ada", "store", "list"), "the agent has reported its store")
        self.assertTrue(os.path.exists(identity))
        self.follow(recipes_of("agents", "An agent")[-1])

    def first_request(self):
        change, approve, _ = recipes_of("install", "A first request")
        # Whether sbctl asks about the new secret depends on when the agent has looked for it.
        output = self.follow(change._replace(commands=f"{change.commands.strip()} --yes"), typed_answers=VALUE)
        request = re.search("Requested ([0-9a-f]{8})", output).group(1)
        logins = [(f"Password for {person}@example.org: ", PASSWORD) for person in ("ben", "ada")]
        self.follow(approve._replace(commands=approve.commands.replace("ID", f"{request} --yes")), typed_answers=logins)
        self.sbctl("ada", "request", "watch", request)
        self.assertEqual(self.stored("app/db", "prod-eu"), {"PASSWORD": "new"})

    def permissions_of_a_file(self):
        self.replaced = {"/srv/secrets": f"{self.folder}/secrets/prod-eu", "-R app": f"-R {os.getgid()}"}
        file = f"{self.folder}/secrets/prod-eu/app/db.json"
        self.assertEqual(os.stat(file).st_mode & 0o777, 0o600)
        self.follow_section("agents", "Files")
        self.carry_out(self.type("sbctl change app/db --generate PASSWORD --reason new --yes"))
        self.assertEqual(os.stat(file).st_mode & 0o777, 0o640)

    def two_stores(self):
        old = {"PASSWORD": "old"}
        self.add_store({"shop/db": old, "only/us": old}, name="prod-us")
        self.put("shop/db", old, "prod-eu")
        self.type("sbctl job discover file --store prod-eu")
        for command in recipes_of("secrets", "The name of a secret")[0].commands.replace("eu", "prod-eu").splitlines():
            self.put("shop/db", old, "prod-eu")
            self.carry_out(self.type(f"{command} --reason new --yes", typed_answers=VALUE))
            self.assertEqual([self.stored("shop/db", store) for store in ("prod-eu", "prod-us")], [{"PASSWORD": "new"}, old])

        change = "sbctl change --generate PASSWORD --reason new --yes"
        self.assertIn("prod-us:only/us", self.type(f"{change} only/us"))
        self.assertRegex(self.type(f"! {change} shop/db </dev/null"), "(?s)prod-eu.*prod-us")
        for name in ("typo:shop/db", "shop/db --store typo"):
            self.assertIn("Unknown store “typo”", self.type(f"! {change} {name}"))
        self.assertIn("Unknown store “typo”. Use ", self.type("! " + change.replace("change", "request patch file shop/db --store typo")))

    def another_machine(self):
        output = self.type("sbctl change prod-eu:app/db PASSWORD --reason new --yes", typed_answers=[(question, "moved") for question, _ in VALUE])
        self.sbctl("ada", "agent", "create", "files-2", "--provider", "file", "--store", "prod-eu", "--identity-file", f"{self.desk}/second.json")
        self.first_agent.terminate()
        self.first_agent.wait()
        self.type(f"cp --archive {self.folder}/secrets/prod-eu {self.folder}/secrets/moved")
        self.start("sb-agent", env=self.home_of(
            "second", SB_CP_ENDPOINT=self.url, SB_INSECURE_TRANSPORT="true", SB_IDENTITY_FILE=f"{self.desk}/second.json",
            SB_AGENT_PRIVATE_KEY_FILE=f"{self.folder}/second/agent.key", SB_LOCAL_ADDR="127.0.0.1:0", SB_CLAIM_INTERVAL="200ms",
            SB_CLUSTER_NAME="prod-eu", SB_FILE_ROOT=f"{self.folder}/secrets/moved"))
        self.sbctl("ada", "agent", "revoke", "files-1")
        self.carry_out(output)
        self.assertEqual(self.stored("app/db", "moved"), {"PASSWORD": "moved"})
        self.assertEqual(sorted(store["name"] for store in self.sbctl_json("ada", "store", "list")), ["prod-eu", "prod-us"])

    def test_documented_commands_work(self):
        self.open_site(ben="approver")
        self.agent_with_a_token()
        self.first_request()
        self.permissions_of_a_file()
        self.two_stores()
        self.another_machine()


if __name__ == "__main__":
    unittest.main(verbosity=2)
