#!/usr/bin/env python3
"""The console's first hour (tests/console/app/tst_first_hour.cpp) with a real OpenBao server.

Its pictures stay in tests/first-hour of the build.
"""

import os
import subprocess
import tempfile
import unittest

from harness import BUILD, wait_for
from openbao import OpenBao, program


class FirstHour(unittest.TestCase):
    def test_console_setup_leads_to_approved_change_in_openbao(self):
        place = tempfile.TemporaryDirectory(prefix="openbao-")
        self.addCleanup(place.cleanup)
        bao = OpenBao(program(f"{BUILD}/tests"), place.name)
        self.addCleanup(bao.stop)
        bao.must("POST", "sys/mounts/kv", {"type": "kv", "options": {"version": "2"}})
        old = {"data": {"PASSWORD": "old"}}
        wait_for(lambda: bao.call("POST", "kv/data/shop/prod/db", old)[0] == 200, "the mount is ready")
        bao.must("POST", "kv/data/shop/dev/db", old)
        bao.policy("agent", {"kv/data/*": "create read update patch", "kv/metadata/*": "list read"})
        pictures = f"{BUILD}/tests/first-hour"
        os.makedirs(pictures, exist_ok=True)
        settings = {"SB_TEST_VAULT_ADDR": bao.url, "SB_TEST_VAULT_TOKEN": bao.new_token("agent"), "SB_TEST_PICTURES": pictures,
                    "QT_QPA_PLATFORM": "offscreen", "TZ": "UTC"}
        subprocess.run([f"{BUILD}/tests/tst_first_hour", "freshInstallReachesApprovedChangeInThreeDialogs"], env=os.environ | settings, check=True)
        self.assertEqual(bao.secret("shop/prod/db"), ({"PASSWORD": "new"}, 2))
        self.assertEqual(bao.secret("shop/dev/db"), ({"PASSWORD": "old"}, 1))


if __name__ == "__main__":
    unittest.main(verbosity=2)
