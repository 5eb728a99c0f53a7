"""Measures the migration of a large database of version 0.10.0.

It fills that database with the large company, runs `sb-server migrate`, and prints the seconds of each slow migration.
"""

import argparse
import os
import tempfile
import time

from company_rows import seed
from harness import psql, run
from processes import MeasuredServer

AIM_SECONDS = 60
RELEASED = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../tests/e2e/released/0.10.0.sql")


def migrate(server, database):
    """Returns the seconds of the whole migration, and prints those of its slow steps."""
    before = psql(database, "SELECT now()")
    began = time.monotonic()
    run([server.program, "migrate", "--app-role", "sb_app"], {"DATABASE_URL": database}, timeout=None)
    took = time.monotonic() - began
    # Each migration is recorded with its start time.
    print(psql(database, f"""
        SELECT format('| `%s` | %s |', name, round(seconds, 1))
        FROM (SELECT number, name, applied_at,
                     extract(epoch FROM coalesce(lead(applied_at) OVER (ORDER BY number), now()) - applied_at) AS seconds
              FROM (TABLE schema_migrations UNION ALL TABLE schema_additions) AS applied) AS steps
        WHERE applied_at > '{before}' AND seconds >= 0.1 ORDER BY number"""))
    return took


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--programs", required=True)
    parser.add_argument("--size", type=float, default=1)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="sb-upgrade-") as directory:
        # Only this server's PostgreSQL is used.
        server = MeasuredServer(options.programs, directory)
        try:
            psql(server.owner, "CREATE DATABASE released")
            database = server.owner + "&dbname=released"
            with open(RELEASED, encoding="utf-8") as dump:
                psql(database, dump.read())
            seed(database, options.size)
            print(f"The large company at size {options.size:g}\n\n| migration | seconds |\n|---|---|")
            took = migrate(server, database)
        finally:
            server.stop()
    print(f"| all | {took:.1f} |")
    if took >= AIM_SECONDS:
        raise SystemExit(f"\nThe migration missed the aim of {AIM_SECONDS} seconds.")


if __name__ == "__main__":
    main()
