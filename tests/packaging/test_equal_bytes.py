#!/usr/bin/env python3
"""Two runs of scripts/package in different directories create identical packages."""

import os
import platform
import shutil
import tempfile
import unittest

from package_fixture import SOURCE, run


class EqualBytes(unittest.TestCase):
    def test_two_builds(self):
        sums = []
        for place in ("one", "another-place"):
            with tempfile.TemporaryDirectory(prefix="sb-equal-") as directory:
                tree = f"{directory}/{place}"
                shutil.copytree(SOURCE, tree, ignore=lambda path, names: {"build", ".git"} if path == SOURCE else set())
                # Without the cache, so that the second run really compiles.
                sums.append(run(f"{tree}/scripts/package", f"{directory}/out", env={**os.environ, "CCACHE_DISABLE": "1"}))
                print(sums[-1], flush=True)
        packages = [line for line in sums[0].splitlines() if line.endswith(".deb")]
        self.assertEqual(len(packages), 4)
        self.assertEqual(packages, [line for line in sums[1].splitlines() if line.endswith(".deb")])
        release = platform.freedesktop_os_release()
        for name in packages:
            self.assertIn(f"_{release['ID']}{release['VERSION_ID']}_", name)


if __name__ == "__main__":
    unittest.main(verbosity=2)
