#!/usr/bin/env python3
"""The programs name the commit of their sources, which come from a clone, from an archive or from a plain copy."""

import json
import os
import shutil
import tempfile
import unittest

from harness import BUILD, SOURCE
from package_fixture import built_commit, cached, run


class Commit(unittest.TestCase):
    def setUp(self):
        self.directory = tempfile.mkdtemp(prefix="sb-commit-")
        self.addCleanup(shutil.rmtree, self.directory)
        self.clone = f"{self.directory}/a clone"
        os.makedirs(f"{self.clone}/cmake")
        shutil.copy(f"{SOURCE}/.gitattributes", self.clone)
        with open(f"{self.clone}/cmake/commit.txt", "w", encoding="ascii") as file:
            file.write("$Format:%H$\n")
        self.git("init")
        self.git("add", ".")
        self.git("commit", "--message", "First")

    def git(self, *arguments):
        return run("git", "-c", "user.name=Ada", "-c", "user.email=ada@example.org", *arguments, cwd=self.clone).strip()

    def commit_of(self, source):
        run("cmake", f"-DSOURCE={source}", f"-DTARGET={self.directory}", "-P", f"{SOURCE}/cmake/commit.cmake")
        with open(f"{self.directory}/commit.txt", encoding="ascii") as file:
            return file.read().strip()

    def test_clone_and_its_archive_report_same_commit(self):
        commit = self.git("rev-parse", "HEAD")[:12]
        self.assertEqual(self.commit_of(self.clone), commit)
        self.git("archive", "--prefix", "archive/", "--output", f"{self.directory}/sources.tar", "HEAD")
        run("tar", "--extract", "--file", "sources.tar", cwd=self.directory)
        os.utime(f"{self.directory}/commit.cpp", (1, 1))
        self.assertEqual(self.commit_of(f"{self.directory}/archive"), commit)
        # So nothing is compiled again.
        self.assertEqual(os.path.getmtime(f"{self.directory}/commit.cpp"), 1)

    def test_changed_files_add_dirty_suffix(self):
        os.remove(f"{self.clone}/.gitattributes")
        self.assertEqual(self.commit_of(self.clone), self.git("rev-parse", "HEAD")[:12] + "-dirty")

    def test_copied_sources_ignore_commit_of_enclosing_repository(self):
        shutil.copytree(f"{self.clone}/cmake", f"{self.clone}/copy/cmake")
        self.assertEqual(self.commit_of(f"{self.clone}/copy"), "")

    def test_clone_without_its_borrowed_objects_reports_no_commit(self):
        # This is what a container gets if it mounts a clone that was made with --shared or --reference.
        self.git("clone", "--shared", ".", f"{self.directory}/shared")
        shutil.rmtree(self.clone)
        self.assertEqual(self.commit_of(f"{self.directory}/shared"), "")

    def test_programs_print_commit_with_version(self):
        version, commit = cached("CMAKE_PROJECT_VERSION"), built_commit()
        for program in ("sb-server", "sb-agent", "sbctl", "sb-console"):
            self.assertEqual(run(f"{BUILD}/bin/{program}", "--version"), f"{program} {version}" + (f" ({commit})\n" if commit else "\n"))
        self.assertEqual(json.loads(run(f"{BUILD}/bin/sbctl", "version", "-o", "json")), {"version": version, "commit": commit})
        info = json.loads(run(f"{BUILD}/bin/sb-server", "openapi"))["info"]
        self.assertEqual((info["version"], info["x-commit"]), (version, commit))


if __name__ == "__main__":
    unittest.main(verbosity=2)
