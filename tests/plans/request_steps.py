"""Requests, lists and reports."""

import base64
import hashlib
import os
import time

from company_rows import KEYS, MOUNT, id_of
from daily_calls import Scene, scenarios
from harness.crypto import Ed25519PrivateKey, Encoding, PublicFormat
from large_company import ABILITIES, approval, random_values
from stage import once, repeated


@repeated
def daily_calls(stage):
    for scenario in scenarios():
        scenario.play(stage)
    stage.finish_jobs(stage.company.agents[0])
    # As autovacuum would. The table was empty, and no mail is sent yet.
    stage.sql("ANALYZE notification_outbox")


@repeated
def rare_reads(stage):
    team = stage.team
    for path in ("/healthz", "/readyz", "/routez", "/security-key", "permissions", "policies/lint", "policies/lint?notes=true",
                 "coverage?csv=true", "stores?with_forgotten=true", f"jobs/{id_of('job', 0)}", f"jobs?agent_id={team.agent.id}&status=failed",
                 "jobs?job_type=read", "jobs?id_prefix=abcd", "requests?environment=uat", "requests?type=read&status=failed",
                 f"user-roles?role_id={stage.roles['approver']}", f"user-roles?role_id={stage.roles['developer']}",
                 f"audit-events?resource=request:{id_of('request', 0)}", f"reports/access?project_id={team.project_id}",
                 "reports/access?only_warnings=true", "reports/requests?environment_type=uat", "reports/requests"):
        stage.api("GET " + path)


@once
def exports(stage):
    since = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() - 30 * 86400))
    for path in ("audit-events?since=" + since, "audit-events?action=role.edit"):
        stage.api("GET " + path, Accept="application/x-ndjson")


@repeated
def texts_and_corrections(stage):
    scene = Scene(stage)
    change = scene.body(key_values={KEYS[0]: "value"})
    stage.api("POST requests/check", change, scene.developer.headers)
    scene.submit(None)
    comment = scene.act(None, scene.developer, "comments", text="A password.")
    scene.get(None, scene.approver, "/comments")
    stage.api("GET requests?awaits_me=true", who=scene.developer.headers)
    for text in ({"comment_id": comment["id"]}, {"part": "justification"}):
        stage.api(f"POST requests/{scene.request}/redact", text)
    scene.request = stage.api("POST requests", change | {"corrects_id": scene.request}, scene.developer.headers)["id"]
    scene.withdraw()


@repeated
def sets(stage):
    scene = Scene(stage)
    team, developer = scene.team, scene.developer.headers
    changes = [{**team.target(secret), "justification": "Release.", "key_values": {KEYS[0]: "value"}} for secret in team.secrets["dev"][:3]]

    def submit_set():
        return [member["id"] for member in stage.api("POST request-sets", {"type": "patch", "requests": changes}, developer)]

    def approve(ids):
        for member in ids:
            stage.call(None, approval(scene.approver, member))

    def list_folded():
        # With a cursor, the server also checks which sets earlier pages have listed.
        cursor = base64.urlsafe_b64encode((time.time_ns() // 1000).to_bytes(8) + bytes(16)).decode()
        for query in ("may_decide=true", "decided_by_me=true", "limit=2", "search=release"):
            for page in ("", "&cursor=" + cursor):
                for who in (scene.approver.headers, stage.admin):
                    stage.api(f"GET requests?{query}&fold_sets=true&with_summary=true{page}", who=who)

    stage.api("POST secret-names", {"secret_names": [change["target_secret_ref"] for change in changes]}, developer)
    stage.api("POST request-sets/check", {"type": "patch", "requests": changes}, developer)
    ids = submit_set()
    stage.api(f"POST requests/{ids[0]}/redact", {"part": "justification"})
    ids[1] = stage.api("POST requests", changes[1] | {"corrects_id": ids[1]}, developer)["id"]
    approve(ids[:1])
    for query in ("may_decide=true", "set_id=" + ids[0], "search=" + ids[0][:8]):
        stage.api(f"GET requests?{query}&with_summary=true", who=scene.approver.headers)
    list_folded()
    stage.api(f"GET request-states?set_ids={ids[0]}&request_ids={','.join(ids[:3])}", who=scene.approver.headers)
    stage.api(f"POST requests/{ids[1]}/approve", {"seen_comments": []}, scene.approver.headers)
    approve(ids[2:])
    stage.api(f"POST requests/{ids[0]}/cancel", {}, developer)
    for action, text in (("reject", "Not today."), ("approve", "")):
        decision = {"action": action, "request_ids": submit_set()}
        token = stage.api("POST decisions/preview", decision, scene.approver.headers)["token"]
        stage.api("POST decisions", decision | {"text": text, "seen": token}, scene.approver.headers)
    similar = {"action": "approve", "request_ids": [stage.api("POST requests", change, developer)["id"] for change in changes]}
    stage.api("POST decisions/preview", similar | {"include": "similar"}, scene.approver.headers)
    stage.api("POST decisions/preview", similar | {"request_ids": similar["request_ids"][:1]}, scene.approver.headers)
    stage.api("POST decisions", similar, scene.approver.headers)
    stage.finish_jobs(team.agent)
    ids = submit_set()
    stage.api(f"POST requests/{ids[0]}/reject", {"reason": "Too early."}, scene.approver.headers)
    stage.api(f"POST requests/{ids[1]}/redact", {"part": "rejection"})
    list_folded()


@repeated
def links_and_declines(stage):
    scene = Scene(stage)
    colleague = scene.team.on_call
    values = {KEYS[0]: {"ask": {"link": True}}, KEYS[1]: {"ask": {"email": colleague.email}}}
    scene.request = stage.api("POST requests", scene.body(key_values=values), scene.developer.headers)["id"]
    token = scene.act(None, scene.developer, "links", key_name=KEYS[0])["url"].partition("#")[2]
    stage.api("POST links/open", {"token": token}, {})
    stage.api("POST links/enter", {"token": token, "value": "value"}, {})
    scene.act(None, colleague, "decline", reason="Not mine.")


@repeated
def released_job(stage):
    scene = Scene(stage)
    agent = scene.team.agent
    scene.submit(None, scene.team.read(scene.developer, scene.secret))
    stage.finish_jobs(agent)
    scene.approve(None)
    job = stage.claim(agent)
    for verb in ("renew", "release"):
        stage.api(f"POST {agent.path}/jobs/{job['id']}/{verb}", {}, agent.headers | {"X-Claim-Id": job["claim_id"]})
    stage.finish_jobs(agent)
    [wrap] = scene.get(None, scene.developer, "/wraps")
    scene.get(None, scene.developer, "/wraps/" + wrap["id"])


@repeated
def separate_value_calls(stage):
    """An agent fetches the values of a change, and sends those of a read, in calls of their own."""
    for is_read in (False, True):
        scene = Scene(stage)
        agent = scene.team.agent
        scene.submit(None, scene.team.read(scene.developer, scene.secret) if is_read else None)
        stage.finish_jobs(agent)
        scene.approve(None)
        job = stage.claim(agent)
        path, claim = f"{agent.path}/jobs/{job['id']}", agent.headers | {"X-Claim-Id": job["claim_id"]}
        if is_read:
            stage.api(f"POST {path}/values", {"values": random_values(job, job["payload"].get("target_keys") or KEYS)}, claim)
        else:
            stage.api(f"GET {agent.path}/wraps/{job['payload']['wraps'][0]['wrap_id']}", None, claim)
            stage.api(f"GET {path}/values", None, claim)
        stage.api(f"POST {path}/release", {}, claim)
        stage.finish_jobs(agent)


@repeated
def delete_and_restore(stage):
    team = stage.team
    agent, secret = team.agent, team.secrets["dev"][0]
    agent.about["abilities"] = [*ABILITIES, "delete"]
    stage.call(None, agent.heartbeat())
    version, gone = str(secret.version), {"exists": False}

    def execute(request, vote, write, **result):
        stage.finish_jobs(agent)
        stage.api(f"POST requests/{request['id']}/approve", vote, team.approvers[0].headers)
        job = stage.claim(agent)
        for verb, body in (("write", {"version": version, **write}), ("complete", {"status": "succeeded", **result})):
            stage.api(f"POST {agent.path}/jobs/{job['id']}/{verb}", body, agent.headers | {"X-Claim-Id": job["claim_id"]})

    deleter, restorer = (person.headers for person in team.developers[:2])
    delete = stage.api("POST requests", {**team.target(secret), "justification": "Unused.", "deletes_secret": True}, deleter)
    execute(delete, {"deletes_secret": True}, {}, version_before=version, secret_before=secret.state(), secret=gone)
    stage.api(f"GET secrets/{secret.id}/details", who=restorer)
    for path in (f"secrets/{secret.id}/history?key={KEYS[0]}", f"changes?id_prefix={delete['id'][:8]}", f"changes?set_id={delete['id']}"):
        stage.api("GET " + path, who=restorer)
    undo = stage.api(f"POST requests/{delete['id']}/undo", {"justification": "Still in use."}, restorer)
    execute(undo, {}, gone, version_after=version, secret_before=gone, secret=secret.state())


@repeated
def rollout(stage):
    team = stage.team
    # The mock speaks no TLS, so each check of the rollout fails.
    path, endpoint = stage.create("argocd-endpoints", name=stage.name(), base_url=stage.provider.issuer.replace("http", "https"), token_b64="dG9r")
    mapping, _ = stage.create("gitops-app-mappings", argocd_endpoint_id=endpoint["id"], application_name="shop", project_id=team.project_id)
    request = stage.call(None, team.change(team.developers[0], team.secrets["dev"][1]))
    stage.call(None, approval(team.approvers[0], request["id"]))
    stage.finish_jobs(team.agent)
    stage.api(f"GET requests/{request['id']}/gitops", who=team.developers[0].headers)
    stage.api(f"PUT {path}/enabled", {"enabled": False})
    for route in ("GET argocd-endpoints", "GET gitops-app-mappings", "GET " + path, "DELETE " + mapping, "DELETE " + path):
        stage.api(route)


def in_base64(data):
    return base64.b64encode(data).decode()


def ssh_strings(*parts):
    return b"".join(len(part).to_bytes(4, "big") + part for part in parts)


class Signer:
    """Signs like `ssh-keygen -Y sign`."""

    def __init__(self):
        self.key = Ed25519PrivateKey.generate()
        self.public = ssh_strings(b"ssh-ed25519", self.key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw))

    def sign(self, order, purpose):
        about = ssh_strings(f"{purpose}@secret-broker".encode(), b"", b"sha512")
        signature = self.key.sign(b"SSHSIG" + about + ssh_strings(hashlib.sha512(order.encode()).digest()))
        blob = b"SSHSIG\0\0\0\1" + ssh_strings(self.public) + about + ssh_strings(ssh_strings(b"ssh-ed25519", signature))
        return f"-----BEGIN SSH SIGNATURE-----\n{base64.encodebytes(blob).decode()}-----END SSH SIGNATURE-----\n"


@repeated
def locked_secret(stage):
    # The third store is locked from now on.
    team = stage.company.teams[20]
    agent, developer, approver = team.agent, team.developers[0], team.approvers[0]
    signers = {developer.email: Signer(), approver.email: Signer()}
    agent.about["abilities"] = [*ABILITIES, "orders"]
    stage.call(None, agent.heartbeat())
    key = in_base64(hashlib.sha256(b"2").digest())
    place = {"provider_type": "vault", "cluster_name": agent.store, "kv_mount": MOUNT, "secret_ref_prefix": team.folder,
             "request": [developer.email], "approve": [approver.email], "approvals": 1}
    people = {email: ["ssh-ed25519 " + in_base64(signer.public)] for email, signer in signers.items()}
    stage.api(f"PUT {agent.path}/lock", {"lock": {"agent": key, "people": people, "places": [place]}}, agent.headers)
    now, later = (time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(time.time() + seconds)) for seconds in (0, 3600))
    lines = {"agent": key, "once": in_base64(os.urandom(32)), "why": "A test.", "by": developer.email, "made": now, "from": now, "until": later,
             "provider": "vault", "store": agent.store, "mount": MOUNT, "secret": team.secrets["dev"][0].ref, "read": KEYS[0]}
    order = "secret-broker order 1\n" + "".join(f"{name}: {value}\n" for name, value in lines.items())
    request = stage.api("POST requests/signed", {"order": order, "signature": signers[developer.email].sign(order, "request")}, developer.headers)
    stage.api(f"POST requests/{request['id']}/approve", {"signature": signers[approver.email].sign(order, "approve")}, approver.headers)
    stage.api(f"POST requests/{request['id']}/cancel", {}, developer.headers)


@repeated
def rewrap(stage):
    stage.api("GET kms")
    stage.api("POST kms/rewrap", {"limit": 100})
