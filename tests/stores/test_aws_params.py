#!/usr/bin/env python3
"""Secret Broker with AWS Parameter Store, as emulated by moto."""

import json
import os
import tempfile
import time
import unittest
from pathlib import Path

from aws import AwsParameters
from broker import Broker
from harness import BIN, BUILD, run, wait_for


class BesideParameterStore(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.place = tempfile.TemporaryDirectory(prefix="aws-params-")
        cls.addClassCleanup(cls.place.cleanup)
        cls.aws = AwsParameters(f"{BUILD}/tests", cls.place.name)
        cls.addClassCleanup(cls.aws.stop)
        cls.broker = Broker(cls.place.name, "aws-params")
        cls.addClassCleanup(cls.broker.stop)
        cls.agent, probe = cls.broker.agent("params", **cls.aws.settings())
        wait_for(lambda: probe("/readyz")[0] == 200, "the agent is ready")

    def executed(self, number):
        ended = self.broker.ended(number)
        self.assertEqual(ended["status"], "executed", ended)
        return ended

    def attributes(self, name):
        (described,) = self.aws.must("DescribeParameters", ParameterFilters=[{"Key": "Name", "Values": [name]}])["Parameters"]
        tags = self.aws.must("ListTagsForResource", ResourceType="Parameter", ResourceId=name)["TagList"]
        return {member: described.get(member) for member in ("Type", "KeyId", "Tier", "Description", "AllowedPattern")} | {"Tags": tags}

    def test_a_change_can_be_read_and_undone_keeping_attributes(self):
        name = "/shop/prod/DB_PASSWORD"
        self.aws.put(name, "old", KeyId="alias/shop", Tier="Advanced", Description="The database", AllowedPattern="^[a-z]+$",
                     Tags=[{"Key": "team", "Value": "shop"}])
        attributes = self.attributes(name)
        change = self.broker.patch(name, "value", "new")
        self.assertEqual(self.executed(change)["version_after"], "2")
        self.assertEqual((self.aws.value(name), self.attributes(name)), ("new", attributes))
        read = self.broker.approved("read", "aws-params", name, "--key", "value")
        self.executed(read)
        self.assertIn("new", self.broker.reveal(read, "value"))
        self.assertEqual(self.executed(self.broker.approved("undo", change))["version_after"], "3")
        self.assertEqual((self.aws.value(name), self.attributes(name)), ("old", attributes))

    def test_a_removed_key_is_restored_by_undo(self):
        self.aws.put("/shop/db", '{"PORT":5432,"OLD":"x"}', Type="String")
        change = self.broker.approved("patch", "aws-params", "/shop/db", "--remove", "OLD", "--value-stdin", "NEW", given="y")
        self.assertIn("unencrypted", self.executed(change)["note"])
        self.assertEqual((self.aws.value("/shop/db"), self.attributes("/shop/db")["Type"]), ('{"PORT":5432,"NEW":"y"}', "String"))
        self.executed(self.broker.approved("undo", change))
        self.assertEqual(json.loads(self.aws.value("/shop/db")), {"PORT": 5432, "OLD": "x"})

    def test_a_new_parameter_is_created_as_secure_string(self):
        self.executed(self.broker.approved("patch", "aws-params", "/shop/token", "--generate", "value", "--length", "40"))
        self.assertEqual(len(self.aws.value("/shop/token")), 40)
        attributes = self.attributes("/shop/token")
        self.assertEqual((attributes["Type"], attributes["Tier"]), ("SecureString", "Standard"))

    def test_a_script_can_create_a_json_object(self):
        self.broker.sbctl("admin", "job", "discover", "aws-params", "--store", "day", "--wait")
        request = json.loads(self.broker.sbctl("developer", "change", "/shop/login", "--value-stdin", "USER", "--reason", "a test", "--yes",
                                               given="dora"))
        self.assertIn("creates_json", request["warnings"])
        self.broker.sbctl("approver", "approve", request["id"])
        self.assertIn("“alias/aws/ssm”", self.executed(request["id"])["note"])
        self.assertEqual(self.aws.value("/shop/login"), '{"USER":"dora"}')

    def test_a_label_left_on_an_older_version_is_mentioned_in_the_result(self):
        self.aws.put("/shop/old", "first")
        self.aws.must("LabelParameterVersion", Name="/shop/old", Labels=["live"])
        self.aws.put("/shop/old", "second")
        self.assertIn("“live” will still receive version 1.", self.executed(self.broker.patch("/shop/old", "value", "third"))["note"])

    def test_a_parameter_without_leading_slash_is_listed_with_one(self):
        self.aws.put("flat", "old")
        self.broker.sbctl("admin", "job", "discover", "aws-params", "--store", "day", "--wait")
        self.assertIn("/flat", [secret["secret_ref"] for secret in json.loads(self.broker.sbctl("admin", "secret", "list"))["items"]])

    def test_the_agent_passes_conformance_check(self):
        checked = run([f"{BIN}/sbctl", "agent", "conformance", "--provider", "aws-params", "--run", f"-u SB_FILE_ROOT {BIN}/sb-agent"],
                      env={**self.aws.settings(), "PATH": "/usr/bin:/bin", "HOME": self.place.name, "SB_CLAIM_INTERVAL": "200ms"})
        self.assertIn("undoes a change", checked.stdout)


class Locked(unittest.TestCase):
    def test_signed_changes_can_be_executed_and_undone(self):
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="aws-params-"))
        aws = AwsParameters(f"{BUILD}/tests", folder)
        self.addCleanup(aws.stop)
        aws.put("/shop/db", "old")
        broker = Broker(folder, "aws-params")
        self.addCleanup(broker.stop)
        for workflow in broker.call("admin", "GET /workflows"):
            broker.sbctl("admin", "workflow", "update", workflow["id"], "--min-approvers", "0", "--yes")
        run(["ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-f", f"{folder}/key"])
        broker.client_settings["SB_SIGNING_KEY"] = f"{folder}/key"
        email = broker.users["developer"]["email"]
        people = {email: [Path(folder, "key.pub").read_text(encoding="utf-8").strip()]}
        agent_key = run([f"{BIN}/sb-agent", "--print-key", "--agent-private-key-file", f"{folder}/agent.key"]).stdout.strip()
        place = {"provider_type": "aws-params", "cluster_name": "params", "secret_ref_prefix": "/shop/", "request": [email], "approvals": 0}
        Path(folder, "lock.yaml").write_text(json.dumps({"agent": agent_key, "people": people, "places": [place]}), encoding="utf-8")
        os.chmod(f"{folder}/lock.yaml", 0o600)
        broker.sbctl("admin", "agent", "create", "params", "--provider", "aws-params", "--store", "params",
                     "--identity-file", f"{folder}/identity.json")
        broker.start_agent("params", ["--lock", f"{folder}/lock.yaml", "--journal", f"{folder}/journal"], {
            "SB_CP_ENDPOINT": broker.url, "SB_INSECURE_TRANSPORT": "true", "SB_IDENTITY_FILE": f"{folder}/identity.json",
            "SB_AGENT_PRIVATE_KEY_FILE": f"{folder}/agent.key", "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_CLUSTER_NAME": "params", **aws.settings()})
        wait_for(lambda: any("last_discovery_at" in store for store in broker.call("admin", "GET /stores")), "the store is discovered")
        # An order has whole seconds, and must be younger than the journal.
        time.sleep(1)
        broker.sbctl("developer", "lock", "add", f"{folder}/lock.yaml", "--yes")

        def execute(*words, given=None):
            number = json.loads(broker.sbctl("developer", *words, "--reason", "a test", given=given))["id"]
            self.assertEqual(broker.ended(number)["status"], "executed", broker.status(number))
            return number

        execute("change", "/shop/db", "--value-stdin", "value", given="new")
        change = execute("change", "/shop/db", "--generate", "value", "--length", "40")
        self.assertEqual(len(aws.value("/shop/db")), 40)
        execute("request", "undo", change)
        self.assertEqual(aws.value("/shop/db"), "new")


if __name__ == "__main__":
    unittest.main(verbosity=2)
