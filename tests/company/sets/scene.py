"""Two servers on one database, each with a real agent for the same directory of secrets."""

import contextlib
import json
import os
import tempfile
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from harness import BIN, PASSWORD, Database, ProgramError, Server, call, free_port, kill, start, wait_for
from server import SETTINGS
from sets.gate import Gate

PEOPLE = {"admin": "admin", "paul": "developer", "ann": "approver", "ben": "approver", "cleo": "approver", "dave": "approver",
          "olga": "developer"}
# The number of approvals that the secrets in each folder need.
FOLDERS = {"free": 0, "one": 1, "two": 2}
# Requests are only similar within an environment. This subfolder of each folder belongs to one.
ENVIRONMENT = "dev"


class Scene(contextlib.ExitStack):
    def open(self):
        self.folder = self.enter_context(tempfile.TemporaryDirectory())
        self.database = Database()
        self.callback(self.database.drop)
        self.database.run_command("migrate")
        for person, role in PEOPLE.items():
            self.database.add_user(f"{person}@example.org", role)
        self.threads = self.enter_context(ThreadPoolExecutor())
        self.gate = Gate(self.database)
        self.callback(self.gate.stop)
        self.servers = {name: Server(self.folder, port=free_port(), name=name) for name in ("east", "west")}
        for name, server in self.servers.items():
            self.start_server(name)
            self.callback(server.kill)
        self.tokens, self.ids = {}, {}
        for person in PEOPLE:
            self.log_in(person)
        self.add_rules()
        for name in self.servers:
            self.start_agent(name)
        wait_for(lambda: self.ask("admin", "GET /stores"), "the agents have reported their store")

    def start_server(self, name):
        settings = SETTINGS | {"SB_WORKER_REQUESTS_EXPIRED_INTERVAL": "1s", "SB_WORKER_DISCOVER_INTERVAL": "1h"}
        self.servers[name].serve(self.database.url(), settings).wait_until_ready()

    def stop_servers(self):
        """Returns once their database sessions have ended, and so have reported all their deadlocks."""
        for server in self.servers.values():
            server.kill()
        wait_for(lambda: not self.gate.sessions("backend_type = 'client backend' AND application_name <> 'psql'"), "the servers' sessions have ended")

    def start_agent(self, name):
        for folder in FOLDERS:
            os.makedirs(f"{self.folder}/store/{folder}/{ENVIRONMENT}", exist_ok=True)
        agent = self.ask("admin", "POST /agents", {"name": name, "scope": {"provider_type": "file"}})
        self.callback(kill, start([f"{BIN}/sb-agent"], {
            "SB_CP_ENDPOINT": self.servers[name].url, "SB_INSECURE_TRANSPORT": "true", "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_AGENT_ID": agent["id"],
            "SB_AGENT_SECRET": agent["agent_secret"], "SB_CLUSTER_NAME": "prod", "SB_FILE_ROOT": f"{self.folder}/store",
            "SB_CLAIM_INTERVAL": "100ms", "SB_REPORT_KEY_NAMES": "false"}, f"{self.folder}/agent-{name}.log"))

    def discover(self):
        payload = {"target_provider_type": "file", "cluster_name": "prod"}
        job = self.ask("admin", "POST /jobs", {"job_type": "discover", "payload": payload})
        wait_for(lambda: self.ask("admin", f"GET /jobs/{job['id']}")["status"] == "succeeded", "an agent has listed the store")

    def log_in(self, person):
        login = self.ask(None, "POST /auth/login", {"email": f"{person}@example.org", "password": PASSWORD})
        self.tokens[person], self.ids[person] = login["token"], login["user"]["id"]

    def add_rules(self):
        self.ask("admin", "POST /roles", {"name": "on-call", "permissions": []})
        self.ids |= {role["name"]: role["id"] for role in self.ask("admin", "GET /roles") if role["name"] != "admin"}
        self.grant("olga", "on-call")
        for folder, approvals in FOLDERS.items():
            rule = {"name": folder, "min_approvers": approvals} | ({"emergency_role_id": self.ids["on-call"]} if approvals else {})
            workflow = self.ask("admin", "POST /workflows", rule)
            self.ask("admin", "POST /policies",
                     {"name": folder, "selector": {"secret_ref_prefix": f"{folder}/"}, "priority": 500, "workflow_id": workflow["id"]})
        project = self.ask("admin", "POST /projects", {"name": "shop"})
        environment = self.ask("admin", "POST /environments", {"project_id": project["id"], "name": ENVIRONMENT, "type": ENVIRONMENT})
        self.ask("admin", f"PUT /environments/{environment['id']}/targets",
                 {"targets": [{"provider_type": "file", "secret_ref_prefix": f"{folder}/{ENVIRONMENT}/"} for folder in FOLDERS]})

    def grant(self, person, role):
        self.ask("admin", "POST /user-roles", {"user_id": self.ids[person], "role_id": self.ids[role]})

    def remove_grants(self, person):
        for grant in self.ask("admin", f"GET /users/{self.ids[person]}/roles"):
            self.ask("admin", f"DELETE /user-roles/{grant['id']}")

    def attempt(self, person, route, body=None, server="east", key=None):
        """Returns the status and the JSON of the response. The status is 0 if the server didn't respond."""
        method, path = route.split(" ")
        headers = ({"Authorization": f"Bearer {self.tokens[person]}"} if person else {}) | ({"Idempotency-Key": key} if key else {})
        status, text = call(method, f"{self.servers[server].url}/api/v1{path}", body, headers)
        if status >= 500:
            raise ProgramError(f"{route} failed with {status}: {text.decode()}")
        return status, json.loads(text) if status and text else None

    def ask(self, person, route, body=None, server="east"):
        status, response = self.attempt(person, route, body, server)
        if not 200 <= status < 300:
            raise ProgramError(f"{route} was refused with {status}: {response}")
        return response

    def file_of(self, ref):
        return Path(self.folder, "store", f"{ref}.json")

    def put(self, ref, value):
        self.file_of(ref).write_text(json.dumps({"K": value}), encoding="utf-8")

    def value(self, ref):
        return json.loads(self.file_of(ref).read_text(encoding="utf-8"))["K"]
