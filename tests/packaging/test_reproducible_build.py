#!/usr/bin/env python3
"""scripts/package, in a new copy of the sources, creates the same packages as this build."""

import filecmp
import glob
import os
import shutil
import subprocess
import sys
import tempfile
import unittest

from harness import BUILD, SOURCE
from package_fixture import make_packages, run


def differences(directory, one, other):
    """Returns the files in which two packages differ."""
    for name, package in (("one", one), ("other", other)):
        run("dpkg-deb", "--raw-extract", package, f"{directory}/{name}")
    return run("diff", "--recursive", "--brief", "one", "other", cwd=directory, check=False) or "only the archives differ"


class ReproducibleBuild(unittest.TestCase):
    def test_two_builds_produce_identical_packages(self):
        # As in scripts/package.
        os.umask(0o022)
        with tempfile.TemporaryDirectory(prefix="sb-equal-") as directory:
            ours = make_packages("DEB", f"{directory}/ours")
            # The copy has .git, because the programs name their commit. Its files have new times, as in another checkout.
            tree = f"{directory}/another-place"
            shutil.copytree(SOURCE, tree, symlinks=True, copy_function=shutil.copy,
                            ignore=lambda path, names: {"build"} if path == SOURCE else set())
            self.assertEqual(*(run("git", "-C", each, "status", "--porcelain") for each in (SOURCE, tree)))
            # Without the cache, so that it really compiles.
            subprocess.run([f"{tree}/scripts/package", f"{directory}/theirs"], env={**os.environ, "CCACHE_DISABLE": "1"}, check=True)

            self.assertEqual((len(ours), len(os.listdir(f"{directory}/theirs"))), (4, 4))
            for name, path in ours.items():
                with self.subTest(name):
                    (again,) = glob.glob(f"{directory}/theirs/secret-broker-{name}_*.deb")
                    if not filecmp.cmp(path, again, shallow=False):
                        self.fail(differences(tempfile.mkdtemp(dir=directory), path, again))


if __name__ == "__main__":
    if BUILD != f"{SOURCE}/build/release":
        print("needs the preset release, which scripts/package builds")
        sys.exit(77)
    unittest.main(verbosity=2)
