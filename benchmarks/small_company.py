"""A small company that is created through the API, so it works with every schema version."""

import base64
import itertools
import os
from collections.abc import Iterable, Iterator
from typing import Any

from harness import psql
from large_company import REQUESTS
from load import Headers, encode, post, send, send_all
from processes import MeasuredServer

SECRETS = 1000
# What sb-agent reports about itself in each heartbeat and claim.
AGENT = {"stores": [{"provider_type": "vault", "cluster_name": "eu"}], "abilities": ["versions", "generate", "remove", "undo"]}


class Company:
    """A project whose environment covers a store's secrets, and an agent that has discovered them."""

    def __init__(self, server: MeasuredServer):
        self.server = server
        self.port = server.port
        self.database = server.owner
        self.admin, self.developer, self.approver = map(server.login, ("admin", "developer", "approver"))
        self.project = send(self.port, post("/api/v1/projects", self.admin, {"name": "shop"}))["id"]
        environment = send(self.port, post("/api/v1/environments", self.admin, {"project_id": self.project, "name": "prod", "type": "prod"}))
        targets = [{"provider_type": "vault", "secret_ref_prefix": "shop/"}]
        send(self.port, encode("PUT", f"/api/v1/environments/{environment['id']}/targets", self.admin, {"targets": targets}))

        self.agent_path, self.agent = self.add_agent("vault")
        send(self.port, encode("POST", self.agent_path + "/heartbeat", self.agent, AGENT))
        items = [{"secret_ref": f"shop/{number}", "version": "1"} for number in range(SECRETS)]
        report = {"cluster_name": "eu", "provider_type": "vault", "items": items}
        send(self.port, encode("POST", self.agent_path + "/secrets/bulk", self.agent, report))

        # Each pass over the secrets changes different keys, so that no request gets a warning about another one.
        self.patches = (self.patch(f"shop/{number}", str(turn)) for turn in itertools.count() for number in range(SECRETS))

    def analyze(self) -> None:
        """Vacuums, analyzes and checkpoints now, so that PostgreSQL doesn't do it at some point during the rounds."""
        psql(self.database, "VACUUM ANALYZE; CHECKPOINT")

    def add_agent(self, provider: str, **scope: str) -> tuple[str, Headers]:
        """Creates an agent. Returns its API path and the headers for its calls."""
        body = {"name": f"{provider} {os.urandom(8).hex()}", "scope": {"provider_type": provider} | scope,
                "public_key": base64.b64encode(os.urandom(32)).decode(), "public_key_algorithm": "x25519"}
        agent = send(self.port, post("/api/v1/agents", self.admin, body))
        return "/api/v1/agents/" + agent["id"], {"X-Agent-Secret": agent["agent_secret"]}

    def change(self, secret: str, suffix: str = "") -> dict[str, Any]:
        return {"target_provider_type": "vault", "target_secret_ref": secret, "project_id": self.project, "environment": "prod",
                "justification": "benchmark", "key_values": {key + suffix: os.urandom(16).hex() for key in ("USER", "PASSWORD", "TOKEN")}}

    def patch(self, secret: str, suffix: str = "", **more: Any) -> bytes:
        return post(REQUESTS, self.developer, more | self.change(secret, suffix))

    def submit(self, count: int) -> list[str]:
        """Submits `count` patches and returns their IDs."""
        return [request["id"] for request in send_all(self.port, itertools.islice(self.patches, count))]

    def approvals(self, ids: Iterable[str]) -> Iterator[bytes]:
        return (post(f"{REQUESTS}/{each}/approve", self.approver, {"approve_count": 0}) for each in ids)

    def reads(self, count: int) -> Iterator[bytes]:
        """Submits patches, and returns calls that read them in turn."""
        return itertools.cycle([encode("GET", f"{REQUESTS}/{each}", self.developer) for each in self.submit(count)])
