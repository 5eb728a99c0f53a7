"""Secret Broker with real programs, for tests with real secret stores."""

import contextlib
import json
import os
import socket
import subprocess
import time
import urllib.error
import urllib.request

from deadline import DEADLINE_SECONDS, PATIENT_SERVER

BUILD = os.environ["SB_BUILD_DIR"]
BIN = f"{BUILD}/bin"


def free_port():
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def until(is_so, what, seconds=DEADLINE_SECONDS, pause=0.1):
    """Waits until `is_so` returns a true value and returns it."""
    end = time.monotonic() + seconds
    while time.monotonic() < end:
        answer = is_so()
        if answer:
            return answer
        time.sleep(pause)
    raise AssertionError(f"{what}: not within {seconds} s")


def until_told(path, words):
    """Waits until a server has written these words to its log. Before, its port may be that of another program."""
    def is_told():
        with open(path, encoding="utf-8") as log:
            return words in log.read()

    until(is_told, f"“{words}” in {path}")


@contextlib.contextmanager
def stopped_on_error(server):
    """Stops a server whose start fails. A test can register `stop` only after the constructor has returned."""
    try:
        yield
    except BaseException:
        server.stop()
        raise


class Broker:
    """`sb-server dev` with its users and agents."""

    def __init__(self, directory, provider, listen="127.0.0.1:0", **settings):
        self.directory = directory
        self.provider = provider
        self.processes = []
        ready = f"{directory}/ready.json"
        if os.path.exists(ready):
            os.remove(ready)
        self.start("server", ["sb-server", "dev", "--data-dir", f"{directory}/server", "--listen", listen, "--ready-file", ready],
                   PATIENT_SERVER | settings)
        with stopped_on_error(self):
            self.log_everybody_in(ready)

    def log_everybody_in(self, ready):
        until(lambda: os.path.exists(ready), "the server is ready")
        with open(ready, encoding="utf-8") as file:
            known = json.load(file)
        self.url = known["url"]
        self.database = known["database_url"]
        self.users = {user["role"]: user for user in known["users"]}
        self.tokens = {}
        for user in known["users"]:
            os.makedirs(f"{self.directory}/{user['role']}", mode=0o700, exist_ok=True)
            self.sbctl(user["role"], "login", user["email"], "--password-stdin", given=user["password"])

    def start(self, name, command, settings):
        with open(f"{self.directory}/{name}.out", "w", encoding="utf-8") as out, open(f"{self.directory}/{name}.log", "a", encoding="utf-8") as log:
            process = subprocess.Popen([f"{BIN}/{command[0]}", *command[1:]], stdout=out, stderr=log, env={**os.environ, **settings})
        self.processes.append(process)
        return process

    def stop(self):
        for process in reversed(self.processes):
            process.terminate()
            process.wait()

    def log(self, name):
        with open(f"{self.directory}/{name}.log", encoding="utf-8") as log:
            return log.read()

    def sbctl(self, role, *arguments, given=None, code=0):
        done = subprocess.run([f"{BIN}/sbctl", "-o", "json", *arguments], input=given, text=True, capture_output=True, check=False,
                              env={**os.environ, "XDG_RUNTIME_DIR": f"{self.directory}/{role}", "SB_SERVER": self.url})
        if done.returncode != code:
            raise AssertionError(f"sbctl {' '.join(arguments)}: {done.returncode} {done.stdout} {done.stderr}")
        return done.stdout

    def trust(self, issuer, *options):
        """Creates the service account of a pipeline, with a trust."""
        self.sbctl("admin", "user", "add", "ci@example.org", "--service")
        self.sbctl("admin", "grant", "add", "ci@example.org", "developer")
        self.sbctl("admin", "trust", "add", "ci@example.org", "deploy", "--issuer", issuer, *options)

    def pipeline(self, token, *arguments):
        """Runs `sbctl` as that account. Returns its output, or else the claim that the audit trail blames."""
        done = subprocess.run([f"{BIN}/sbctl", "-o", "json", *arguments], text=True, capture_output=True, check=False,
                              env={**os.environ, "SB_SERVER": self.url, "SB_SERVICE_ACCOUNT": "ci@example.org", "SB_ID_TOKEN": token})
        if done.returncode == 0:
            return json.loads(done.stdout)
        refusal = self.call("admin", "GET /audit-events?action=auth.trust_login")[0]["metadata"]
        return refusal.get("claim", refusal)

    def call(self, role, route, body=None, status=None):
        """Calls a route such as `GET /stores` and returns the answer. It must have this status, or else one of success."""
        if role and role not in self.tokens:
            self.tokens[role] = self.call(None, "POST /auth/login", {part: self.users[role][part] for part in ("email", "password")})["token"]
        method, path = route.split()
        headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {self.tokens[role]}"} if role else {})}
        request = urllib.request.Request(f"{self.url}/api/v1{path}", None if body is None else json.dumps(body).encode(), headers, method=method)
        try:
            answer = urllib.request.urlopen(request, timeout=DEADLINE_SECONDS)
        except urllib.error.HTTPError as refusal:
            answer = refusal
        with answer:
            text = answer.read().decode()
        if answer.status not in ([status] if status else range(200, 300)):
            raise AssertionError(f"{route}: {answer.status} {text}")
        return json.loads(text) if text else None

    def agent(self, name, **settings):
        """Starts an agent. Returns its process and a function that reads its health probes."""
        identity = f"{self.directory}/{name}.json"
        if not os.path.exists(identity):
            self.sbctl("admin", "agent", "mint", name, "--provider", self.provider, "--identity-file", identity)
        process = self.start(name, ["sb-agent"], {
            "SB_CP_ENDPOINT": self.url, "SB_INSECURE_TRANSPORT": "true", "SB_IDENTITY_FILE": identity, "SB_LOCAL_ADDR": "127.0.0.1:0",
            "SB_CLUSTER_NAME": "day", **settings})
        out = f"{self.directory}/{name}.out"

        def address():
            with open(out, encoding="utf-8") as said:
                return said.read().strip().rpartition(" ")[2]

        probes = until(address, f"{name} has started")

        def probe(path):
            try:
                with urllib.request.urlopen(probes + path, timeout=DEADLINE_SECONDS) as answer:
                    return answer.status, answer.read().decode()
            except urllib.error.HTTPError as refusal:
                return refusal.code, refusal.read().decode()

        return process, probe

    def approved(self, *request, given=None):
        """Submits and approves a request and returns its id."""
        made = self.sbctl("developer", "request", *request, "--justification", "a test", given=given)
        number = json.loads(made)["id"]
        self.sbctl("approver", "request", "approve", number)
        return number

    def patch(self, secret, key, value):
        return self.approved("patch", self.provider, secret, "--value-stdin", key, given=value)

    def status(self, number):
        return json.loads(self.sbctl("developer", "request", "show", number))

    def ended(self, number, seconds=DEADLINE_SECONDS):
        return until(lambda: self.status(number)["status"] not in ("pending", "approved") and self.status(number), "the request ends", seconds)
