"""Builds, tests and packs the sources on another release of Debian, with its own Clang, Qt and PostgreSQL.

In a clean tree they build without warnings and pass the tests. The resulting packages can be
installed there, and lead to a first request on a clean machine.
"""

import glob
import os
import shutil
import sys
import unittest
from pathlib import Path

from debian_tree import in_tree, new_tree, output_of, release_here, start_no_services
from harness import BUILD, SOURCE
from trial_steps import try_out

PLACE = "/usr/src/secret-broker"


def install_toolchain(tree):
    tools = Path(BUILD, "tests", os.path.basename(tree))
    try:
        output_of(f"{SOURCE}/scripts/install-toolchain", tools)
        # The tools record their location, so they need the same path in the tree.
        shutil.copytree(tools, f"{tree}{tools}", symlinks=True)
        output_of("ln", "--symbolic", *tools.glob("bin/*"), f"{tree}/usr/local/bin")
    finally:
        shutil.rmtree(tools, ignore_errors=True)
    # That Python has its own root certificates, which lack those of a company's proxy.
    Path(tree, "etc/pip.conf").write_text("[global]\ncert = /etc/ssl/certs/ca-certificates.crt\n", encoding="utf-8")


class OtherDebian(unittest.TestCase):
    suite = ""
    # How the names of the packages show the release, as a pattern of the shell.
    label = ""
    # The arguments of scripts/test.
    tests = ""

    def setUp(self):
        self.tree = new_tree(self.suite)
        self.addCleanup(shutil.rmtree, self.tree)
        start_no_services(self.tree)
        install_toolchain(self.tree)
        shutil.copytree(SOURCE, f"{self.tree}{PLACE}", ignore=lambda path, names: {"build", ".git"} if path == SOURCE else set())

    def run_there(self, script):
        output = in_tree(self.tree, script)
        print(output, file=sys.stderr, flush=True)
        return output

    def pass_tests(self, options):
        output = self.run_there(f"{PLACE}/scripts/test {options}")
        self.assertIn("== passed after", output)

    def test_it_builds_passes_and_packs(self):
        # The tarball can be older than the archive.
        self.run_there("apt-get update && apt-get dist-upgrade --yes")
        # The build treats warnings as errors, so it has none.
        self.pass_tests(self.tests)
        # Qt's HTTP server differs much between the versions.
        self.pass_tests("tst_http_abuse")
        self.run_there(f"{PLACE}/scripts/package /root/packages")
        self.run_there(f"apt-get install --yes --no-install-recommends /root/packages/*_{self.label}_*.deb")
        for program in ("sb-server", "sb-agent", "sbctl", "sb-console"):
            self.assertRegex(self.run_there(f"QT_QPA_PLATFORM=offscreen /usr/bin/{program} --version"), rf"^{program} \d")
        self.assertRegex(self.run_there(f"cat {PLACE}/build/package/packaging/Containerfile"), r"FROM debian:\w+-slim")
        try_out(self, self.suite, glob.glob(f"{self.tree}/root/packages/*.deb"))


def main(suite, label, tests):
    if os.geteuid() != 0:
        print("needs root, for a tree of its own")
        sys.exit(77)
    if release_here() == suite:
        print("this machine is one: scripts/test tells the same")
        sys.exit(77)
    OtherDebian.suite, OtherDebian.label, OtherDebian.tests = suite, label, tests
    unittest.main(module=__name__, verbosity=2)
