"""Starts, measures and stops the programs under load."""

import contextlib
import os
import time
from typing import Any

from harness import KEYS, Server, free_port
from load import Headers, drive, encode, send, senders

TICKS = os.sysconf("SC_CLK_TCK")
# Starting on the data of a large company can take minutes.
START_SECONDS = 600
# `sb-server dev` is a server too. These settings leave it to the measured server to send emails, sweep, and count rows for metrics.
RESTING: dict[str, Any] = {"SB_METRICS_REFRESH": "1h"} | {f"SB_WORKER_{name}_INTERVAL": "1h" for name in (
    "NOTIFICATIONS", "WRAPS_EXPIRED", "REQUESTS_EXPIRED", "JOBS_RECOVERY", "AGENTS_STALE", "SECRETS_STALE")}


def fields_of(pid):
    """Returns the fields of /proc/PID/stat that follow the process name."""
    with open(f"/proc/{pid}/stat") as file:
        return file.read().rpartition(")")[2].split()


def children_of(pid: int) -> list[int]:
    children = []
    for other in filter(str.isdigit, os.listdir("/proc")):
        with contextlib.suppress(OSError):  # It has just ended.
            if int(fields_of(other)[1]) == pid:
                children.append(int(other))
    return children


def cpu_seconds(pid: int) -> float:
    """Returns the CPU time of all threads of a process to the nanosecond, or 0 if it has ended."""
    # This is the clock ID that clock_getcpuclockid(3) would return. Python lacks that function.
    clock = (~pid << 3) | 2
    try:
        return time.clock_gettime(clock)
    except OSError:
        return 0


def resident_mib(pid):
    with open(f"/proc/{pid}/status") as file:
        return next(int(line.split()[1]) for line in file if line.startswith("VmRSS:")) / 1024


class MeasuredServer:
    """Runs `sb-server serve` with its access log enabled. `sb-server dev` provides its database and users."""

    def __init__(self, programs, directory, **settings):
        self.directory = directory
        # Both processes need the same keys.
        self.settings = dict(KEYS, LOG_LEVEL="info", SB_LOGIN_RATE="100000", SB_RATE_LIMIT="0", SB_DRAIN_DELAY="0s", **settings)
        # The extra settings passed to the last restart.
        self.overrides: dict[str, str] = {}
        self.dev = Server(directory, programs=programs, name="dev", start_seconds=START_SECONDS).dev(self.settings | RESTING)
        self.program, self.database_url, self.users = self.dev.program, self.dev.database_url, self.dev.users
        self.owner = self.database_url.replace("sb_app", "sb_owner")
        with open(os.path.join(directory, "data/postgres/data/postmaster.pid")) as file:
            self.postmaster = int(file.readline())
        self.measured = Server(directory, programs=programs, port=free_port(), name="serve", start_seconds=START_SECONDS)
        try:
            self.measured.serve(self.database_url, self.settings)
        except BaseException:
            self.dev.stop()
            raise
        self.url, self.port = self.measured.url, self.measured.port

    @property
    def pid(self) -> int:
        return self.measured.process.pid

    def restart(self, **settings: str) -> None:
        """Restarts the measured server with these settings in addition to its original ones."""
        self.measured.stop()
        self.overrides = settings
        self.measured.serve(self.database_url, self.settings | settings)

    def login(self, role: str) -> Headers:
        body = {key: self.users[role][key] for key in ("email", "password")}
        return {"Authorization": "Bearer " + send(self.port, encode("POST", "/api/v1/auth/login", {}, body))["token"]}

    def cpu_seconds(self):
        """Returns the CPU time of the server and of its PostgreSQL."""
        ended = sum(map(int, fields_of(self.postmaster)[13:15])) / TICKS
        return cpu_seconds(self.pid), ended + sum(map(cpu_seconds, [self.postmaster, *children_of(self.postmaster)]))

    def round_trips(self) -> int:
        """Returns how often the server has waited for the database."""
        bodies: list[bytes] = []
        drive(self.port, senders([encode("GET", "/metrics", {})], bodies)[:1])
        return next(int(line.split()[1]) for line in bodies[0].splitlines() if line.startswith(b"sb_database_round_trips_total "))

    def stop(self):
        self.measured.stop()
        self.dev.stop()
