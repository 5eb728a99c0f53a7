"""Secret Broker with real programs, for tests with real secret stores."""

import base64
import contextlib
import json
import os
from pathlib import Path

from harness import BIN, DEADLINE_SECONDS, PATIENT_SERVER, Server, call, home, sbctl, start, stop, wait_for
from harness.dev_instance import copy_instance


@contextlib.contextmanager
def stopped_on_error(server):
    """Stops a server whose start fails. A test can register `stop` only after the constructor has returned."""
    try:
        yield
    except BaseException:
        server.stop()
        raise


class Broker:
    """`sb-server dev` with its users and agents. `ca_file` is for a server with TLS."""

    def __init__(self, directory, provider, port=0, ca_file=None, **settings):
        self.directory, self.provider, self.agents = directory, provider, []
        self.client_settings = {"SB_CA_FILE": ca_file} if ca_file else {}
        self.server = Server(directory, port=port)
        self.start_server(PATIENT_SERVER | settings)
        with stopped_on_error(self):
            self.log_everybody_in()

    def start_server(self, settings):
        if "SB_KMS_BACKEND" not in settings:
            copy_instance(self.directory)
        self.users = self.server.dev(settings).users

    @property
    def url(self):
        return self.server.url

    def log_everybody_in(self):
        self.tokens = {}
        for role, user in self.users.items():
            self.sbctl(role, "login", user["email"], "--password-stdin", given=user["password"])

    def start_agent(self, name, arguments, settings):
        """Returns the agent's process and the URL of its health probes."""
        output = Path(self.directory, f"{name}.out")
        with output.open("wb") as file:
            process = start([f"{BIN}/sb-agent", *arguments], settings, f"{self.directory}/{name}.log", stdout=file)
        self.agents.append(process)
        return process, wait_for(lambda: output.read_text(encoding="utf-8").split(), f"{name} has started")[-1]

    def stop(self):
        for process in reversed(self.agents):
            stop(process)
        self.server.stop()

    def sbctl(self, role, *arguments, given=None, code=0):
        environment = home(f"{self.directory}/{role}", SB_SERVER=self.url, **self.client_settings)
        return sbctl("-o", "json", *arguments, env=environment, typed=given, code=code).stdout

    def reveal(self, request, key):
        return base64.b64decode(json.loads(self.sbctl("developer", "reveal", request, "--key", key))[key]).decode()

    def trust(self, issuer, *options):
        """Creates the service account of a pipeline, with a trust."""
        self.sbctl("admin", "user", "add", "ci@example.org", "--service")
        self.sbctl("admin", "grant", "add", "ci@example.org", "developer")
        self.sbctl("admin", "trust", "add", "ci@example.org", "deploy", "--issuer", issuer, *options)

    def pipeline(self, token, *arguments):
        """Runs `sbctl` as that account. Returns its output, or else the claim that the audit trail blames."""
        environment = home(f"{self.directory}/pipeline", SB_SERVER=self.url, SB_SERVICE_ACCOUNT="ci@example.org", SB_ID_TOKEN=token)
        done = sbctl("-o", "json", *arguments, env=environment, code=None)
        if done.returncode == 0:
            return json.loads(done.stdout)
        refusal = self.call("admin", "GET /audit-events?action=auth.trust_login")[0]["metadata"]
        return refusal.get("claim", refusal)

    def call(self, role, route, body=None, status=None):
        """Calls a route such as `GET /stores` and returns the response. It must have this status, or else one of success."""
        if role and role not in self.tokens:
            self.tokens[role] = self.call(None, "POST /auth/login", {part: self.users[role][part] for part in ("email", "password")})["token"]
        method, path = route.split()
        received, text = call(method, f"{self.url}/api/v1{path}", body, {"Authorization": f"Bearer {self.tokens[role]}"} if role else {})
        if received not in ([status] if status else range(200, 300)):
            raise AssertionError(f"{route}: {received} {text.decode()}")
        return json.loads(text) if text else None

    def agent(self, name, **settings):
        """Starts an agent. Returns its process and a function that reads its health probes."""
        identity = f"{self.directory}/{name}.json"
        if not os.path.exists(identity):
            self.sbctl("admin", "agent", "create", name, "--provider", self.provider, "--store", settings.get("SB_CLUSTER_NAME", "day") or "default",
                       "--identity-file", identity)
        process, probes = self.start_agent(name, [], {
            "SB_CP_ENDPOINT": self.url, "SB_INSECURE_TRANSPORT": "true", "SB_IDENTITY_FILE": identity, "SB_LOCAL_ADDR": "127.0.0.1:0",
            "SB_CLUSTER_NAME": "day", **settings})

        def probe(path):
            status, body = call("GET", probes + path)
            return status, body.decode()

        return process, probe

    def approved(self, *request, given=None):
        """Submits and approves a request and returns its id. Many tests send a store something that looks like a mistake."""
        made = self.sbctl("developer", "request", *request, "--justification", "a test", "--yes", given=given)
        number = json.loads(made)["id"]
        self.sbctl("approver", "request", "approve", number, "--yes")
        return number

    def patch(self, secret, key, value):
        return self.approved("patch", self.provider, secret, "--value-stdin", key, given=value)

    def status(self, number):
        return json.loads(self.sbctl("developer", "request", "show", number))

    def ended(self, number, seconds=DEADLINE_SECONDS):
        return wait_for(lambda: self.status(number)["status"] not in ("pending", "approved") and self.status(number), "the request ends", seconds)
