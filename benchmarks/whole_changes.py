"""Drives changes of one value from submission to completion, including the job that looks up the secret's keys.

Each connection has its own store and agent. It submits a batch of changes, works off their lookups, approves them, and works off their
patches. So the agent always finds a queue. Every change is the first for its secret, which is the most expensive case.
"""

import itertools
import json
import math
import os
from collections.abc import Generator, Iterator
from typing import Any

from harness import psql
from large_company import ABILITIES, REQUESTS
from load import CONNECTIONS, Caller, Headers, Round, drive, encode, post, send
from small_company import Company

# The defaults of SB_CLAIM_CONCURRENCY and SB_WRITE_CONCURRENCY. The baseline ignores them, and hands out one job.
ROOM = {"max_jobs": 16, "max_patches": 4, "running_patches": []}
BATCH = 16
# The server limits each user's lookups (server/inventory/automatic_discovery.cpp).
LOOKUPS_PER_USER = 60
HISTORY = 60 * BATCH
KEYS = ["PASSWORD", "TOKEN", "USER"]


def state(version: str) -> dict[str, Any]:
    return {"exists": True, "version": version, "form": "keys", "keys": KEYS}


def add_developers(company: Company, count: int) -> list[Headers]:
    """Copies the developer with their password and roles, and logs the copies in."""
    original = company.server.users["developer"]
    psql(company.database, f"""
        WITH original AS (SELECT * FROM users WHERE email = '{original["email"]}'), copies AS (
            INSERT INTO users (email, password_hash)
            SELECT 'developer' || number || '@example.org', password_hash FROM original, generate_series(1, {count}) AS number RETURNING id)
        INSERT INTO user_roles (user_id, role_id, scope)
        SELECT copies.id, g.role_id, g.scope FROM copies, original JOIN user_roles g ON g.user_id = original.id""")
    logins = ({"email": f"developer{number + 1}@example.org", "password": original["password"]} for number in range(count))
    return [{"Authorization": "Bearer " + send(company.port, encode("POST", "/api/v1/auth/login", {}, login))["token"]} for login in logins]


class Store:
    """A store whose secrets are discovered, and its agent. Mirrors agent/app/agent.cpp and agent/jobs, with a store that responds instantly."""

    def __init__(self, company: Company, name: str, secrets: int, developers: Iterator[Headers]):
        self.company = company
        self.name = name
        self.developers = developers
        self.path, self.headers = company.add_agent("vault", cluster_name=name)
        self.about = {"stores": [{"provider_type": "vault", "cluster_name": name}], "abilities": ABILITIES}
        self.versions = {f"shop/{name}/{number}": "1" for number in range(secrets)}
        self.unchanged = iter(list(self.versions))
        send(company.port, encode("POST", self.path + "/heartbeat", self.headers, self.about))
        send(company.port, self.listing(self.headers))

    def listing(self, headers: Headers) -> bytes:
        items = [{"secret_ref": ref, "version": version} for ref, version in self.versions.items()]
        return encode("POST", self.path + "/secrets/bulk", headers, {"cluster_name": self.name, "provider_type": "vault", "items": items})

    def change(self, batches: int) -> Caller:
        yield encode("POST", self.path + "/heartbeat", self.headers, self.about)
        for _ in range(batches):
            ids = []
            for ref in itertools.islice(self.unchanged, BATCH):
                body = self.company.change(ref) | {"cluster_name": self.name, "key_values": {KEYS[0]: os.urandom(16).hex()}}
                ids.append(json.loads((yield post(REQUESTS, next(self.developers), body)))["id"])
            yield from self.work_off()
            yield from self.company.approvals(ids)
            yield from self.work_off()

    def work_off(self) -> Caller:
        """Runs one job for each change of a batch, and any automatic discovery in between."""
        done = 0
        while done < BATCH:
            body = yield encode("POST", self.path + "/jobs/claim", {**self.headers, "Prefer": "wait=25"}, self.about | ROOM)
            if not body:
                raise SystemExit(f"The agent got {done} jobs for {BATCH} changes.")
            claimed = json.loads(body)
            for job in claimed.get("jobs", [claimed]):
                claim = {**self.headers, "X-Claim-Id": job["claim_id"]}
                result: dict[str, Any] = {}
                if job["job_type"] == "patch":
                    result = yield from self.write(job, claim)
                elif "secret_ref" in job["payload"]:
                    result = {"secret": state("1")}
                else:
                    yield self.listing(claim)
                yield encode("POST", f"{self.path}/jobs/{job['id']}/complete", claim, {"status": "succeeded"} | result)
                done += bool(result)

    def write(self, job: dict[str, Any], claim: Headers) -> Generator[bytes, bytes, dict[str, Any]]:
        """Returns the job's result. The baseline doesn't return the values, so its agent fetches each one."""
        if not (yield encode("POST", f"{self.path}/jobs/{job['id']}/write", claim, {"version": "1", "exists": True, "return_values": True})):
            for wrap in job["payload"]["wraps"]:
                yield encode("GET", f"{self.path}/wraps/{wrap['wrap_id']}", claim)
        self.versions[job["payload"]["target_secret_ref"]] = "2"
        return {"secret_before": state("1"), "secret": state("2"), "version_before": "1", "version_after": "2", "unchanged_keys": []}


def whole_changes(company: Company, total: int) -> Round:
    """`total` and the number of changes in a round must be multiples of BATCH."""
    total += HISTORY
    developers = itertools.cycle(add_developers(company, math.ceil(total / LOOKUPS_PER_USER)))
    stores = [Store(company, f"store-{number}", total // CONNECTIONS + BATCH, developers) for number in range(CONNECTIONS)]
    turns = itertools.cycle(range(CONNECTIONS))

    def callers(count: int) -> list[Caller]:
        batches = list(itertools.islice(turns, count // BATCH))
        return [store.change(batches.count(number)) for number, store in enumerate(stores) if number in batches]

    # Statistics for empty tables would produce query plans that no real server has.
    drive(company.port, callers(HISTORY))
    if (executed := psql(company.database, "SELECT count(*) FROM access_requests WHERE status = 'executed'")) != str(HISTORY):
        raise SystemExit(f"{executed} changes were executed instead of {HISTORY}.")
    company.analyze()
    return callers
