#!/usr/bin/env python3
"""Types “A key file” of docs/install.md, and sets up production with it."""

import os
import unittest

from manual_pages import blocks_of
from trial_machine import TrialTest


@unittest.skipUnless(os.geteuid() == 0, "needs root, whom PostgreSQL lets in as its administrator")
class KeyFile(TrialTest):
    def test_init_uses_configured_key_file(self):
        self.end_trial()
        self.replaced["chown secret-broker:"] = "chown root:"
        (recipe,) = blocks_of("install", "A key file")
        self.type(recipe)
        self.append("/etc/secret-broker/server.env", f"API_ADDR={self.address}\nSB_DRAIN_DELAY=0s\n")
        self.type("sb-server init --admin-email ada@example.org; systemctl start sb-server")
        # Typing the recipe again must not replace the key.
        self.type(recipe, exit_code=1)
        output = self.type("sb-server doctor")
        self.assertRegex(output, "ok +kms .*local:.*\nok +stored keys")
        self.assertNotIn("SB_ENV=dev", output)


if __name__ == "__main__":
    unittest.main(verbosity=2)
