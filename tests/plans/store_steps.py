"""Agents, stores and discoveries."""

import base64
import hashlib
import os
import secrets
import urllib.parse

from company_rows import KEYS, MOUNT
from harness import ProgramError
from harness.crypto import AESGCM
from large_company import ABILITIES
from request_steps import in_base64, sets, texts_and_corrections
from stage import at_scale, once, repeated


def seal(data_key):
    nonce = os.urandom(12)
    sealed = AESGCM(base64.b64decode(data_key["plaintext"])).encrypt(nonce, os.urandom(16).hex().encode(), None)
    return {"algorithm": "aes-256-gcm", "nonce": in_base64(nonce), "ciphertext": in_base64(sealed),
            "dek_ciphertext": data_key["ciphertext"], "dek_kms_key_id": data_key["kms_key_id"]}


def discover(stage, new_names, **report):
    """The agent lists its known secrets, and these in a watched environment. Those of an earlier call vanish."""
    agent = stage.team.agent
    stage.finish_jobs(agent)
    stage.create("jobs", job_type="discover", agent_scope={"provider": "vault", "cluster_name": agent.store},
                 payload={"target_provider_type": "vault", "cluster_name": agent.store})
    job = stage.claim(agent)
    claim = agent.headers | {"X-Claim-Id": job["claim_id"]}
    items = [{"secret_ref": each.ref, "labels": each.labels, "version": str(each.version)} for each in agent.secrets.values()]
    items += [{"secret_ref": f"{stage.team.folder}prod/{name}", "version": "1"} for name in new_names]
    stage.api(f"POST {agent.path}/secrets/bulk",
              {"cluster_name": agent.store, "provider_type": "vault", "provider_config": {"kvMount": MOUNT}, "items": items, **report}, claim)
    stage.api(f"POST {agent.path}/jobs/{job['id']}/complete", {"status": "succeeded"}, claim)
    noticed = int(stage.sql(f"SELECT count(*) FROM outside_changes WHERE job_id = '{job['id']}' AND kind = 'appeared'"))
    if noticed != len(new_names):
        raise ProgramError(f"The discovery has noticed {noticed} of {len(new_names)} new secrets.")


@repeated
def changes_outside(stage):
    secret = stage.team.secrets["prod"][10]
    secret.version += 1
    discover(stage, [stage.name() for _ in range(20)])
    path = "secrets/" + secret.id
    stage.api(f"POST {path}/acknowledge", {"changed_outside_at": stage.api("GET " + path)["changed_outside_at"]})
    stage.api(f"PUT {path}/due", {"due_at": "2099-01-01T00:00:00Z"})
    for is_watched in (False, True):
        stage.api(f"PUT {path}/watch", {"outside_changes": is_watched})


@repeated
def comparisons(stage):
    team = stage.team
    for left, right in ((team.secrets["dev"][0].ref, team.secrets["prod"][0].ref), (f"{team.folder}dev/", f"{team.folder}prod/")):
        sides = {"left": f"{team.agent.store}:{left}", "right": f"{team.agent.store}:{right}"}
        started = stage.api("POST comparisons", sides)
        stage.api("GET comparisons?" + urllib.parse.urlencode(sides | started))
    stage.finish_jobs(team.agent)


@at_scale
def plain_settings(stage):
    """These steps run other statements while a key is listed."""
    stage.sql(f"UPDATE workflow_definitions SET plain_keys = jsonb_build_array('{KEYS[0]}')")
    for step in (texts_and_corrections, sets, comparisons):
        step(stage)
    stage.api(f"GET secrets/{stage.team.secrets['prod'][0].id}/details")
    stage.sql("UPDATE workflow_definitions SET plain_keys = '[]'")


@at_scale
def discovery_without_statistics(stage):
    """As after a dump that somebody has loaded by hand."""
    stage.sql("DELETE FROM pg_statistic WHERE starelid = 'access_requests'::regclass")
    stage.server.restart()
    try:
        discover(stage, [stage.name() for _ in range(20)])
    finally:
        stage.sql("ANALYZE access_requests")


@at_scale
def large_discovery(stage):
    discover(stage, [stage.name() for _ in range(1100)])
    discover(stage, [], not_listed=[f"closed-{number}/" for number in range(20)])


def report_store(stage, path, headers, name, mount=MOUNT):
    """Returns the path of the store."""
    stage.api(f"POST {path}/heartbeat", {"stores": [{"provider_type": "vault", "cluster_name": name, "default_mount": mount}],
                                         "abilities": ABILITIES}, headers)
    return "stores/" + next(store["id"] for store in stage.api("GET stores") if store["name"] == name)


@repeated
def life_of_an_agent(stage):
    name, first, second = stage.name(), secrets.token_urlsafe(), secrets.token_urlsafe()
    enrollment = stage.api("POST agents/enrollments", {"name": name, "scope": {"provider_type": "vault", "cluster_name": name}})
    path, headers = "agents/" + enrollment["id"], {"X-Agent-Secret": first}
    stage.api("POST agents/enroll", {"token": enrollment["token"], "secret_sha256": hashlib.sha256(first.encode()).hexdigest()}, {})
    stage.api(f"PUT {path}/public-key", {"public_key": in_base64(os.urandom(32)), "public_key_algorithm": "x25519"}, headers)
    store = report_store(stage, path, headers, name)
    stage.api(f"PUT {path}/secret", {"secret_sha256": hashlib.sha256(second.encode()).hexdigest()}, headers)
    stage.api(f"POST {path}/rotate", {})
    stage.api(f"POST {path}/revoke", {})
    stage.api("DELETE " + store)


@repeated
def database_user(stage):
    """A timed access creates a temporary database user, and ending the access removes it."""
    name = stage.name()
    path, agent = stage.create("agents", name=name, scope={"provider_type": "vault-db", "cluster_name": name})
    headers = {"X-Agent-Secret": agent["agent_secret"]}
    about = {"stores": [{"provider_type": "vault-db", "cluster_name": name}], "abilities": ["database_users"]}
    lease = {"lease_id": "database/creds/shop-read/" + name}

    def claim(job_type):
        """Returns the path and headers of the next job of this type. A new store also gets a discovery."""
        while job := stage.api(f"POST {path}/jobs/claim", about, headers, Prefer="wait=12"):
            if job["job_type"] == job_type:
                return f"{path}/jobs/{job['id']}", headers | {"X-Claim-Id": job["claim_id"]}
        raise ProgramError(f"The agent got no {job_type} job.")

    stage.api(f"POST {path}/heartbeat", about, headers)
    _, workflow = stage.create("workflows", name=name, min_approvers=1, allow_self_approval=True, max_access_seconds=3600)
    policy, _ = stage.create("policies", name=name, workflow_id=workflow["id"], priority=900, selector={"provider_type": "vault-db"})
    read = stage.api("POST requests/read", {"target_provider_type": "vault-db", "cluster_name": name, "target_secret_ref": "shop-read",
                                            "justification": "Investigate an outage.", "access_seconds": 3600})
    request = "requests/" + read["id"]
    stage.api(f"POST {request}/approve", {})

    job, claimed = claim("read")
    stage.api(f"POST {job}/database-user", lease | {"username": name, "seconds": 1800, "issuer": "database_1"}, claimed)
    for key in ("username", "password"):
        envelope = seal(stage.api(f"POST {path}/dek", {}, headers))
        stage.api(f"POST {path}/wraps", {"request_id": read["id"], "key_name": key, "envelope": envelope}, claimed)
    stage.api(f"POST {job}/complete", {"status": "succeeded"}, claimed)
    first, second = stage.api(f"GET {request}/wraps")
    stage.api(f"POST {request}/wraps/{first['id']}/consume", {})
    stage.api("POST reveals", {"requests": [{"id": read["id"], "keys": [second["key_name"]]}]})

    stage.api(f"POST {request}/end-access", {})
    job, claimed = claim("revoke")
    stage.api(f"POST {job}/complete", {"status": "failed", "error": "A table is locked."}, claimed)
    stage.api(f"POST {request}/confirm-removal", {"reason": "Dropped by hand."})
    job, claimed = claim("revoke")
    stage.api(f"POST {job}/database-user", lease, claimed)
    stage.api(f"POST {job}/complete", {"status": "succeeded"}, claimed)
    if not stage.api("GET " + request)["database_users"][0].get("removed_at"):
        raise ProgramError("The temporary database user was not removed.")
    stage.api(f"POST {path}/revoke", {})
    stage.api("DELETE " + policy)


@repeated
def store_settings(stage):
    agent, name = stage.company.agents[-2], stage.name()
    path = "stores/" + agent.store_id
    stage.api(f"PUT {path}/discovery", {"auto_discover": True, "discover_interval_seconds": 86400 - next(stage.turns)})
    for new_name in (name, agent.store):
        stage.api(f"PUT {path}/name", {"name": new_name})
    stage.api(f"POST {path}/drop-alias", {"alias": name})
    for mount in ("other", MOUNT):
        report_store(stage, agent.path, agent.headers, agent.store, mount)
        stage.api(f"PUT {path}/default-mount", {"default_mount": mount})


@once
def merge(stage):
    """A new agent reports a store with a history under a second name."""
    former, name = stage.company.agents.pop(), stage.name()
    path, agent = stage.create("agents", name=name, scope={"provider_type": "vault", "cluster_name": name})
    store = report_store(stage, path, {"X-Agent-Secret": agent["agent_secret"]}, name)
    stage.api(f"POST {former.path}/revoke", {})
    stage.api(f"PUT {store}/name", {"name": former.store, "merge": True})
