"""A server and two real agents for one store. Scenarios take turns using it, each with its own secrets."""

import contextlib
import itertools
import tempfile

from agents import SETUPS, Agent
from harness import Database, free_port
from model import Store
from newer.model import APPROVALS
from newer.standby import Standby
from server import CompanyServer
from stores import BACKENDS

STORE = "prod"
AGENTS = ("east", "west")


class Scene(contextlib.ExitStack):
    def __init__(self, foundation, store_type):
        super().__init__()
        self.foundation, self.type = foundation, store_type
        self.agents, self.standbys, self.scenario_numbers = {}, {}, itertools.count()

    def open(self):
        self.folder = self.enter_context(tempfile.TemporaryDirectory())
        database = Database(self.foundation.database)
        self.callback(database.drop)
        self.server = CompanyServer(database, self.folder, self.foundation.tokens, {"SB_WORKER_DISCOVER_INTERVAL": "1h"}, free_port())
        self.server.start()
        self.callback(self.server.kill)
        self.backend = BACKENDS[self.type](f"{self.folder}/store")
        self.callback(self.backend.close)
        ids = self.foundation.ids
        self.admin("POST /user-roles", {"user_id": ids["dana"], "role_id": ids["role developer"]})
        for name, approvals in APPROVALS.items():
            self.admin("POST /policies", {"name": name, "selector": {"secret_ref_prefix": f"shop/{name}-"}, "priority": 500,
                                          "workflow_id": ids[f"workflow {approvals}"]})
        for name in AGENTS:
            self.add_agent(name)
        self.admin(f"PUT /stores/{self.admin('GET /stores')[0]['id']}/discovery", {"auto_discover": False})
        # The server may have queued its first listing by now, which a claim discards.
        for agent in self.agents.values():
            if self.has_discoveries():
                agent.claim()

    def add_agent(self, name):
        if self.type == "vault":
            self.standbys[name] = Standby(self.backend)
            self.callback(self.standbys[name].close)
        store = Store(self.type, STORE, self.standbys.get(name, self.backend))
        agent = self.agents[name] = Agent(self.server, self.folder, name, store, SETUPS["named"])
        # With two candidates, the server would choose by their heartbeats.
        agent.inspects = name == AGENTS[0]
        self.callback(agent.kill)
        agent.start()

    def admin(self, route, body=None):
        return self.server.ask("admin", route, body)

    def has_discoveries(self):
        """A submission's key lookup is a discovery, too."""
        return bool(self.admin("GET /jobs?status=queued&job_type=discover"))

    def sql(self, statements):
        self.server.database.sql(statements)
