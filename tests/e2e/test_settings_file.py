#!/usr/bin/env python3
"""How the programs treat settings files and DATABASE_URL, when an unprivileged user runs them without packages."""

import os
import pathlib
import re
import shutil
import tempfile
import unittest

from harness import BIN, SOURCE, Database, free_port, run, start, stop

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
        for script in ("backup", "restore", "database-login"):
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
        done = run([*self.program, *words, *(["--env-file", file] if file else [])], env, code=code, cwd=self.folder)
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

    def test_an_unreadable_file_is_refused_even_if_database_url_is_set(self):
        os.chmod(self.write("closed.env", self.text), 0)
        for file in ("sever.env", "closed.env"):
            self.assertIn(f"Cannot read {file}", self.command("migrate", file=file, env={"DATABASE_URL": self.database.url()}, code=2))

    def test_another_role_for_same_database_causes_no_warning(self):
        keywords = f"user=sb_owner dbname={self.database.name} port=5432"
        for env in ({"DATABASE_URL": self.database.url()}, {"DATABASE_URL": keywords, "PGHOST": self.database.host},
                    {"DATABASE_URL_FILE": self.write("owner-url", self.database.url())}):
            self.assertNotIn("warning", self.command("migrate", env=env))

    def test_file_and_environment_must_name_the_same_database(self):
        other, env = self.other_database()
        self.write("indirect.env", f"DATABASE_URL_FILE={self.write('url', self.database.url())}\n")
        for file in ("server.env", "indirect.env"):
            for words in COMMANDS:
                with self.subTest(file=file, command=words[0]):
                    self.assertRegex(self.command(*words, file=file, env=env, code=2),
                                     f"names the database “{other.name}” .* {file} names the database “{self.database.name}” .* omit --env-file")
        self.write("typo.env", f"DB_URL={self.database.url()}\n")
        self.assertIn("typo.env may name a different database", self.command("migrate", file="typo.env", env=env, code=2))
        self.assertEqual(other.sql("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), "0")

    def test_tables_of_extensions_or_next_to_ours_are_no_obstacle(self):
        drill, env = self.other_database()
        drill.sql("CREATE TABLE spatial_ref_sys (); ALTER EXTENSION plpgsql ADD TABLE spatial_ref_sys")
        self.assertIn("Applied", self.command("migrate", file=None, env=env))
        drill.sql("CREATE TABLE notes ()")
        self.assertIn("up to date", self.command("migrate", file=None, env=env))

    def test_another_applications_database_is_refused(self):
        shop, env = self.other_database()
        shop.sql("CREATE TABLE orders ()")
        self.command("backup", "--file", "dump")
        self.addCleanup((self.folder / "dump").unlink)
        for words in (*COMMANDS, ["serve"]):
            with self.subTest(words[0]):
                output = self.command(*words, file=None, env=env | self.others, code=1)
                self.assertIn(f"“{shop.name}” belongs to another application", output)
                self.assertNotIn("sb-server migrate", output)
        refused = run([f"{SOURCE}/scripts/restore", "--replace", f"{self.folder}/dump"], env, code=1)
        self.assertIn("belongs to another application", refused.stderr)
        self.assertEqual(shop.sql("SELECT string_agg(tablename, ',') FROM pg_tables WHERE schemaname = 'public'"), "orders")

    def test_a_pipe_can_be_used_as_env_file(self):
        os.mkfifo(self.folder / "pipe", 0o600)
        os.chown(self.folder / "pipe", *self.owner)
        writer = start(["dd", "if=server.env", "of=pipe", "status=none"], cwd=self.folder)
        self.addCleanup(stop, writer)
        self.assertIn("ok    database", self.command("doctor", file="pipe"))

    def test_a_line_that_would_be_ignored_is_refused_with_its_number(self):
        for more, numbers in (("SB_SECOND_FACTOR: required\n", [6]), ("\r\n  SB_SECOND_FACTOR required\r\n", [7]), ("sb_second_factor=required", [6]),
                              (f'NOTE="{PASSWORD}\nSB_SECOND_FACTOR=required\nLOG_LEVEL=warn\n', [7, 8]),
                              ("NOTE=C:\\\nSB_SECOND_FACTOR=required\n", [7]), ("# C:\\\nSB_SECOND_FACTOR=required\n", [7]),
                              (f"export SB_WEBHOOK_SECRET={PASSWORD}\n", [6]), (f"{PASSWORD}\n", [6]),
                              ("# SB_SECOND_FACTOR: required\\\n\nNOTE='two\nlines'\n LOG_LEVEL = warn\r\nLOG_LEVEL=info\n", [])):
            self.write("typo.env", self.text + more)
            for word, code in (("doctor", 1), ("check-config", 2), ("migrate", 2), *([("serve", 2)] if numbers else [])):
                with self.subTest(more, command=word):
                    output = self.command(word, file="typo.env", code=code if numbers else 0)
                    self.assertEqual([number for number in range(20) if f"Line {number} of typo.env" in output], numbers, output)

    def test_the_systemd_units_refuse_lines_that_would_be_ignored(self):
        for name in ("server", "agent"):
            unit = pathlib.Path(SOURCE, f"packaging/systemd/sb-{name}.service").read_text(encoding="utf-8")
            (command,) = re.findall(rf"(?m)^ExecStartPre=\+/usr/bin/(.*) /etc/secret-broker/{name}.env$", unit)
            program, *words = command.split()
            # systemd passes the settings to this command too.
            env = {"DATABASE_URL": self.database.url()}
            self.assertEqual(run([f"{BIN}/{program}", *words, self.write("good.env", self.text)], env).stderr, "")
            refused = run([f"{BIN}/{program}", *words, self.write("typo.env", self.text + "SB_CLUSTER_NAME: eu\n")], env, code=2)
            self.assertIn("Line 6 of", refused.stderr)

    def test_a_mistyped_setting_stops_server_and_migration(self):
        new, env = self.other_database()
        for name, value, message in (("SB_SECONDFACTOR", "required", "Did you mean SB_SECOND_FACTOR?"),
                                     ("SB_SECOND_FACTOR", "requird", "must be optional or required")):
            # A file that is missing would make the exit code 1, and systemd would retry.
            missing = {"SB_JWT_SECRET_FILE": "missing"} if name == "SB_SECONDFACTOR" else {}
            self.write("typo.env", f"DATABASE_URL={new.url()}\n{name}={value}\n")
            for word in ("serve", "migrate"):
                for file, given in (("typo.env", None), ("typo.env", env), (None, env | missing | {name: value})):
                    with self.subTest(name, command=word, file=file):
                        self.assertIn(message, self.command(word, file=file, env=given, code=2))
        self.assertEqual(new.sql("SELECT count(*) FROM pg_tables WHERE schemaname = 'public'"), "0")

    def test_a_setting_without_its_prefix_is_refused_in_a_file(self):
        others = "VAULT_ADDR=x\nVAULT_NAMESPACE=x\nAWS_REGION=x\nAZURE_CLIENT_SECRET=x\nPGSSLMODE=x\nHTTPS_PROXY=x\n"
        server = [f"{BIN}/sb-server", "check-config", "--syntax-only", "--env-file"]
        agent = [f"{BIN}/sb-agent", "--syntax-only", "--check-env-file"]
        for check, name, intended in ((server, "SECOND_FACTOR", "SB_SECOND_FACTOR"), (server, "BS_SECOND_FACTOR", "SB_SECOND_FACTOR"),
                                      (server, "DATABSE_URL", "DATABASE_URL"), (agent, "VAULT_KV_PREFIX", "SB_VAULT_KV_PREFIX")):
            with self.subTest(name):
                self.assertEqual(run([*check, self.write("good.env", others)]).stderr, "")
                refused = run([*check, self.write("typo.env", f"{others}{name}=x\n")], code=2)
                self.assertRegex(refused.stderr, rf"Line 7 of .* Did you mean {intended}\?")
        self.write("typo.env", self.text + "SECOND_FACTOR=required\n")
        for word in ("serve", "migrate"):
            self.assertIn("Did you mean SB_SECOND_FACTOR?", self.command(word, file="typo.env", code=2))

    def test_a_malformed_value_stops_the_migration(self):
        for name, value in (("SB_PUBLIC_URL", "broker.example.org"), ("SB_OIDC_ISSUER", "id.example.org"), ("SB_SMTP_URL", "mail.example.org"),
                            ("SB_PASSWORD_LOGIN_USERS", "ada"), ("SB_JWT_SECRET", "short")):
            with self.subTest(name):
                self.write("typo.env", f"{self.text}{name}={value}\n")
                self.assertIn(f"{name} ", self.command("migrate", file="typo.env", code=2))

    def test_migrate_requires_only_the_database(self):
        incomplete = {"SB_KMS_BACKEND": "vault-transit", "SB_JWT_SECRET_FILE": "missing", "SB_OIDC_ISSUER": "https://id.example.org"}
        self.assertIn("up to date", self.command("migrate", file=None, env={"DATABASE_URL": self.database.url(), **incomplete}))

    def test_the_agent_checks_its_settings_for_a_package_upgrade(self):
        check = [f"{BIN}/sb-agent", "--check-env-file", "-"]
        # A drop-in may provide the rest.
        self.assertEqual(run(check, typed="SB_VAULT_KV_PREFIX=team\nSB_AGENT_SECRET_FILE=/missing\n").stderr, "")
        stores = self.write("stores.yaml", "stores:\n  - cluster_name: eu\n    cluster_name: us\n")
        only = self.write("only.yaml", "stores:\n    cluster_name: eu\n")
        first = self.write("first.yaml", "stores:\n    cluster_name: eu\n  - cluster_name: us\n")
        for line, message in (("SB_VAULT_PREFIX=team", "Did you mean SB_VAULT_KV_PREFIX?"), ("SB_VAULT_KV_PREFIX: team", "Line 1 of"),
                              (f"SB_STORES_FILE={stores}", "Start each store entry with a dash"),
                              (f"SB_STORES_FILE={only}", "Start each store entry with a dash"),
                              (f"SB_STORES_FILE={first}", "Start each store entry with a dash")):
            self.assertIn(message, run(check, typed=line, code=2).stderr)
        entry = "stores:\n  - cluster_name: eu\n    SB_VAULT_ADDR: https://vault.example.org\n    SB_VAULT_TOKEN_FILE: /missing\n"
        self.assertEqual(run(check, typed=f"SB_STORES_FILE={self.write('stores.yaml', entry)}").stderr, "")
        for line, message in (("SB_VAULT_PREFIX: team", "Did you mean SB_VAULT_KV_PREFIX?"),
                              ("SB_VAULT_REFUSE_OTHER_MOUNTS: ture", "must be true or false")):
            self.write("stores.yaml", f"{entry}    {line}\n")
            self.assertIn(message, run(check, typed=f"SB_STORES_FILE={stores}", code=2).stderr)

    def test_check_config_reports_when_it_ignores_the_file(self):
        output = self.command("check-config", env={"DATABASE_URL": self.database.url()}, code=2)
        self.assertIn("Checking the environment instead of server.env", output)

    def test_doctor_does_not_quote_an_invalid_line(self):
        self.write("typo.env", self.text + f"SB_WEBHOOK_SECRET: {PASSWORD}==\n")
        self.assertIn("Line 6 of typo.env has an invalid variable name", self.command("doctor", file="typo.env", code=1))


if __name__ == "__main__":
    unittest.main(verbosity=2)
