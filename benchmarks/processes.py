"""Starts, measures and stops the programs under load."""

import contextlib
import json
import os
import signal
import socket
import subprocess
import time
from typing import Any

from load import Headers, encode, send

TICKS = os.sysconf("SC_CLK_TCK")
JWT_SECRET = "0123456789abcdef" * 2
# `sb-server dev` is a server too. Only the measured one shall send mails, sweep, and count the rows for its metrics.
RESTING: dict[str, Any] = {"SB_METRICS_REFRESH": "1h"} | {f"SB_WORKER_{name}_INTERVAL": "1h" for name in (
    "NOTIFICATIONS", "WRAPS_EXPIRED", "REQUESTS_EXPIRED", "JOBS_RECOVERY", "AGENTS_STALE", "SECRETS_STALE")}


def fields_of(pid):
    """Returns the fields of /proc/PID/stat behind the name."""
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
    # The clock that clock_getcpuclockid(3) returns. Python lacks that function.
    clock = (~pid << 3) | 2
    try:
        return time.clock_gettime(clock)
    except OSError:
        return 0


def resident_mib(pid):
    with open(f"/proc/{pid}/status") as file:
        return next(int(line.split()[1]) for line in file if line.startswith("VmRSS:")) / 1024


def wait_until(is_ready, process, log):
    """Waits for a starting program."""
    deadline = time.monotonic() + 600
    while not is_ready():
        if process.poll() is not None or time.monotonic() > deadline:
            with open(log) as file:
                raise SystemExit("sb-server did not start:\n" + file.read())
        time.sleep(0.1)


def listens(port):
    with socket.socket() as one:
        return one.connect_ex(("127.0.0.1", port)) == 0


def free_port():
    with socket.socket() as one:
        one.bind(("127.0.0.1", 0))
        return one.getsockname()[1]


def end(process: subprocess.Popen) -> None:
    process.send_signal(signal.SIGTERM)
    process.wait(30)


class Server:
    """`sb-server serve` with its access log. `sb-server dev` provides its database and users."""

    def __init__(self, programs, directory, **settings):
        self.program = os.path.join(programs, "sb-server")
        self.directory = directory
        self.processes: list[subprocess.Popen] = []
        # Both processes need the same keys.
        self.environment = dict(os.environ, LOG_LEVEL="info", SB_LOGIN_RATE="100000", SB_RATE_LIMIT="0", SB_ENV="dev", SB_DRAIN_DELAY="0s",
                                SB_JWT_SECRET=JWT_SECRET, SB_WRAP_MASTER_KEY="AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=", **settings)
        try:
            self.start()
        except BaseException:
            self.stop()
            raise

    def start(self):
        ready = os.path.join(self.directory, "ready.json")
        if os.path.exists(ready):
            os.remove(ready)
        self.launch(["dev", "--data-dir", os.path.join(self.directory, "data"), "--listen", "127.0.0.1:0", "--ready-file", ready],
                    lambda: os.path.exists(ready), **RESTING)
        with open(ready) as file:
            said = json.load(file)
        self.owner = said["database_url"].replace("sb_app", "sb_owner")
        self.users = {user["role"]: user for user in said["users"]}
        self.port = free_port()
        self.url = f"http://127.0.0.1:{self.port}"
        self.environment_of_serve = {"DATABASE_URL": said["database_url"], "API_ADDR": f"127.0.0.1:{self.port}"}
        self.serve()
        with open(os.path.join(self.directory, "data/postgres/data/postmaster.pid")) as file:
            self.postmaster = int(file.readline())

    def serve(self, **settings: str) -> None:
        self.pid = self.launch(["serve"], lambda: listens(self.port), **self.environment_of_serve, **settings)

    def restart(self, **settings: str) -> None:
        """Starts the measured server again, with these settings besides its first ones."""
        end(self.processes.pop())
        self.serve(**settings)

    def launch(self, arguments, is_ready, **settings):
        """Starts sb-server and waits for it. Returns its PID."""
        log = os.path.join(self.directory, arguments[0] + ".log")
        with open(log, "w") as file:
            process = subprocess.Popen([self.program, *arguments], env=self.environment | settings, stdout=subprocess.DEVNULL, stderr=file)
        self.processes.append(process)
        wait_until(is_ready, process, log)
        return process.pid

    def login(self, role: str) -> Headers:
        body = {key: self.users[role][key] for key in ("email", "password")}
        return {"Authorization": "Bearer " + send(self.port, encode("POST", "/api/v1/auth/login", {}, body))["token"]}

    def cpu_seconds(self):
        """Returns the CPU time of the server and of its PostgreSQL."""
        ended = sum(map(int, fields_of(self.postmaster)[13:15])) / TICKS
        return cpu_seconds(self.pid), ended + sum(map(cpu_seconds, [self.postmaster, *children_of(self.postmaster)]))

    def stop(self):
        for process in reversed(self.processes):
            end(process)


def psql(url, sql):
    done = subprocess.run(
        ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-d", url], input=sql, text=True, capture_output=True
    )
    if done.returncode != 0:
        raise SystemExit(f"psql: {done.stderr}")
    return done.stdout.strip()
