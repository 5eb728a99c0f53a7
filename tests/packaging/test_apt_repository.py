#!/usr/bin/env python3
"""apt accepts a repository of scripts/apt-repository, and only with its signing key."""

import os
import shutil
import subprocess
import tempfile
import unittest

from harness import SOURCE
from package_fixture import ONE_PACKAGE, cached, make_packages, run

# apt uses separate lists, state and sources, so this machine's configuration does not change.
APT = ("-o", "Dir={0}/apt", "-o", "Dir::State={0}/apt/state", "-o", "Dir::Cache={0}/apt/cache", "-o", "Dir::Etc={0}/apt/etc",
       "-o", "Dir::State::status=/var/lib/dpkg/status", "-o", "APT::Sandbox::User=root", "-o", "Debug::NoLocking=1")


class AptRepository(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.directory = tempfile.mkdtemp(prefix="sb-apt-")
        # gpg's agent creates a socket here, and the length of socket paths is limited.
        cls.home = tempfile.mkdtemp(prefix="sbg-", dir="/tmp")
        cls.environment = {**os.environ, "GNUPGHOME": cls.home}
        cls.repository = f"{cls.directory}/repository"
        cls.packages = make_packages("DEB", f"{cls.repository}/pool", *ONE_PACKAGE)
        shutil.rmtree(f"{cls.repository}/pool/_CPack_Packages", ignore_errors=True)
        for name in ("packages", "stranger"):
            run("gpg", "--batch", "--passphrase", "", "--quick-generate-key", f"{name}@example.org", "ed25519", "sign",
                env=cls.environment)
        run(f"{SOURCE}/scripts/apt-repository", cls.repository, "packages@example.org", env=cls.environment)

    @classmethod
    def tearDownClass(cls):
        run("gpgconf", "--kill", "gpg-agent", env=cls.environment)
        shutil.rmtree(cls.home, ignore_errors=True)
        shutil.rmtree(cls.directory)

    def setUp(self):
        shutil.rmtree(f"{self.directory}/apt", ignore_errors=True)
        for folder in ("state/lists/partial", "cache/archives/partial", "etc/preferences.d", "etc/apt.conf.d"):
            os.makedirs(f"{self.directory}/apt/{folder}")
        with open(f"{self.directory}/apt/etc/sources.list", "w", encoding="ascii") as sources:
            sources.write(f"deb [signed-by={self.repository}/secret-broker.gpg] file:{self.repository} ./\n")

    def apt(self, program, *arguments):
        options = [option.format(self.directory) for option in APT]
        return subprocess.run([program, *options, *arguments], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                              check=False)

    def test_apt_accepts_repository_and_finds_packages(self):
        updated = self.apt("apt-get", "update")
        self.assertEqual(updated.returncode, 0, updated.stdout)
        self.assertNotIn("W:", updated.stdout)
        self.assertIn("cli", self.packages)
        for name in self.packages:
            self.assertIn("Candidate: 0.", self.apt("apt-cache", "policy", f"secret-broker-{name}").stdout)

    def test_apt_prefers_current_version_to_0_9_1(self):
        copy, tree = f"{self.directory}/with-older", f"{self.directory}/older"
        shutil.copytree(self.repository, copy)
        run("dpkg-deb", "--raw-extract", self.packages["cli"], tree)
        run("sed", "--in-place", "s/^Version: .*/Version: 0.9.1/", f"{tree}/DEBIAN/control")
        run("dpkg-deb", "--build", "-Znone", "--root-owner-group", tree, f"{copy}/pool")
        run(f"{SOURCE}/scripts/apt-repository", copy, "packages@example.org", env=self.environment)
        with open(f"{self.directory}/apt/etc/sources.list", "w", encoding="ascii") as sources:
            sources.write(f"deb [signed-by={copy}/secret-broker.gpg] file:{copy} ./\n")
        self.apt("apt-get", "update")
        policy = self.apt("apt-cache", "policy", "secret-broker-cli").stdout
        self.assertIn(" 0.9.1 500\n", policy)
        self.assertIn(f"Candidate: {cached('CMAKE_PROJECT_VERSION')}\n", policy)

    def test_apt_refuses_repository_signed_with_another_key(self):
        shutil.copytree(self.repository, f"{self.directory}/copy")
        run(f"{SOURCE}/scripts/apt-repository", f"{self.directory}/copy", "stranger@example.org", env=self.environment)
        with open(f"{self.directory}/apt/etc/sources.list", "w", encoding="ascii") as sources:
            sources.write(f"deb [signed-by={self.repository}/secret-broker.gpg] file:{self.directory}/copy ./\n")
        updated = self.apt("apt-get", "update")
        self.assertIn("NO_PUBKEY", updated.stdout)
        self.assertNotIn("Candidate: 0.", self.apt("apt-cache", "policy", "secret-broker-cli").stdout)

    def test_script_refuses_empty_directory(self):
        os.makedirs(f"{self.directory}/empty", exist_ok=True)
        done = subprocess.run([f"{SOURCE}/scripts/apt-repository", f"{self.directory}/empty", "packages@example.org"],
                              env=self.environment, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertEqual(os.listdir(f"{self.directory}/empty"), [])


if __name__ == "__main__":
    unittest.main(verbosity=2)
