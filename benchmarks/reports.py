"""Measures the time and memory of the reports on large tables. See benchmarks/README.md."""

import argparse
import csv
import os
import platform
import subprocess
import tempfile
import time

from lists import seed, seed_administration
from processes import Server, psql, resident_mib

AIM_SECONDS = 120
# For sbctl, and for what the server grows by. A million rows have five times as much as CSV.
AIM_MIB = 64


def seed_decisions(database):
    """Adds justifications and votes to the requests, and a revealed value to each read."""
    psql(database, """
        SET synchronous_commit = off;
        UPDATE access_requests SET ticket = 'OPS-1234', justification = 'OPS-1234: rotate the password, as planned for this quarter';
        INSERT INTO approvals (request_id, approver_id, decision, created_at)
        SELECT id, ('0b000000-0000-4000-8000-' || lpad(((right(requester_id::text, 2)::int + 1) % 100)::text, 12, '0'))::uuid,
               CASE status WHEN 'rejected' THEN 'reject' ELSE 'approve' END, created_at
        FROM access_requests WHERE status IN ('executed', 'failed', 'rejected');
        INSERT INTO secret_wraps (id, request_id, key_name, kms_key_id, byte_length, expires_at, consumed_at, consumed_by_user, shredded_at)
        SELECT gen_random_uuid(), id, target_keys ->> 0, 'bench', 16, created_at, created_at, requester_id, created_at
        FROM access_requests WHERE status = 'executed' AND type = 'read'""")
    # Removes the rows that the UPDATE has left.
    psql(database, "VACUUM FULL access_requests")


def measure(server, sbctl, environment, arguments, rows_of):
    """Prints one row of the table. Returns False if an aim is missed."""
    expected = int(psql(server.owner, "SELECT count(*) FROM " + rows_of))
    before = most = resident_mib(server.pid)
    with tempfile.TemporaryFile("w+", encoding="utf-8", newline="") as report:
        began = time.monotonic()
        process = subprocess.Popen([sbctl, "report", *arguments], env=environment, stdout=report)
        while not (ended := os.wait4(process.pid, os.WNOHANG))[0]:
            most = max(most, resident_mib(server.pid))
            time.sleep(0.05)
        seconds = time.monotonic() - began
        process.returncode = os.waitstatus_to_exitcode(ended[1])
        report.seek(0)
        # Without the heading, or the lines with the brackets.
        rows = sum(1 for _ in csv.reader(report)) - 1 if "csv" in arguments else sum(1 for _ in report) - 2
    if process.returncode != 0 or rows != expected:
        raise SystemExit(f"sbctl ended with {process.returncode} and wrote {rows:,} of {expected:,} rows.")
    own = ended[2].ru_maxrss / 1024
    is_met = seconds < AIM_SECONDS and max(own, most - before) < AIM_MIB
    print(f"| `{' '.join(arguments)}` | {rows:,} | {seconds:.1f} | {own:.0f} | {most - before:.0f} | {'' if is_met else '**missed**'} |", flush=True)
    return is_met


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--programs", required=True)
    parser.add_argument("--requests", type=int, default=1_000_000)
    parser.add_argument("--secrets", type=int, default=50_000)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="sb-reports-") as directory:
        server = Server(options.programs, directory)
        try:
            seed(server.owner, options.requests, options.requests, options.secrets)
            seed_decisions(server.owner)
            seed_administration(server)
            sbctl = os.path.join(options.programs, "sbctl")
            environment = dict(os.environ, SB_SERVER=server.url, XDG_RUNTIME_DIR=directory)
            admin = server.users["admin"]
            subprocess.run([sbctl, "login", admin["email"], "--password-stdin"], input=admin["password"], text=True, env=environment,
                           stdout=subprocess.DEVNULL, check=True)
            print(f"{os.cpu_count()} cores, {platform.platform()}; aims: {AIM_SECONDS} s, {AIM_MIB} MiB\n\n"
                  "| sbctl report | rows | seconds | sbctl, MiB | growth of the server, MiB | |\n|---|---|---|---|---|---|", flush=True)
            cases = [("requests -o csv", "access_requests"),
                     ("requests -o json", "access_requests"),
                     ("requests --environment-type prod -o csv", "access_requests WHERE environment_type = 'prod'"),
                     ("requests --environment-type uat -o csv", "access_requests WHERE environment_type = 'uat'"),
                     ("access -o csv", "user_roles")]
            if not all([measure(server, sbctl, environment, arguments.split(), rows_of) for arguments, rows_of in cases]):
                raise SystemExit("\nAn aim was missed.")
        finally:
            server.stop()


if __name__ == "__main__":
    main()
