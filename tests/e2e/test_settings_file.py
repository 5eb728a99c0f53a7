#!/usr/bin/env python3
"""How sb-server's commands treat --env-file, when an unprivileged user runs them without packages."""

import os
import pathlib
import re
import shutil
import tempfile
import unittest

from harness import BIN, SOURCE, Database, free_port, run, start, stop, wait_for_log

PASSWORD = "never-printed"
COMMANDS = (["migrate"], ["user", "add", "--email", "ada@example.org"], ["backup", "--file", "dump"], ["restore", "--file", "dump", "--replace"],
            ["archive", "--before", "2020-01-01", "--file", "archive"], ["recover"], ["move-identities", "--from", "https://old.example.org"],
            ["doctor"], ["check-config"])


def with_password(url):
    return url.replace("@", f":{PASSWORD}@")


class SettingsFile(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        place = tempfile.TemporaryDirectory(prefix="settings-")
        cls.addClassCleanup(place.cleanup)
        cls.folder = pathlib.Path(place.name)
        # Another user may not be able to reach the build.
        for folder in ("bin", "lib/secret-broker"):
            (cls.folder / folder).mkdir(parents=True)
        shutil.copy(f"{BIN}/sb-server", cls.folder / "bin")
        for script in ("backup", "database-login"):
            shutil.copy(f"{SOURCE}/scripts/{script}", cls.folder / "lib/secret-broker")
        # PostgreSQL's user is never root, and can reach its socket.
        socket_folder = os.stat(os.environ["SB_TEST_POSTGRES"])
        cls.owner = (socket_folder.st_uid, socket_folder.st_gid)
        cls.program = ["setpriv", f"--reuid={socket_folder.st_uid}", "--pdeathsig", "KILL", f"{cls.folder}/bin/sb-server"]
        os.chown(cls.folder, *cls.owner)
        cls.database = Database()
        cls.addClassCleanup(cls.database.drop)
        cls.role = f"{cls.database.name}_app"
        cls.database.sql(f"CREATE ROLE {cls.role} LOGIN")
        cls.database.run_command("migrate", "--app-role", cls.role)

    def setUp(self):
        self.others = {"SB_ENV": "dev", "API_ADDR": f"127.0.0.1:{free_port()}", "SB_JWT_SECRET": "0123456789abcdef" * 2,
                       "SB_WRAP_MASTER_KEY": "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8="}
        settings = {"DATABASE_URL": with_password(self.database.url(self.role)), **self.others}
        self.text = "".join(f"{name}={value}\n" for name, value in settings.items())
        self.write("server.env", self.text)

    def write(self, name, text):
        path = self.folder / name
        path.write_text(text, encoding="utf-8")
        path.chmod(0o600)
        os.chown(path, *self.owner)
        return str(path)

    def command(self, *words, file="server.env", env=None, code=0):
        done = run([*self.program, *words, "--env-file", file], env, code=code, cwd=self.folder)
        self.assertNotIn(PASSWORD, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def other_database(self):
        other = Database()
        self.addCleanup(other.drop)
        return other, {"DATABASE_URL": with_password(other.url())}

    def test_explicit_env_file_is_used_for_non_root_user(self):
        self.assertIn("The schema is up to date", self.command("migrate"))
        self.command("backup", "--file", "own.dump")
        self.assertGreater((self.folder / "own.dump").stat().st_size, 0)
        self.assertIn("Set DATABASE_URL to connect as the table owner", self.command("recover", code=1))

    def test_a_missing_file_is_named_in_error(self):
        for words in COMMANDS:
            with self.subTest(words[0]):
                self.assertIn("Cannot read sever.env: No such file", self.command(*words, file="sever.env", code=1 if words == ["doctor"] else 2))

    def test_an_unreadable_file_is_only_a_warning_if_database_url_is_set(self):
        os.chmod(self.write("closed.env", self.text), 0)
        for file in ("sever.env", "closed.env"):
            output = self.command("migrate", file=file, env={"DATABASE_URL": self.database.url()})
            self.assertRegex(output, f"warning: Cannot read {file}: .* Using the database “{self.database.name}”")

    def test_another_role_for_same_database_causes_no_warning(self):
        keywords = f"user=sb_owner dbname={self.database.name} port=5432"
        for env in ({"DATABASE_URL": self.database.url()}, {"DATABASE_URL": keywords, "PGHOST": self.database.host},
                    {"DATABASE_URL_FILE": self.write("owner-url", self.database.url())}):
            self.assertNotIn("warning", self.command("migrate", env=env))

    def test_the_environment_overrides_file_with_warning(self):
        drill, env = self.other_database()
        drill.sql("CREATE TABLE spatial_ref_sys (); ALTER EXTENSION plpgsql ADD TABLE spatial_ref_sys")
        self.write("indirect.env", f"DATABASE_URL_FILE={self.write('url', self.database.url())}\n")
        for file in ("server.env", "indirect.env"):
            self.assertRegex(self.command("migrate", file=file, env=env),
                             f"Using the database “{drill.name}” .* To use the database “{self.database.name}” .* from {file}")
            # Next to our own tables, others are no obstacle.
            drill.sql("CREATE TABLE IF NOT EXISTS notes ()")
        self.assertEqual(drill.sql("SELECT count(*) FROM users"), "0")

    def test_another_applications_database_is_refused(self):
        shop, env = self.other_database()
        shop.sql("CREATE TABLE orders ()")
        for words in COMMANDS:
            with self.subTest(words[0]):
                output = self.command(*words, env=env | self.others, code=1)
                self.assertIn(f"“{shop.name}” contains another application's tables", output)
                self.assertNotIn("sb-server migrate", output)
        self.assertEqual(shop.sql("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), "1")
        # If the file agrees, the database is shared on purpose.
        self.write("shared.env", f"DATABASE_URL={shop.url(self.role)}\n")
        self.assertIn("Applied", self.command("migrate", file="shared.env", env=env))

    def test_a_pipe_can_be_used_as_env_file(self):
        os.mkfifo(self.folder / "pipe", 0o600)
        os.chown(self.folder / "pipe", *self.owner)
        writer = start(["dd", "if=server.env", "of=pipe", "status=none"], cwd=self.folder)
        self.addCleanup(stop, writer)
        self.assertIn("ok    database", self.command("doctor", file="pipe"))

    def test_a_line_that_is_ignored_causes_warning_with_line_number(self):
        for more, numbers in (("SB_SECOND_FACTOR: required\n", [6]), ("\r\n  SB_SECOND_FACTOR required\r\n", [7]), ("sb_second_factor=required", [6]),
                              (f'NOTE="{PASSWORD}\nSB_SECOND_FACTOR=required\nLOG_LEVEL=warn\n', [7, 8]),
                              ("NOTE=C:\\\nSB_SECOND_FACTOR=required\n", [7]),
                              ("# SB_SECOND_FACTOR: required\nNOTE='two\nlines'\n LOG_LEVEL = warn\r\nLOG_LEVEL=info\n", [])):
            with self.subTest(more):
                self.write("typo.env", self.text + more)
                for words in (["doctor"], ["check-config"]):
                    output = self.command(*words, file="typo.env")
                    self.assertEqual([number for number in range(20) if f"Line {number} of typo.env" in output], numbers, output)

    def test_the_server_starts_with_warning_about_ignored_line(self):
        self.write("typo.env", self.text + "SB_SECOND_FACTOR: required\n")
        log = self.folder / "serve.log"
        self.addCleanup(stop, start([*self.program, "serve", "--env-file", "typo.env"], log=str(log), cwd=self.folder))
        wait_for_log(str(log), "listens on")
        self.assertIn("warning: Line 6 of typo.env starts with a setting's name but doesn't set it", log.read_text(encoding="utf-8"))

    def test_the_systemd_prestart_check_warns_about_ignored_lines(self):
        unit = pathlib.Path(SOURCE, "packaging/systemd/sb-server.service").read_text(encoding="utf-8")
        (words,) = re.findall(r"(?m)^ExecStartPre=-\+/usr/bin/sb-server (.*) --env-file /etc/secret-broker/server.env$", unit)
        # systemd passes the settings to this command too.
        env = {"DATABASE_URL": self.database.url()}
        self.assertEqual(self.command(*words.split(), env=env), "")
        for more in ("SB_SECOND_FACTOR: required\n", f"export SB_WEBHOOK_SECRET={PASSWORD}\n"):
            self.write("typo.env", self.text + more)
            self.assertIn("warning: Line 6 of typo.env", self.command(*words.split(), file="typo.env", env=env, code=1))

    def test_a_malformed_database_url_line_causes_warning(self):
        env = {"DATABASE_URL": self.database.url()}
        for start_of_line in ("export DATABASE_URL=", "DATABASE_URL: ", "DATABSE_URL="):
            self.write("typo.env", f"{start_of_line}postgresql://sb:{PASSWORD}@localhost/other\n")
            self.assertIn("Could not check whether typo.env names the same database", self.command("migrate", file="typo.env", env=env))

    def test_commands_report_malformed_line_number(self):
        self.write("typo.env", self.text + "export LOG_LEVEL=warn\n")
        for word, code in (("check-config", 0), ("serve", 2), ("migrate", 0)):
            self.assertIn("Line 6 of typo.env has an invalid variable name", self.command(word, file="typo.env", code=code))

    def test_check_config_reports_when_it_ignores_the_file(self):
        self.write("typo.env", self.text + "SB_SECOND_FACTOR: required\n")
        output = self.command("check-config", file="typo.env", env={"DATABASE_URL": self.database.url()}, code=2)
        self.assertIn("Checking the environment instead of typo.env", output)
        self.assertIn("Line 6 of typo.env", output)

    def test_doctor_does_not_quote_an_invalid_line(self):
        self.write("typo.env", self.text + f"SB_WEBHOOK_SECRET: {PASSWORD}==\n")
        self.assertIn("systemd ignores line 6", self.command("doctor", file="typo.env", code=1))


if __name__ == "__main__":
    unittest.main(verbosity=2)
