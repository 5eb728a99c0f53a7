"""Tests and benchmarks ignore the database of the developer's shell, and `sb-server dev` uses it only openly. test_demo covers the demo."""

import os
import re
import shutil
import subprocess
import unittest

from harness import BUILD, DEADLINE_SECONDS, PASSWORD, PATIENT_SERVER, SOURCE, free_port, start
from released_server import NEW, DatabaseTest

# None of this exists.
FOREIGN = {"DATABASE_URL": "postgresql:///foreign?host=/nonexistent", "PGSERVICE": "foreign", "SB_TOKEN": "foreign", "VAULT_TOKEN": "foreign"}


def run_in_foreign_shell(*command):
    return subprocess.run(command, env=os.environ | FOREIGN, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)


class Scripts(DatabaseTest):
    def assert_clean(self, printed):
        self.assertIn("SB_TEST_POSTGRES=", printed)
        self.assertEqual([name for name in FOREIGN if f"{name}=" in printed], [])

    def test_shell_settings_script_lists_every_documented_setting(self):
        with open(f"{SOURCE}/docs/configuration.md", encoding="utf-8") as page:
            names = set(re.findall(r"(?m)^\| `([A-Z0-9_]+)` \|", page.read()))
        self.assertIn("DATABASE_URL", names)
        printed = subprocess.check_output([f"{SOURCE}/scripts/shell-settings"], env=dict.fromkeys(names, "x"), text=True)
        self.assertEqual(set(printed.split()), names)

    def test_with_postgres_script_clears_inherited_settings(self):
        self.assert_clean(run_in_foreign_shell(f"{SOURCE}/tests/support/with_postgres", "env").stdout)

    def test_ctest_clears_inherited_settings(self):
        with open(f"{self.folder}/CTestTestfile.cmake", "w", encoding="utf-8") as tests:
            tests.write(f'subdirs("{BUILD}")\nadd_test(print_environment {shutil.which("env")})\n')
        self.assert_clean(run_in_foreign_shell("ctest", "--test-dir", self.folder, "--verbose", "-R", "print_environment").stdout)

    def test_standalone_test_program_ignores_inherited_settings(self):
        done = run_in_foreign_shell(f"{BUILD}/tests/tst_run_sql")
        self.assertEqual(done.returncode, 0, done.stdout)

    def test_benchmarks_clear_inherited_settings(self):
        """This server prints its own environment and the benchmark's. It does not start, so the benchmark shows that output."""
        with open(f"{self.folder}/sb-server", "w", encoding="utf-8") as server:
            server.write("#!/bin/sh\nenv >&2\nxargs --null --max-args=1 </proc/$PPID/environ >&2\n")
        os.chmod(server.name, 0o755)
        self.assert_clean(run_in_foreign_shell(f"{SOURCE}/benchmarks/run", "--alone", "--only", "read", "--programs", self.folder).stdout)


class Dev(DatabaseTest):
    def start_dev(self, stream, port=0, **settings):
        dev = start([f"{NEW}/sb-server", "dev", "--data-dir", f"{self.folder}/data", "--listen", f"127.0.0.1:{port}"], PATIENT_SERVER | settings,
                    stdin=stream, stdout=subprocess.PIPE, stderr=stream, text=True)
        self.addCleanup(dev.__exit__, None, None, None)
        self.addCleanup(dev.kill)
        return dev

    def run_until_ready(self, dev):
        """Returns standard error."""
        first = dev.stdout.readline()
        dev.terminate()
        stderr = dev.communicate(timeout=DEADLINE_SECONDS)[1]
        self.assertIn("listens on", first, stderr)
        return stderr

    def test_dev_says_which_database_it_uses(self):
        stderr = self.run_until_ready(self.start_dev(subprocess.PIPE, DATABASE_URL=self.database.url("sb_owner:hunter2")))
        self.assertRegex(stderr, f"Using the database “{self.database.name}” at {self.database.host}.* because DATABASE_URL is set.")
        self.assertNotIn("hunter2", stderr)

    def test_dev_refuses_another_applications_database(self):
        self.sql("CREATE TABLE orders ()")
        dev = self.start_dev(subprocess.PIPE, DATABASE_URL=self.database.url())
        self.assertIn("belongs to another application", dev.communicate(timeout=DEADLINE_SECONDS)[1])
        self.assertEqual(dev.returncode, 1)
        self.assertEqual(self.sql("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), "1")

    def test_dev_with_own_database_ignores_libpq_variables_and_can_invite(self):
        self.port = free_port()
        dev = self.start_dev(subprocess.PIPE, self.port, PGSERVICE="foreign", PGPORT="1", SB_DEV_SEED_PASSWORD=PASSWORD)
        self.assertIn("listens on", dev.stdout.readline())
        token = self.ask(200, None, "POST /auth/login", {"email": "admin@secret-broker.dev", "password": PASSWORD})["token"]
        invitation = self.ask(201, None, "POST /invitations", {"email": "new@example.org"}, {"Authorization": f"Bearer {token}"})
        self.assertIn(f"http://127.0.0.1:{self.port}/invitation", invitation["url"])
        dev.terminate()
        self.assertNotIn("Using the database", dev.communicate(timeout=DEADLINE_SECONDS)[1])


if __name__ == "__main__":
    unittest.main(verbosity=2)
