"""Servers of version 0.2.0 and of today on one database.

The old server is built from its commit, so this needs the history of the repository.
"""

import http.client
import json
import os
import socket
import subprocess
import sys
import tempfile
import time
import unittest

SOURCE = os.environ["SB_SOURCE_DIR"]
NEW = os.environ["SB_BINARY_DIR"]
RELEASED = "67ef07c3"
PASSWORD = "a password of the tests"


def built_release():
    """Returns the folder with the programs of version 0.2.0."""
    folder = f"{SOURCE}/build/released"
    if subprocess.run(["git", "-C", SOURCE, "cat-file", "-e", f"{RELEASED}^{{commit}}"], check=False, capture_output=True).returncode:
        print(f"the commit {RELEASED} is not in this clone")
        sys.exit(77)
    if not os.path.exists(folder):
        subprocess.run(["git", "-C", SOURCE, "worktree", "prune"], check=True)
        subprocess.run(["git", "-C", SOURCE, "worktree", "add", "--quiet", "--detach", folder, RELEASED], check=True)
    for command in (["cmake", "--preset", "quick"], ["cmake", "--build", "--preset", "quick", "--target", "sb-server"]):
        subprocess.run(command, cwd=folder, check=True, stdout=subprocess.DEVNULL)
    return f"{folder}/build/quick/bin"


def free_port():
    with socket.socket() as listener:
        listener.bind(("127.0.0.1", 0))
        return listener.getsockname()[1]


def wait_for(condition, what, seconds=60):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise TimeoutError(what)
        time.sleep(0.05)


def call(port, method, path, token=None, body=None, headers=None):
    """Returns the status and the body, or 0 and the reason if no answer came."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=30)
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {}) | (headers or {})
    try:
        connection.request(method, path, json.dumps(body) if body is not None else None, headers)
        answer = connection.getresponse()
        return answer.status, answer.read()
    except OSError as error:
        return 0, repr(error).encode()
    finally:
        connection.close()


class ReleasedDatabaseTest(unittest.TestCase):
    """A test with a database of version 0.2.0 and three users. `released` is the folder with the server of that version."""

    def setUp(self):
        self.released = built_release()
        folder = tempfile.TemporaryDirectory()  # pylint: disable=consider-using-with
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.host = os.environ["SB_TEST_POSTGRES"]
        self.database = f"rolling_{os.getpid()}"
        self.sql(f"CREATE DATABASE {self.database}", "postgres")
        self.addCleanup(lambda: self.sql(f"DROP DATABASE {self.database} WITH (FORCE)", "postgres"))
        self.servers = {}
        self.sql("DO $$ BEGIN CREATE ROLE rolling_app LOGIN; EXCEPTION WHEN duplicate_object THEN NULL; END $$")
        self.run_server(self.released, "migrate", "--app-role", "rolling_app")
        self.assertEqual(self.sql("SELECT max(number) FROM schema_migrations"), "49")
        for role in ("admin", "approver", "developer"):
            self.run_server(self.released, "user", "add", "--email", f"{role}@example.org", "--role", role, "--password-stdin", typed=PASSWORD + "\n")

    def sql(self, text, database=None):
        done = subprocess.run(["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-h", self.host, "-U", "sb_owner", "-d", database or self.database,
                               "-c", text], check=True, capture_output=True, text=True)
        return done.stdout.strip()

    def url(self, role):
        return f"postgresql://{role}@/{self.database}?host={self.host}"

    def run_server(self, programs, *arguments, typed=None):
        subprocess.run([f"{programs}/sb-server", *arguments], env={"PATH": os.environ["PATH"], "DATABASE_URL": self.url("sb_owner")},
                       input=typed, text=True, check=True, stdout=subprocess.DEVNULL)

    def start(self, programs, port, **settings):
        log = open(f"{self.folder}/{port}.log", "ab")  # pylint: disable=consider-using-with
        self.addCleanup(log.close)
        server = subprocess.Popen([f"{programs}/sb-server", "serve"], stdout=log, stderr=log, env={
            "PATH": os.environ["PATH"], "SB_ENV": "dev", "DATABASE_URL": self.url("rolling_app"), "API_ADDR": f"127.0.0.1:{port}",
            "SB_JWT_SECRET": "0123456789abcdef0123456789abcdef", "SB_WRAP_MASTER_KEY": "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=",
            "SB_TRUSTED_PROXIES": "127.0.0.1", "SB_LOGIN_RATE": "100000", "SB_DRAIN_DELAY": "3s", **settings})
        self.servers[port] = server
        self.addCleanup(server.wait)
        self.addCleanup(server.kill)
        wait_for(lambda: call(port, "GET", "/readyz")[0] == 200, f"the server on port {port} is ready")
