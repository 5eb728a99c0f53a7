"""Databases in the PostgreSQL cluster that tests/support/with_postgres starts."""

import itertools
import os

from .deadline import DEADLINE_SECONDS
from .passwords import cheap_password_sql
from .paths import BIN
from .processes import run

# The password of every user that `add_user` creates.
PASSWORD = "a password of the tests"

numbers = itertools.count()


def psql_command(url: str) -> list[str]:
    return ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-d", url]


def psql(url: str, sql: str) -> str:
    """Runs SQL in any database and returns the rows. There is no deadline, because seeding a benchmark takes minutes."""
    return run(psql_command(url), typed=sql, timeout=None).stdout.strip()


class Database:
    """A new database, either empty or a copy of `template`. The caller drops it."""

    def __init__(self, template: "Database | None" = None) -> None:
        self.host = os.environ["SB_TEST_POSTGRES"]
        self.name = f"python_{os.getpid()}_{next(numbers)}"
        self.create(template)

    def url(self, role: str = "sb_owner", name: str | None = None) -> str:
        return f"postgresql://{role}@/{name or self.name}?connect_timeout={DEADLINE_SECONDS}&host={self.host}"

    def create(self, template: "Database | None" = None) -> None:
        psql(self.url(name="postgres"), f"CREATE DATABASE {self.name}" + (f" TEMPLATE {template.name}" if template else ""))

    def drop(self) -> None:
        psql(self.url(name="postgres"), f"DROP DATABASE {self.name} WITH (FORCE)")

    def sql(self, statements: str) -> str:
        return psql(self.url(), statements)

    def psql_command(self) -> list[str]:
        """Returns the command for a session that the test keeps open, for example to hold a lock."""
        return psql_command(self.url())

    def run_command(self, *arguments: str, typed: str | None = None, programs: str = BIN) -> str:
        """Runs a command of sb-server, such as `migrate`, as the database's owner. Returns its output."""
        return run([f"{programs}/sb-server", *arguments], {"DATABASE_URL": self.url()}, typed=typed).stdout

    def add_user(self, email: str, role: str, programs: str = BIN) -> None:
        self.run_command("user", "add", "--email", email, "--role", role, "--password-stdin", typed=PASSWORD + "\n", programs=programs)
        self.sql(cheap_password_sql(email, PASSWORD))
