"""A running server with the data of a large company, and the calls of its people and agents. See benchmarks/README.md.

    with large_company(programs, size=1) as company:
        team = company.teams[7]
        request = send(company.port, team.change(team.developers[0], team.secrets["dev"][0]))
        send(company.port, approval(team.approvers[0], request["id"]))
        job = send(company.port, team.agent.claim())
        drive(company.port, [team.agent.work(job)])

A request in `dev` needs one of `approvers`. One in `prod` also needs the `lead`. In `uat`, too few people can approve.
"""

import argparse
import base64
import contextlib
import hmac
import json
import os
import subprocess
import sys
import tempfile
import time
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import cached_property
from typing import Any

import company_rows as rows
from company_rows import id_of
from harness import JWT_SECRET, psql
from harness.crypto import AESGCM, HKDF, Encoding, PublicFormat, X25519PrivateKey, X25519PublicKey, hashes
from load import Caller, Headers, encode, post, send_all
from mail_sink import MailSink
from processes import MeasuredServer

REQUESTS = "/api/v1/requests"
INBOX = REQUESTS + "?may_decide=true&with_reviews=true&with_summary=true"
INBOX_ROWS = 1000
ABILITIES = ["versions", "generate", "remove", "undo", "discover_unnamed", "any_names", "inspect"]
# All simulated agents open their data keys with this key pair.
PRIVATE_KEY = X25519PrivateKey.generate()
PUBLIC_KEY = PRIVATE_KEY.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw)


def base64url(raw: bytes) -> bytes:
    return base64.urlsafe_b64encode(raw).rstrip(b"=")


class Person:
    """A user with a session. The password is the same as the developer's in `sb-server dev`."""

    def __init__(self, kind: str, number: int):
        self.id = id_of(kind, number)
        self.email = f"{kind}{number}@example.org"
        self.session = id_of("session of " + kind, number)

    @cached_property
    def headers(self) -> Headers:
        """Signs a token with this server's key instead of logging in, because checking a password takes a tenth of a second."""
        now = int(time.time())
        claims = {"iss": "secrets-bridge", "sub": self.id, "iat": now, "exp": now + 8 * 3600, "email": self.email, "jti": self.session}
        text = b".".join(base64url(json.dumps(part, separators=(",", ":")).encode()) for part in ({"alg": "HS256", "typ": "JWT"}, claims))
        return {"Authorization": "Bearer " + (text + b"." + base64url(hmac.digest(JWT_SECRET.encode(), text, "sha256"))).decode()}


@dataclass
class Secret:
    id: str
    ref: str
    environment: str
    labels: dict[str, str]
    # The current version in the store.
    version: int = 1

    def state(self) -> dict[str, Any]:
        return {"exists": True, "version": str(self.version), "form": "keys", "keys": rows.KEYS}


class Agent:
    """Makes the calls of an sb-agent with one store."""

    def __init__(self, number: int):
        self.id = id_of("agent", number)
        self.path = "/api/v1/agents/" + self.id
        self.headers = {"X-Agent-Secret": rows.agent_secret(number)}
        self.store = f"store-{number}"
        self.store_id = id_of("store", number)
        # A person who may approve requests anywhere in this store.
        self.keeper = Person("keeper", number)
        self.secrets: dict[str, Secret] = {}
        self.about = {"stores": [{"provider_type": "vault", "cluster_name": self.store, "default_mount": rows.MOUNT}], "abilities": ABILITIES}

    def heartbeat(self) -> bytes:
        return encode("POST", self.path + "/heartbeat", self.headers, self.about)

    def claim(self, wait_seconds: int = 12, **room: Any) -> bytes:
        """Claims one job, or a list of jobs if `room` has max_jobs."""
        return encode("POST", self.path + "/jobs/claim", {**self.headers, "Prefer": f"wait={wait_seconds}"},
                      self.about | room | {"public_key": base64.b64encode(PUBLIC_KEY).decode()})

    def work(self, job: dict[str, Any]) -> Caller:
        """Makes all calls for a claimed job. The last one completes it."""
        payload = job["payload"]
        claim = {**self.headers, "X-Claim-Id": job["claim_id"]}
        result: dict[str, Any] = {"status": "succeeded"}
        secret = self.secrets.get(payload.get("target_secret_ref") or payload.get("secret_ref"))
        if not secret:
            items = [{"secret_ref": each.ref, "labels": each.labels, "version": str(each.version)} for each in self.secrets.values()]
            yield encode("POST", self.path + "/secrets/bulk", claim,
                         {"cluster_name": self.store, "provider_type": "vault", "provider_config": {"kvMount": rows.MOUNT}, "items": items})
        elif job["job_type"] == "patch":
            yield encode("POST", f"{self.path}/jobs/{job['id']}/write", claim,
                         {"version": str(secret.version), "return_values": bool(payload.get("wraps"))})
            result |= {"secret_before": secret.state(), "version_before": str(secret.version), "version_after": str(secret.version + 1),
                       "unchanged_keys": []}
            secret.version += 1
        elif job["job_type"] == "read":
            result["values"] = random_values(job, payload.get("target_keys") or rows.KEYS)
        if secret:
            result["secret"] = secret.state()
        yield encode("POST", f"{self.path}/jobs/{job['id']}/complete", claim, result)


def random_values(job: dict[str, Any], keys: Iterable[str]) -> list[dict[str, str]]:
    """Returns a random value for each key, encrypted with the data key of a claimed read."""
    ephemeral, nonce, ciphertext = (base64.b64decode(job["data_key"][part]) for part in ("ephemeral_public_key", "nonce", "ciphertext"))
    shared = PRIVATE_KEY.exchange(X25519PublicKey.from_public_bytes(ephemeral))
    sealing_key = HKDF(hashes.SHA256(), 32, ephemeral + PUBLIC_KEY, b"secrets-bridge.wrap.v1").derive(shared)
    data_key = AESGCM(AESGCM(sealing_key).decrypt(nonce, ciphertext, None))

    def value_of(key: str) -> dict[str, str]:
        nonce = os.urandom(12)
        sealed = data_key.encrypt(nonce, os.urandom(16).hex().encode(), key.encode())
        return {"key_name": key, "nonce": base64.b64encode(nonce).decode(), "ciphertext": base64.b64encode(sealed).decode()}
    return [value_of(key) for key in keys]


class Team:
    """All teams are alike, except that the whole company uses the first secret of the first team."""

    def __init__(self, number: int, agent: Agent):
        self.number = number
        self.agent = agent
        self.project_id = id_of("project", number)
        self.folder = rows.folder_of(number)
        people = [Person("user", number * rows.PEOPLE_PER_TEAM + place) for place in range(rows.PEOPLE_PER_TEAM)]
        self.developers = [people[place] for place in rows.DEVELOPERS]
        self.approvers = [people[place] for place in rows.APPROVERS]
        self.lead = people[rows.LEAD]
        self.on_call = people[rows.ON_CALL]
        # The headers with the first developer's API token.
        self.pipeline = {"Authorization": f"Bearer sbt_{number:043}"}
        labels = {"team": f"t{number}", "tier": "gold"}
        self.secrets = {name: [Secret(id_of("secret", number * rows.SECRETS_PER_TEAM + each), f"{self.folder}{name}/secret-{each}", name, labels)
                               for each in numbers] for name, numbers in rows.ENVIRONMENTS.items()}
        agent.secrets |= {secret.ref: secret for secrets in self.secrets.values() for secret in secrets}

    def target(self, secret: Secret) -> dict[str, Any]:
        """Returns the members of a submission that name the secret."""
        return {"target_provider_type": "vault", "target_secret_ref": secret.ref, "cluster_name": self.agent.store,
                "project_id": self.project_id, "environment": secret.environment}

    def change(self, person: Person, secret: Secret) -> bytes:
        values = {key: os.urandom(16).hex() for key in rows.KEYS[:3]}
        return post(REQUESTS, person.headers, {**self.target(secret), "justification": "benchmark", "key_values": values})

    def read(self, person: Person, secret: Secret) -> bytes:
        return post(REQUESTS + "/read", person.headers, {**self.target(secret), "justification": "benchmark", "target_keys": rows.KEYS[:1]})


def approval(person: Person, request_id: str, earlier_approvals: int = 0) -> bytes:
    return post(f"{REQUESTS}/{request_id}/approve", person.headers, {"approve_count": earlier_approvals})


class LargeCompany:
    def __init__(self, server: MeasuredServer, mail: MailSink, size: float, requests_per_team: int):
        self.server = server
        self.port = server.port
        self.mail = mail
        self.requests_per_team = requests_per_team
        self.agents = [Agent(number) for number in range(rows.stores_at(size))]
        self.teams = [Team(number, self.agents[number // rows.TEAMS_PER_STORE]) for number in range(len(self.agents) * rows.TEAMS_PER_STORE)]
        # The staff, keyed by their company-wide role: admin, approver, auditor and security.
        self.staff = {role: Person("staff", number) for number, role in enumerate(rows.STAFF)}
        # Mark every store as just discovered, however old the kept data is. That way no watch has a gap, and the next discovery is due in
        # an hour.
        psql(server.owner, """
            UPDATE discoveries SET started_at = now(), finished_at = now();
            INSERT INTO sync_jobs (job_type, status, correlation_id, discover_target, is_automatic, finished_at)
            SELECT 'discover', 'succeeded', gen_random_uuid(), 'store:' || id, true, now() FROM stores""")
        self.send_heartbeats()
        # Otherwise autovacuum would do this at some point during the run.
        psql(server.owner, "ANALYZE agents, stores, store_agents")

    def send_heartbeats(self) -> None:
        """Keeps all agents online for five minutes."""
        send_all(self.port, [agent.heartbeat() for agent in self.agents])

    def folder_grants(self) -> Iterator[dict[str, Any]]:
        """Returns the bodies of new grants. Each gives a developer a role for the folder of one team."""
        return ({"user_id": person.id, "role_id": id_of("security", 0), "scope": {"secret_ref_prefix": team.folder}}
                for home in self.teams for person in home.developers for team in self.teams)

    def describe(self) -> str:
        teams = len(self.teams)
        return (f"{teams:,} teams, {teams * rows.PEOPLE_PER_TEAM:,} users, {teams * rows.SECRETS_PER_TEAM:,} secrets, "
                f"{teams * self.requests_per_team:,} requests")


def add_options(parser: argparse.ArgumentParser) -> None:
    """Adds the command-line options that provide the arguments of `large_company`."""
    parser.add_argument("--programs", required=True)
    parser.add_argument("--size", type=float, default=1, help="1 is a million requests, and 0.01 is the smallest company")
    parser.add_argument("--keep", metavar="DIR", help="keeps the seeded data in this folder, and starts from a copy of it")


def make_data(programs: str, size: float, requests_per_team: int, directory: str) -> None:
    began = time.monotonic()
    server = MeasuredServer(programs, directory)
    try:
        rows.seed(server.owner, size, requests_per_team)
    finally:
        server.stop()
    print(f"seeded size {size:g} in {time.monotonic() - began:.0f} s", file=sys.stderr)


def copy(source: str, target: str) -> None:
    # Unlike shutil, cp preserves the owner, which PostgreSQL requires.
    subprocess.run(["cp", "--archive", "--reflink=auto", "--no-target-directory", source, target], check=True)
    # Otherwise the run's first commits might have to wait for these gigabytes to reach the disk.
    subprocess.run(["sync", "--file-system", target], check=True)


@contextlib.contextmanager
def large_company(programs: str, size: float, keep: str | None = None, *, requests_per_team: int = rows.REQUESTS_PER_TEAM,
                  **settings: str) -> Iterator[LargeCompany]:
    """Starts a server with these settings, plus a mail server. `keep` has one company per size, and a run never changes that data."""
    with contextlib.ExitStack() as stack:
        directory = stack.enter_context(tempfile.TemporaryDirectory(prefix="sb-company-"))
        data = os.path.join(directory, "data")
        kept = os.path.join(keep, f"{rows.stores_at(size)}-stores") if keep else None
        if kept and os.path.exists(kept):
            copy(kept, data)
        else:
            make_data(programs, size, requests_per_team, directory)
            if kept:
                os.makedirs(os.path.dirname(kept), exist_ok=True)
                copy(data, kept + ".part")
                os.rename(kept + ".part", kept)
        mail = MailSink()
        stack.callback(mail.stop)
        server = MeasuredServer(programs, directory, **mail.settings, **settings)
        stack.callback(server.stop)
        yield LargeCompany(server, mail, size, requests_per_team)
