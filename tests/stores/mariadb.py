"""A private MariaDB or MySQL on loopback, for tests that log in to it."""

import contextlib
import getpass
import re
import shutil
import subprocess
import tempfile
from pathlib import Path

from harness import free_port, run, start, stop, wait_for

# Like the administrator of a managed database, this account lacks SUPER.
OWNER = """
CREATE USER dba IDENTIFIED BY 'dba';
GRANT SELECT, INSERT, UPDATE, DELETE, CREATE, DROP, ALTER, EXECUTE, CREATE ROUTINE, ALTER ROUTINE, CREATE USER, PROCESS, {}
ON *.* TO dba WITH GRANT OPTION;
"""


class MariaDb:
    """Has the database `shop` with the table `orders`. As in a managed database, its administrator isn't a superuser."""

    CONNECTION_ADMIN = "CONNECTION ADMIN"

    def __init__(self, programs="/usr/bin"):
        self.programs = programs
        self.directory = tempfile.mkdtemp(prefix="sb-shop-")
        self.address = {"MYSQL_HOST": "127.0.0.1", "MYSQL_TCP_PORT": str(free_port())}
        # The client reads the user's name only from a file.
        Path(self.directory, "my.cnf").write_text("[client]\nuser=dba\npassword=dba\nprotocol=tcp\n", encoding="utf-8")
        self.owner = {**self.address, "MYSQL_HOME": self.directory}
        self.certificate = f"{self.directory}/certificate.pem"
        run(["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=shop", "-addext", "subjectAltName=IP:127.0.0.1",
             "-keyout", f"{self.directory}/key.pem", "-out", self.certificate])
        self.options = ["--no-defaults", f"--datadir={self.directory}/data", f"--user={getpass.getuser()}", "--skip-name-resolve"]
        self.install()
        self.start()
        self.sql(f"CREATE DATABASE shop; CREATE TABLE shop.orders AS SELECT 42 AS id; {OWNER.format(self.CONNECTION_ADMIN)}")

    def install(self):
        self.options.append("--innodb-log-file-size=4M")
        run(["mariadb-install-db", *self.options, "--skip-test-db", "--auth-root-authentication-method=normal"])
        self.server = ["/usr/sbin/mariadbd", *self.options]

    def start(self):
        self.process = start([*self.server, "--bind-address=127.0.0.1", f"--port={self.address['MYSQL_TCP_PORT']}",
                              f"--socket={self.directory}/socket", f"--ssl-cert={self.certificate}", f"--ssl-key={self.directory}/key.pem"],
                             log=f"{self.directory}/log")
        wait_for(lambda: run(self.client("root"), self.address, typed="SELECT 1", code=None).returncode == 0, "the database accepts connections")

    def stop(self):
        stop(self.process)

    def remove(self):
        self.stop()
        shutil.rmtree(self.directory)

    def client(self, username, password=""):
        return [f"{self.programs}/mysql", "--no-defaults", "--protocol=tcp", "--batch", "--skip-column-names", "--skip-reconnect",
                f"--user={username}", f"--password={password}"]

    def sql(self, statements):
        """Runs SQL as the superuser and returns the rows."""
        return run(self.client("root"), self.address, typed=statements).stdout.strip()

    def accepts(self, user):
        """Logs in with a `username` and a `password`, and reads a table. Any error but a rejected login fails the test."""
        done = run(self.client(**user), self.address, typed="SELECT id FROM shop.orders", code=None)
        # MySQL gives an unknown user a random login method, which may be one that it has turned off.
        if done.stdout != "42\n" and not re.search("Access denied|Plugin 'mysql_native_password' is not loaded", done.stderr):
            raise AssertionError(done.stderr)
        return done.returncode == 0

    def connect(self, user, statements):
        """Returns a client process that stays connected until the server closes its connection."""
        session = start([*self.client(**user), "--execute", f"{statements}; SELECT sleep(3600)"], self.address,
                        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        wait_for(lambda: self.sleepers(user["username"]), "the user is connected")
        return session

    def sleepers(self, username):
        return self.sql(f"SELECT id FROM information_schema.processlist WHERE user = '{username}' AND state = 'User sleep'").split()

    def keep_reading(self, user):
        """MariaDB doesn't check an open connection's user again, so it can read until it's closed."""
        return self.connect(user, "SELECT id FROM shop.orders")

    @contextlib.contextmanager
    def holding(self, lock):
        session = self.connect({"username": "root"}, lock)
        try:
            yield
        finally:
            self.sql(f"KILL {self.sleepers('root')[0]}")
            session.wait()

    def run_as_owner(self, statements):
        run(self.client("dba", "dba"), self.address, typed=statements)

    def drop_user(self, name):
        self.run_as_owner(f"DROP USER '{name}'")

    def temporary_users(self):
        return self.sql("SELECT user FROM mysql.user WHERE user LIKE '%-%'").split()


class MySql(MariaDb):
    """Like a managed database, it enforces a password policy."""

    CONNECTION_ADMIN = "CONNECTION_ADMIN"

    def __init__(self, programs):
        super().__init__(programs)
        self.sql("INSTALL COMPONENT 'file://component_validate_password'")

    def install(self):
        setup = Path(self.directory, "setup.sql")
        setup.write_text("RENAME USER root@localhost TO root@'%';\n", encoding="utf-8")
        self.server = [f"{self.programs}/mysqld", *self.options, "--mysqlx=OFF"]
        run([*self.server, "--initialize-insecure", f"--init-file={setup}"])
