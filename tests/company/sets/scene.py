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

PEOPLE = {"admin": "admin", "paul": "developer", "ann": "approver", "ben": "approver", "cleo": "approver", "olga": "developer"}
# The number of approvals that the secrets in each folder need.
FOLDERS = {"free": 0, "one": 1, "two": 2}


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

    def start_agent(self, name):
        for folder in FOLDERS:
            os.makedirs(f"{self.folder}/store/{folder}", exist_ok=True)
        agent = self.ask("admin", "POST /agents", {"name": name, "scope": {"provider_type": "file"}})
        self.callback(kill, start([f"{BIN}/sb-agent"], {
            "SB_CP_ENDPOINT": self.servers[name].url, "SB_INSECURE_TRANSPORT": "true", "SB_LOCAL_ADDR": "127.0.0.1:0", "SB_AGENT_ID": agent["id"],
            "SB_AGENT_SECRET": agent["agent_secret"], "SB_CLUSTER_NAME": "prod", "SB_FILE_ROOT": f"{self.folder}/store",
            "SB_CLAIM_INTERVAL": "100ms", "SB_REPORT_KEY_NAMES": "false"}, f"{self.folder}/agent-{name}.log"))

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

    def grant(self, person, role):
        self.ask("admin", "POST /user-roles", {"user_id": self.ids[person], "role_id": self.ids[role]})

    def remove_grants(self, person):
        for grant in self.ask("admin", f"GET /users/{self.ids[person]}/roles"):
            self.ask("admin", f"DELETE /user-roles/{grant['id']}")

    def attempt(self, person, route, body=None, server="east"):
        """Returns the status and the JSON of the response. The status is 0 if the server didn't respond."""
        method, path = route.split(" ")
        status, text = call(method, f"{self.servers[server].url}/api/v1{path}", body,
                            {"Authorization": f"Bearer {self.tokens[person]}"} if person else {})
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
