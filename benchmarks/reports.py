"""Measures the time and memory of the reports on large tables.

`sbctl report` writes the requests and grants to a file. The run fails if a row is missing, or if a report takes too much memory.
"""

import argparse
import csv
import os
import platform
import tempfile
import time

from harness import home, psql, run, start
from large_company import add_options, large_company
from processes import resident_mib

# The limit for sbctl's memory, and for the server's growth. A million rows of CSV are five times this size.
AIM_MIB = 64


def peak_mib(pid):
    """Returns the peak memory, or 0 if the process has ended. ru_maxrss would include this Python process's memory before the exec."""
    with open(f"/proc/{pid}/status") as file:
        return sum(int(line.split()[1]) for line in file if line.startswith("VmHWM:")) / 1024


def measure(server, sbctl, environment, arguments, rows_of):
    """Prints one row of the table. Returns False if the report takes too much memory."""
    expected = int(psql(server.owner, "SELECT count(*) FROM " + rows_of))
    before = most = resident_mib(server.pid)
    own = 0
    with tempfile.TemporaryFile("w+", encoding="utf-8", newline="") as report:
        began = time.monotonic()
        process = start([sbctl, "report", *arguments], environment, stdout=report)
        while process.poll() is None:
            own = max(own, peak_mib(process.pid))
            most = max(most, resident_mib(server.pid))
            time.sleep(0.05)
        seconds = time.monotonic() - began
        report.seek(0)
        # Don't count the CSV header, or the JSON's two bracket lines.
        rows = sum(1 for _ in csv.reader(report)) - 1 if "csv" in arguments else sum(1 for _ in report) - 2
    if process.returncode != 0 or rows != expected:
        raise SystemExit(f"sbctl ended with {process.returncode} and wrote {rows:,} of {expected:,} rows.")
    is_met = max(own, most - before) < AIM_MIB
    print(f"| `{' '.join(arguments)}` | {rows:,} | {seconds:.1f} | {own:.0f} | {most - before:.0f} | {'' if is_met else '**missed**'} |", flush=True)
    return is_met


def main():
    parser = argparse.ArgumentParser()
    add_options(parser)
    options = parser.parse_args()
    with large_company(options.programs, options.size, options.keep) as company:
        server = company.server
        sbctl = os.path.join(options.programs, "sbctl")
        environment = home(server.directory, SB_SERVER=server.url)
        admin = server.users["admin"]
        run([sbctl, "login", admin["email"], "--password-stdin"], environment, typed=admin["password"])
        print(f"{os.cpu_count()} cores, {platform.platform()}; aim: {AIM_MIB} MiB\n\n"
              "| sbctl report | rows | seconds | sbctl, MiB | growth of the server, MiB | |\n|---|---|---|---|---|---|", flush=True)
        cases = [("requests -o csv", "access_requests"),
                 ("requests -o json", "access_requests"),
                 ("requests --environment-type prod -o csv", "access_requests WHERE environment_type = 'prod'"),
                 ("requests --environment-type uat -o csv", "access_requests WHERE environment_type = 'uat'"),
                 ("access -o csv", "user_roles")]
        if not all([measure(server, sbctl, environment, arguments.split(), rows_of) for arguments, rows_of in cases]):
            raise SystemExit("\nAn aim was missed.")


if __name__ == "__main__":
    main()
