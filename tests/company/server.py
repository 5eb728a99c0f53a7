"""The real server with a database of its own, and calls of its public API."""

import http.client
import itertools
import json
import os
import re
import subprocess
import time

from deadline import DEADLINE_SECONDS, PATIENT_SERVER

BIN = os.environ["SB_BINARY_DIR"]
PASSWORD = "a password of the tests"

SETTINGS = {
    "SB_ENV": "dev", "API_ADDR": "127.0.0.1:0", "SB_RATE_LIMIT": "0",
    "SB_JWT_SECRET": "0123456789abcdef0123456789abcdef", "SB_WRAP_MASTER_KEY": "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=",
    # Nothing may lapse only because the machine is slow.
    "SB_JOB_LEASE": "15m", "SB_WORKER_AGENTS_STALE_AFTER": "24h", "SB_KMS_TIMEOUT": "1m", **PATIENT_SERVER,
    # This is also the pace of the periodic work on stores, for which some steps wait.
    "SB_WORKER_DISCOVER_INTERVAL": "500ms",
}

database_numbers = itertools.count()


class Trouble(Exception):
    """A program has not done what the simulation needs to go on."""


def wait_for(condition, what, pause=0.02):
    end = time.monotonic() + DEADLINE_SECONDS
    while not (result := condition()):
        if time.monotonic() > end:
            raise Trouble(f"Waited in vain until {what}.")
        time.sleep(pause)
    return result


def start_program(command, settings, **streams):
    """Starts a program that ends with the test, however that ends."""
    return subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *command], env={"PATH": os.environ["PATH"], **settings}, **streams)


def kill(process):
    process.kill()
    process.wait()


class Database:
    def __init__(self, template=None):
        self.host = os.environ["SB_TEST_POSTGRES"]
        self.name = f"company_{os.getpid()}_{next(database_numbers)}"
        self.url = f"postgresql://sb_owner@/{self.name}?connect_timeout={DEADLINE_SECONDS}&host={self.host}"
        self.administer(f"CREATE DATABASE {self.name}" + (f" TEMPLATE {template.name}" if template else ""))

    def administer(self, statement, database="postgres"):
        subprocess.run(["psql", "-Xq", "-h", self.host, "-U", "sb_owner", "-d", database, "-c", statement], check=True)

    def drop(self):
        self.administer(f"DROP DATABASE {self.name} WITH (FORCE)")

    def run_command(self, *arguments, typed=None):
        subprocess.run([f"{BIN}/sb-server", *arguments], env={"PATH": os.environ["PATH"], "DATABASE_URL": self.url},
                       input=typed, text=True, check=True, stdout=subprocess.DEVNULL)


class Server:
    """`tokens` has the login of each person."""

    def __init__(self, database, folder, tokens, settings=None):
        self.database, self.log, self.tokens = database, f"{folder}/server.log", tokens
        self.settings = SETTINGS | (settings or {})
        self.process = self.port = None

    def start(self):
        with open(self.log, "wb") as log:
            self.process = start_program([f"{BIN}/sb-server", "serve"], self.settings | {"DATABASE_URL": self.database.url}, stdout=log, stderr=log)
        self.port = wait_for(self.port_in_log, "the server listens")
        wait_for(lambda: self.send("GET", "/readyz")[0] == 200, "the server is ready")

    def port_in_log(self):
        with open(self.log, encoding="utf-8") as log:
            text = log.read()
        if self.process.poll() is not None:
            raise Trouble(f"The server has ended:\n{text}")
        found = re.search(r'127\.0\.0\.1:([1-9]\d*)\D', text)
        return found and int(found[1])

    def kill(self):
        if self.process:
            kill(self.process)

    def send(self, method, path, body=None, headers=None):
        """Returns the status and the bytes of the answer. A server that is away counts as 503."""
        connection = http.client.HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE_SECONDS)
        try:
            connection.request(method, path, body, {"Content-Type": "application/json"} | (headers or {}))
            answer = connection.getresponse()
            return answer.status, answer.read()
        except ConnectionError:
            return 503, b""
        finally:
            connection.close()

    def call(self, headers, route, body=None):
        """Returns the status and the JSON of the answer. Repeats the call while the server is too busy."""
        method, path = route.split(" ")

        def attempt():
            if self.process.poll() is not None:
                raise Trouble("The server has ended.")
            answer = self.send(method, f"/api/v1{path}", None if body is None else json.dumps(body), headers)
            return answer[0] != 503 and answer
        status, text = wait_for(attempt, f"the server answers {route}", pause=0.5)
        if status >= 500:
            raise Trouble(f"{route} has failed with {status}: {text.decode()}")
        return status, json.loads(text) if text else None

    def attempt(self, person, route, body=None):
        """Makes a call that the server may refuse. Returns the answer and the refusal, one of which is None."""
        status, answer = self.call({"Authorization": f"Bearer {self.tokens[person]}"}, route, body)
        return (answer, None) if status < 300 else (None, answer)

    def ask(self, person, route, body=None):
        answer, refusal = self.attempt(person, route, body)
        if refusal:
            raise Trouble(f"{route} was refused: {refusal}")
        return answer

    def queued_jobs(self):
        """Returns the jobs that wait for an agent, without the discoveries that the server starts by its clock."""
        return [job for job in self.ask("admin", "GET /jobs?status=queued") if not job["is_automatic"]]

    def await_store_sweep(self):
        """Returns when the periodic work on stores has begun anew, and ended."""
        def sweeps(task):
            lines = self.send("GET", "/metrics")[1].decode().splitlines()
            return sum(float(line.split()[-1]) for line in lines if line.startswith("sb_sweeper_runs_total{") and f'task="{task}"' in line)
        enough = {task: sweeps(task) + 2 for task in ("stores", "requests-placed")}
        wait_for(lambda: all(sweeps(task) >= runs for task, runs in enough.items()), "the server has swept its stores", pause=0.35)
