"""Real agents, each behind a line that decides when the agent gets a job.

The line passes all calls on to the server, except claims. It makes those itself, with the agent's last claim, when a step asks for it. So the
steps alone decide the order of events, and a seed gives the same run on a fast and on a slow machine.
"""

import contextlib
import copy
import json
import queue
import threading
from dataclasses import dataclass, replace
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness import BIN, ProgramError, kill, start, wait_for

# Far below the time for which an agent waits for the response to a claim.
CLAIM_SECONDS = 3


@dataclass(frozen=True)
class Setup:
    """How an agent learns and tells the name of its store."""
    has_name: bool
    has_scope: bool
    sends_stores: bool = True

    def store_in_scope(self, name, has_siblings):
        """Returns the store for which the agent is created. Only the agent of a type's only store can do without one."""
        if self.has_scope or has_siblings:
            return name if self.has_scope or self.has_name else "default"
        return None


SETUPS = {
    "named": Setup(has_name=True, has_scope=True),
    "unlimited": Setup(has_name=True, has_scope=False),
    "named by scope": Setup(has_name=False, has_scope=True),
    "unnamed": Setup(has_name=False, has_scope=False),
    "without stores": Setup(has_name=True, has_scope=True, sends_stores=False),
}


class Call(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True

    def relay(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        headers = {name.lower(): value for name, value in self.headers.items() if name.lower().startswith("x-")}
        status, text = self.server.take(self.command, self.path, body, headers)
        self.send_response(status)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(text)))
        self.end_headers()
        self.wfile.write(text)

    do_GET = do_POST = do_PUT = relay

    def handle(self):
        try:
            super().handle()
        except ConnectionError:
            # Steps kill agents in the middle of a call.
            self.close_connection = True

    def log_message(self, *_):
        """The server logs each call."""


class Line(ThreadingHTTPServer):
    """Serves one process of an agent."""

    def __init__(self, broker, sends_stores, hidden_abilities):
        super().__init__(("127.0.0.1", 0), Call)
        self.broker, self.sends_stores, self.hidden_abilities = broker, sends_stores, hidden_abilities
        self.jobs = queue.Queue()
        # How the agent has ended each claim, by its ID.
        self.endings = {}
        self.claim = None
        self.has_reported = self.loses_ending = self.is_cut = False
        self.passing = threading.Lock()
        threading.Thread(target=self.serve_forever, args=(0.2,), daemon=True).start()

    def take(self, method, path, body, headers):
        action = path.rsplit("/", 1)[1]
        fields = json.loads(body or "{}")
        is_well = not any("trouble" in store for store in fields.get("stores", []))
        if not self.sends_stores and fields.pop("stores", None):
            body = json.dumps(fields).encode()
        if "abilities" in fields:
            fields["abilities"] = [word for word in fields["abilities"] if word not in self.hidden_abilities]
            body = json.dumps(fields).encode()
        if action == "claim":
            # Steps claim one job at a time, to control the order.
            self.claim = {name: value for name, value in fields.items() if name not in ("max_jobs", "max_patches", "running_patches")}
            try:
                return 200, json.dumps({"jobs": [self.jobs.get(timeout=CLAIM_SECONDS)]}).encode()
            except queue.Empty:
                return 204, b""
        with self.passing:
            if action == "complete" and self.loses_ending:
                self.is_cut = True
                self.endings[headers["x-claim-id"]] = {"status": "lost"}
            if self.is_cut:
                return 503, b""
            status, text = self.broker.send(method, path, body or None, headers)
            if action == "heartbeat" and status < 300:
                self.has_reported = is_well
            if action in ("complete", "release") and status < 500:
                self.endings.setdefault(headers["x-claim-id"], {"status": "released"} | fields)
            return status, text

    def cut(self):
        """After this, no call of the process reaches the server."""
        with self.passing:
            self.is_cut = True
        self.shutdown()
        self.server_close()


class Agent:
    def __init__(self, server, folder, name, store, setup, has_siblings=False):
        self.server, self.name, self.store, self.setup = server, name, store, setup
        self.files = f"{folder}/{name}"
        # It keeps this name when the store is renamed.
        self.store_name = store.name or store.label
        self.create(name, has_siblings)
        self.process = self.line = None
        self.is_revoked = False
        # It does not announce that it can delete.
        self.is_old = False
        # Off by default, because the server asks for the keys of a secret by its clock, and so learns of changes at times that no step has chosen.
        self.inspects = False
        # A process with this agent's identity and wrong settings. Its `store` is the one that it really reaches.
        self.stray = None

    def create(self, name, has_siblings):
        store = self.setup.store_in_scope(self.store_name, has_siblings)
        scope = {"provider_type": self.store.type} | ({"cluster_name": store} if store else {})
        created = self.server.ask("admin", "POST /agents", {"name": name, "scope": scope})
        self.id, self.secret = created["id"], created["agent_secret"]

    @property
    def is_running(self):
        return self.process is not None

    def start_astray(self, store, name):
        """Runs on the machine of `store` instead, with `name` as SB_CLUSTER_NAME."""
        self.kill()
        stray = copy.copy(self)
        stray.store, stray.store_name, stray.setup = store, name, replace(self.setup, has_name=bool(name))
        self.stray = stray
        stray.start()
        # Once an agent has reported a name, its scope no longer stands in for one.
        if self.setup.has_scope:
            self.setup = SETUPS["named"]

    def start(self):
        self.kill()
        hidden_abilities = (set() if self.inspects else {"inspect"}) | ({"delete"} if self.is_old else set())
        self.line = Line(self.server, self.setup.sends_stores, hidden_abilities)
        settings = self.store.backend.agent_settings() | {
            "SB_CP_ENDPOINT": f"http://127.0.0.1:{self.line.server_port}", "SB_INSECURE_TRANSPORT": "true", "SB_LOCAL_ADDR": "127.0.0.1:0",
            "SB_AGENT_ID": self.id, "SB_AGENT_SECRET": self.secret, "SB_AGENT_PRIVATE_KEY_FILE": f"{self.files}.key", "SB_CLAIM_INTERVAL": "100ms"}
        if self.setup.has_name:
            settings["SB_CLUSTER_NAME"] = self.store_name
        self.process = start([f"{BIN}/sb-agent"], settings, f"{self.files}.log")
        self.await_readiness()

    def await_readiness(self):
        def is_ready():
            if self.process.poll() is not None:
                raise ProgramError(f"The agent {self.name} has ended.")
            return self.line.has_reported and self.line.claim is not None
        wait_for(is_ready, f"the agent {self.name} has reported a store that works", pause=0.02)

    def kill(self):
        if self.stray:
            self.stray.kill()
            self.stray = None
        if self.is_running:
            kill(self.process)
            self.line.cut()
            self.process = None

    def call(self, route, body, job=None):
        headers = {"X-Agent-Secret": self.secret} | ({"X-Claim-Id": job["claim_id"]} if job else {})
        status, response = self.server.call(headers, f"POST /agents/{self.id}{route}", body)
        if status >= 300:
            raise ProgramError(f"{route} of the agent {self.name} was refused: {response}")
        return response

    def claim(self):
        """Returns the job that the server gives to this agent, if any. The agent does not know of it yet."""
        while job := self.call("/jobs/claim", self.line.claim):
            is_listing = job["job_type"] == "discover" and "secret_ref" not in job["payload"]
            if not is_listing or not self.server.ask("admin", f"GET /jobs/{job['id']}")["is_automatic"]:
                return job
            self.call(f"/jobs/{job['id']}/complete", {"status": "failed", "error": "Only steps start discoveries."}, job)
        return None

    def carry_out(self, job):
        """Returns the body with which the agent has ended the job. Its `status` is succeeded, failed or released."""
        self.line.jobs.put(job)

        def ending():
            # After some minutes, an agent notices by itself that its store is away, and claims no more. It would have returned the job.
            if self.store.is_away and not self.line.has_reported:
                with contextlib.suppress(queue.Empty):
                    self.call(f"/jobs/{job['id']}/release", {"store_trouble": "The store is away."}, self.line.jobs.get_nowait())
                    return {"status": "released"}
            return self.line.endings.get(job["claim_id"])
        return wait_for(ending, f"the agent {self.name} has ended its job", pause=0.02)

    def crash_in(self, job):
        """Kills the agent after its work, before the server learns the result. Then starts it again."""
        self.line.loses_ending = True
        self.carry_out(job)
        self.kill()
        # In place of waiting until the claim lapses.
        self.call(f"/jobs/{job['id']}/release", {}, job)
        self.start()
