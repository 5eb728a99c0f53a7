"""Starts, measures and stops the programs under load. Runs the two load generators."""

import json
import os
import re
import signal
import socket
import subprocess
import time

TICKS = os.sysconf("SC_CLK_TCK")


def fields_of(pid):
    """Returns the fields of /proc/PID/stat behind the name."""
    with open(f"/proc/{pid}/stat") as file:
        return file.read().rpartition(")")[2].split()


def cpu_seconds(pid, with_children=False):
    """Returns the CPU time of a process, optionally with that of its children, the ended ones too."""
    fields = fields_of(pid)
    ticks = int(fields[11]) + int(fields[12])
    if with_children:
        ticks += int(fields[13]) + int(fields[14])
        for other in filter(str.isdigit, os.listdir("/proc")):
            try:
                child = fields_of(other)
            except OSError:
                continue  # It has just ended.
            if int(child[1]) == pid:
                ticks += int(child[11]) + int(child[12])
    return ticks / TICKS


def groups_in(text, pattern):
    """Returns the groups of a pattern that the text must contain."""
    found = re.search(pattern, text)
    if not found:
        raise SystemExit(f"nothing matches {pattern} in:\n{text}")
    return found.groups()


def resident_mib(pid):
    with open(f"/proc/{pid}/status") as file:
        return int(groups_in(file.read(), r"VmRSS:\s+(\d+)")[0]) / 1024


def wait_until(is_ready, process, log):
    """Waits for a starting program."""
    deadline = time.monotonic() + 60
    while not is_ready():
        if process.poll() is not None or time.monotonic() > deadline:
            raise SystemExit("sb-server did not start; see " + log)
        time.sleep(0.1)


def listens(port):
    with socket.socket() as one:
        return one.connect_ex(("127.0.0.1", port)) == 0


def free_port():
    with socket.socket() as one:
        one.bind(("127.0.0.1", 0))
        return one.getsockname()[1]


class Server:
    """`sb-server serve` with its access log. `sb-server dev` provides its database and users."""

    def __init__(self, programs, directory, **settings):
        self.directory = directory
        os.makedirs(directory, exist_ok=True)
        program = os.path.join(programs, "sb-server")
        ready = os.path.join(directory, "ready.json")
        # Both processes need the same keys.
        environment = dict(os.environ, LOG_LEVEL="info", SB_LOGIN_RATE="100000", SB_RATE_LIMIT="0", SB_ENV="dev",
                           SB_JWT_SECRET="0123456789abcdef" * 2, SB_WRAP_MASTER_KEY="AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=", **settings)
        # It is a server too. Only the measured one shall count the rows for its metrics.
        idle = dict(environment, SB_METRICS_REFRESH="1h")
        self.provider = subprocess.Popen(
            [program, "dev", "--data-dir", os.path.join(directory, "data"), "--listen", "127.0.0.1:0", "--ready-file", ready],
            env=idle, stdout=subprocess.DEVNULL, stderr=open(os.path.join(directory, "dev.log"), "w"),
        )
        wait_until(lambda: os.path.exists(ready), self.provider, os.path.join(directory, "dev.log"))
        with open(ready) as file:
            said = json.load(file)
        self.database = said["database_url"]
        self.owner = self.database.replace("sb_app", "sb_owner")
        self.users = {user["role"]: user for user in said["users"]}
        port = free_port()
        self.url = f"http://127.0.0.1:{port}"
        log = os.path.join(directory, "log")
        self.process = subprocess.Popen(
            [program, "serve"], env=dict(environment, DATABASE_URL=self.database, API_ADDR=f"127.0.0.1:{port}"),
            stdout=subprocess.DEVNULL, stderr=open(log, "w"),
        )
        wait_until(lambda: listens(port), self.process, log)
        self.pid = self.process.pid
        with open(os.path.join(directory, "data/postgres/data/postmaster.pid")) as file:
            self.postmaster = int(file.readline())

    def database_log(self):
        with open(os.path.join(self.directory, "data/postgres/log"), errors="replace") as file:
            return file.read()

    def cpu_seconds(self):
        """Returns the CPU time of the server and of its PostgreSQL."""
        return cpu_seconds(self.pid), cpu_seconds(self.postmaster, with_children=True)

    def stop(self):
        for process in (self.process, self.provider):
            process.send_signal(signal.SIGTERM)
            process.wait(30)


def psql(url, sql):
    done = subprocess.run(
        ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-d", url], input=sql, text=True, capture_output=True
    )
    if done.returncode != 0:
        raise SystemExit(f"psql: {done.stderr}")
    return done.stdout.strip()


def wrk(url, seconds, connections, headers=(), script=None, arguments=(), threads=1):
    """Returns (requests per second, requests, milliseconds that 99 % of them needed at most)."""
    command = ["wrk", f"-t{threads}", f"-c{connections}", f"-d{seconds}s", "--timeout", "30s", "--latency"]
    for header in headers:
        command += ["-H", header]
    if script:
        command += ["-s", os.path.join(os.path.dirname(os.path.abspath(__file__)), script)]
    command += [url, "--", *arguments] if arguments else [url]
    said = subprocess.run(command, text=True, capture_output=True, check=True).stdout
    failed = re.search(r"Non-2xx or 3xx responses: (\d+)", said)
    if failed:
        raise SystemExit(f"{failed[1]} answers were no success:\n{said}")
    if "Socket errors" in said:
        raise SystemExit(f"connections failed:\n{said}")
    requests, took = groups_in(said, r"(\d+) requests in ([\d.]+)s")
    late, unit = groups_in(said, r"99%\s+([\d.]+)(us|ms|s)")
    return int(requests) / float(took), int(requests), float(late) * {"us": 0.001, "ms": 1, "s": 1000}[unit]


def pgbench(url, file, seconds, clients):
    """Returns transactions per second. One transaction is one run of the whole script."""
    newest = sorted(os.listdir("/usr/lib/postgresql"), key=int)[-1]
    done = subprocess.run(
        [
            f"/usr/lib/postgresql/{newest}/bin/pgbench", "-n", "-M", "prepared", "-f", file, "-T",
            str(seconds), "-c", str(clients), "-j", "1", url,
        ],
        text=True, capture_output=True,
    )
    match = re.search(r"tps = ([\d.]+)", done.stdout)
    if done.returncode != 0 or not match:
        raise SystemExit(f"pgbench: {done.stdout}\n{done.stderr}")
    return float(match[1])
