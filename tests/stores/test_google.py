#!/usr/bin/env python3
"""Secret Broker with Google Secret Manager, as our fake or the package drongo imitates it. The argument names a class."""

import json
import tempfile
import unittest

from broker import Broker
from google_secrets import Drongo, FakeClouds, Google
from harness import wait_for


class BesideFake(unittest.TestCase):
    @classmethod
    def endpoint(cls):
        return {}

    @classmethod
    def setUpClass(cls):
        cls.place = tempfile.TemporaryDirectory(prefix="google-")
        cls.addClassCleanup(cls.place.cleanup)
        fakes = FakeClouds()
        cls.addClassCleanup(fakes.stop)
        settings = {**fakes.facts["google"]["settings"], **cls.endpoint()}
        cls.google = Google(settings)
        cls.broker = Broker(cls.place.name, "gcp-sm")
        cls.addClassCleanup(cls.broker.stop)
        _, probe = cls.broker.agent("google", **settings)
        wait_for(lambda: probe("/readyz")[0] == 200, "the agent is ready")

    def executed(self, number):
        ended = self.broker.ended(number)
        self.assertEqual(ended["status"], "executed", ended)
        return number

    def discovered(self):
        self.broker.sbctl("admin", "job", "discover", "gcp-sm", "--cluster", "day", "--wait")
        return {secret["secret_ref"]: secret for secret in json.loads(self.broker.sbctl("admin", "secret", "list"))["items"]}

    def test_a_change_can_be_read_back_and_undone(self):
        self.google.create("db", b'{"PORT":5432,"OLD":"x"}')
        change = self.executed(self.broker.approved("patch", "gcp-sm", "db", "--remove", "OLD", "--value-stdin", "NEW", given="fresh"))
        self.assertEqual(self.google.newest("db"), (2, b'{"PORT":5432,"NEW":"fresh"}'))
        read = self.executed(self.broker.approved("read", "gcp-sm", "db", "--key", "NEW"))
        self.assertIn("fresh", self.broker.reveal(read, "NEW"))
        self.executed(self.broker.approved("undo", change))
        self.assertEqual(self.google.newest("db"), (3, b'{"PORT":5432,"OLD":"x"}'))

    def test_a_new_plain_secret_can_get_generated_value(self):
        self.executed(self.broker.approved("patch", "gcp-sm", "made", "--generate", "value"))
        number, value = self.google.newest("made")
        self.assertEqual(number, 1)
        self.assertRegex(value, rb"^[^{]{16,}$")

    def test_a_discovered_secret_without_versions_can_be_patched(self):
        self.google.create("by-terraform", labels={"team": "hr"})
        self.assertEqual(self.discovered()["by-terraform"]["labels"], {"team": "hr"})
        self.executed(self.broker.patch("by-terraform", "value", "first"))
        self.assertEqual(self.google.newest("by-terraform"), (1, b"first"))
        self.assertEqual(self.discovered()["by-terraform"]["version"], "1")


class BesideDrongo(BesideFake):
    @classmethod
    def endpoint(cls):
        drongo = Drongo(cls.place.name)
        cls.addClassCleanup(drongo.stop)
        return {"SB_GCP_ENDPOINT": drongo.url}

    def test_patch_fails_if_latest_version_is_disabled(self):
        """Unlike Google, drongo answers `latest` with that version."""
        self.google.create("off", b'{"K":"1"}')
        self.google.add("off", b'{"K":"2"}')
        self.google.call("/off/versions/2:disable", {})
        self.assertIn("is disabled", self.broker.ended(self.broker.patch("off", "K", "3"))["failure_reason"])
        self.assertEqual(self.google.call("/off/versions")["totalSize"], 2)


if __name__ == "__main__":
    unittest.main(verbosity=2)
