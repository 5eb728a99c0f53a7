#!/usr/bin/env python3
"""Secret Broker with AWS Secrets Manager, as the package moto imitates it."""

import json
import tempfile
import unittest

from aws import Aws
from broker import Broker
from harness import BUILD, wait_for


class BesideAws(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.place = tempfile.TemporaryDirectory(prefix="aws-")
        cls.addClassCleanup(cls.place.cleanup)
        cls.aws = Aws(f"{BUILD}/tests", cls.place.name)
        cls.addClassCleanup(cls.aws.stop)
        cls.broker = Broker(cls.place.name, "aws-sm")
        cls.addClassCleanup(cls.broker.stop)
        cls.agent, probe = cls.broker.agent("aws", **cls.aws.settings())
        wait_for(lambda: probe("/readyz")[0] == 200, "the agent is ready")

    def executed(self, number):
        ended = self.broker.ended(number)
        self.assertEqual(ended["status"], "executed", ended)

    def test_a_patch_writes_one_version_and_can_be_read_back(self):
        self.aws.must("CreateSecret", Name="shop/db", SecretString='{"PORT":5432,"PASSWORD":"old"}')
        before = self.aws.labels("shop/db")["AWSCURRENT"]
        self.executed(self.broker.patch("shop/db", "PASSWORD", "new"))
        self.assertEqual(self.aws.value("shop/db"), '{"PORT":5432,"PASSWORD":"new"}')
        labels = self.aws.labels("shop/db")
        self.assertEqual(labels["AWSPREVIOUS"], before)
        self.assertEqual(labels["secret-broker"], labels["AWSCURRENT"])
        # Repeating the patch must not write a new version.
        self.executed(self.broker.patch("shop/db", "PASSWORD", "new"))
        self.assertEqual(self.aws.labels("shop/db"), labels)
        read = self.broker.approved("read", "aws-sm", "shop/db", "--key", "PASSWORD")
        self.executed(read)
        self.assertIn("new", self.broker.reveal(read, "PASSWORD"))

    def test_a_removed_key_is_restored_by_undo(self):
        self.aws.must("CreateSecret", Name="shop/undo", SecretString='{"PORT":5432,"OLD":"x"}')
        change = self.broker.approved("patch", "aws-sm", "shop/undo", "--remove", "OLD", "--value-stdin", "NEW", given="y")
        self.executed(change)
        self.assertEqual(self.aws.value("shop/undo"), '{"PORT":5432,"NEW":"y"}')
        # The version before the change has no label after this one.
        self.executed(self.broker.patch("shop/undo", "PORT", "5433"))
        undo = self.broker.approved("undo", change, "--anyway")
        self.executed(undo)
        self.assertEqual(self.aws.value("shop/undo"), '{"PORT":5433,"OLD":"x"}')
        self.assertIn("had changed the secret in the meantime", self.broker.status(undo)["note"])

    def test_undo_of_new_secret_leaves_it_empty(self):
        change = self.broker.patch("shop/made", "K", "v")
        self.executed(change)
        self.executed(self.broker.approved("undo", change))
        self.assertEqual(self.aws.value("shop/made"), "{}")

    def test_plain_text_secret_can_be_replaced(self):
        self.aws.must("CreateSecret", Name="shop/plain", SecretString="old")
        self.executed(self.broker.patch("shop/plain", "value", "new"))
        self.assertEqual(self.aws.value("shop/plain"), "new")

    def test_a_json_secret_is_replaced_only_with_whole_value_option(self):
        self.aws.must("CreateSecret", Name="shop/key", SecretString='{"key": "old"}')
        ended = self.broker.ended(self.broker.patch("shop/key", "value", '{"key": "new"}'))
        self.assertIn("--whole-value", ended["failure_reason"])
        change = self.broker.approved("patch", "aws-sm", "shop/key", "--whole-value", "--value-stdin", "value", given='{"key": "new"}')
        self.executed(change)
        self.assertEqual(self.aws.value("shop/key"), '{"key": "new"}')
        self.executed(self.broker.approved("undo", change))
        self.assertEqual(self.aws.value("shop/key"), '{"key": "old"}')

    def test_secrets_that_are_new_or_empty_can_be_patched(self):
        self.executed(self.broker.patch("shop/new", "K", "v"))
        self.assertEqual(self.aws.value("shop/new"), '{"K":"v"}')
        self.aws.must("CreateSecret", Name="shop/empty")
        self.executed(self.broker.patch("shop/empty", "K", "v"))
        self.assertEqual(self.aws.value("shop/empty"), '{"K":"v"}')

    def test_a_deleted_secret_fails_patch_with_restore_hint(self):
        self.aws.must("CreateSecret", Name="shop/old", SecretString="{}")
        self.aws.must("DeleteSecret", SecretId="shop/old")
        ended = self.broker.ended(self.broker.patch("shop/old", "K", "v"))
        self.assertEqual(ended["status"], "failed", ended)
        self.assertIn("restore-secret", json.dumps(ended))

    def test_a_discovery_imports_tags_as_labels(self):
        self.aws.must("CreateSecret", Name="hr/pay", SecretString="{}", Tags=[{"Key": "team", "Value": "hr"}])
        job = json.loads(self.broker.sbctl("admin", "job", "discover", "aws-sm", "--cluster", "day"))["id"]

        def ended():
            now = json.loads(self.broker.sbctl("admin", "job", "show", job))
            return now if now["status"] not in ("queued", "claimed") else None

        self.assertEqual(wait_for(ended, "the discovery ends")["status"], "succeeded")
        known = {secret["secret_ref"]: secret for secret in json.loads(self.broker.sbctl("admin", "secret", "list"))["items"]}
        self.assertEqual(known["hr/pay"]["labels"], {"team": "hr"})


if __name__ == "__main__":
    unittest.main(verbosity=2)
