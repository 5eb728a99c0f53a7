"""A private PostgreSQL on loopback that checks passwords, for tests that log in to it."""

import glob
import os
import pwd
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

from harness import free_port, run, start, wait_for

PASSWORD = "the superuser's password"


class Postgres:
    """Has the database `shop` with the table `orders`. As in a managed database, their owner isn't a superuser."""

    def __init__(self, programs=None):
        found = sorted(glob.glob("/usr/lib/postgresql/*/bin"), key=lambda path: int(Path(path).parent.name))
        self.programs = programs or (found[-1] if found else os.path.dirname(shutil.which("initdb") or ""))
        self.directory = tempfile.mkdtemp(prefix="sb-shop-")
        Path(self.directory, "password").write_text(PASSWORD, encoding="utf-8")
        # PostgreSQL refuses to run as root.
        self.unprivileged = []
        if os.getuid() == 0:
            nobody = pwd.getpwnam("nobody")
            self.unprivileged = ["setpriv", f"--reuid={nobody.pw_uid}", f"--regid={nobody.pw_gid}", "--clear-groups", "--pdeathsig", "QUIT"]
            for path in (self.directory, f"{self.directory}/password"):
                os.chown(path, nobody.pw_uid, nobody.pw_gid)
        self.address = {"PGHOST": "127.0.0.1", "PGPORT": str(free_port())}
        self.superuser = {**self.address, "PGUSER": "postgres", "PGPASSWORD": PASSWORD}
        self.owner = self.login({"username": "dba", "password": "dba"})
        run([*self.unprivileged, f"{self.programs}/initdb", "-D", "data", "-U", "postgres", "-A", "scram-sha-256", "--pwfile", "password",
             "-E", "UTF8", "--no-locale", "--no-sync"], cwd=self.directory)
        self.logs = []
        self.start()
        self.sql("CREATE ROLE dba LOGIN CREATEROLE PASSWORD 'dba'; CREATE DATABASE shop OWNER dba", "postgres")
        self.sql("SET ROLE dba; CREATE TABLE orders AS SELECT 42 AS id")

    def start(self):
        self.logs.append(Path(self.directory, f"log-{len(self.logs)}"))
        self.process = start([*self.unprivileged, f"{self.programs}/postgres", "-D", "data", "-p", self.address["PGPORT"], "-h", "127.0.0.1",
                              "-k", "", "-c", "fsync=off", "-c", "log_statement=ddl"], log=str(self.logs[-1]), cwd=self.directory)
        wait_for(lambda: run([f"{self.programs}/pg_isready"], self.address, code=None).returncode == 0, "PostgreSQL accepts connections")

    def stop(self):
        self.process.send_signal(signal.SIGINT)
        self.process.wait()

    def remove(self):
        self.stop()
        shutil.rmtree(self.directory)

    def log(self):
        return "".join(log.read_text(encoding="utf-8") for log in self.logs)

    def psql(self, database="shop"):
        return [f"{self.programs}/psql", "-XqAtw", "-v", "ON_ERROR_STOP=1", "-d", database]

    def sql(self, statements, database="shop"):
        """Runs SQL as the superuser and returns the rows."""
        return run(self.psql(database), self.superuser, typed=statements).stdout.strip()

    def login(self, user):
        return {**self.address, "PGUSER": user["username"], "PGPASSWORD": user["password"]}

    def accepts(self, user):
        """Logs in with a `username` and a `password`, and reads a table. Any error but a rejected login fails the test."""
        done = run(self.psql(), self.login(user), typed="SELECT id FROM orders", code=None)
        if done.stdout != "42\n" and "password authentication failed" not in done.stderr and "not permitted to log in" not in done.stderr:
            raise AssertionError(done.stderr)
        return done.returncode == 0

    def connect(self, user, statements):
        """Returns a psql process that stays connected until the server closes its connection."""
        session = start([*self.psql(), "-c", statements, "-c", "SELECT pg_sleep(3600)"], self.login(user), stderr=subprocess.DEVNULL)
        wait_for(lambda: self.sql(f"SELECT pid FROM pg_stat_activity WHERE usename = '{user['username']}' AND wait_event = 'PgSleep'"),
                 "the user is connected")
        return session

    def keep_reading(self, user):
        """Returns a psql process that reads a table until its connection is closed, even if the user is dropped."""
        script = Path(self.directory, "watch.sql")
        script.write_text("SET ROLE shop_read;\nSELECT id FROM orders \\watch 0.2\n", encoding="utf-8")
        session = start([*self.psql(), "-f", str(script)], self.login(user), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait_for(lambda: self.sql(f"SELECT pid FROM pg_stat_activity WHERE usename = '{user['username']}' AND query LIKE '%orders%'"),
                 "the user is connected")
        return session

    def run_as_owner(self, statements):
        run(self.psql(), self.owner, typed=statements)

    def drop_user(self, name):
        self.sql(f'DROP ROLE "{name}"')

    def temporary_users(self):
        return self.sql("SELECT rolname FROM pg_roles WHERE rolvaliduntil IS NOT NULL").split()
