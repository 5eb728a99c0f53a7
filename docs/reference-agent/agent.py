#!/usr/bin/env python3
"""The smallest agent that follows docs/agent-protocol.md. Secrets are JSON files in SB_FILE_ROOT. An example, not for production."""
import base64, hashlib, json, os, secrets, signal, tempfile, time, urllib.request
from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import AESGCM
from cryptography.hazmat.primitives.kdf.hkdf import HKDF

ENV, ROOT, b64 = os.environ, os.environ["SB_FILE_ROOT"], lambda raw: base64.b64encode(raw).decode()
BASE = f"{ENV['SB_CP_ENDPOINT'].rstrip('/')}/api/v1/agents/{ENV['SB_AGENT_ID']}"
if not BASE.startswith("https://") and ENV.get("SB_INSECURE_TRANSPORT") != "true": raise SystemExit("SB_CP_ENDPOINT must be https")
TYPE = ENV.get("STORE_TYPE", "file")  # use "other" for a store that has no type of its own
KEY, STORES = X25519PrivateKey.generate(), [{"provider_type": TYPE}]  # without a name, this is the only store in the agent's scope, or else `default`
PUBLIC = KEY.public_key().public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
class Moved(ValueError): pass  # nobody can tell whether an earlier claim has written
class NoRedirect(urllib.request.HTTPRedirectHandler): redirect_request = lambda *_: None
HTTP, beat, lease_end = urllib.request.build_opener(NoRedirect), 0.0, time.monotonic() + 60
stop: list[bool] = []

def call(method, path, body=None, **headers):
    data = b"" if body is None else json.dumps(body).encode()
    headers = {"X-Agent-Secret": ENV["SB_AGENT_SECRET"], "Content-Type": "application/json"} | {k.replace("_", "-"): v for k, v in headers.items()}
    with HTTP.open(urllib.request.Request(BASE + path, None if method == "GET" else data, headers, method=method), timeout=30) as response:
        return json.loads(response.read() or b"null")
def insist(action, pause=0.5):  # retries until the lease ends; this agent does not renew leases
    try: return action()
    except OSError as trouble:  # includes HTTPError and lost connections; 4xx is final
        if (code := getattr(trouble, "code", 503)) < 500 and code != 429: raise
        if time.monotonic() + pause + 30 > lease_end: raise TimeoutError("the server does not respond")  # the next call may take 30 s
    time.sleep(pause); return insist(action, min(2 * pause, 15))
def bundle_path(job):
    parts = job["target_secret_ref"].split("/")
    if job["target_provider_type"] != TYPE: raise ValueError(f"this agent supports only the provider {TYPE}")
    if any(not p or p.startswith(".") or "\0" in p for p in parts): raise ValueError("the name of the secret is not valid")
    return os.path.join(ROOT, *parts) + ".json"
def store_trouble():  # problem of the whole store, not of one secret
    try:
        with tempfile.TemporaryFile(dir=ROOT) as trial: trial.write(b"0" * 4096)
    except OSError as fault: return f"SB_FILE_ROOT: {fault.strerror}"
def unseal(response):
    if "value" in response: raise ValueError("the value is not encrypted, although a key is registered")
    sealed = {k: v if k == "algorithm" else base64.b64decode(v, validate=True) for k, v in response["sealed"].items()}
    shared = KEY.exchange(X25519PublicKey.from_public_bytes(sealed["ephemeral_public_key"]))
    key = HKDF(hashes.SHA256(), 32, sealed["ephemeral_public_key"] + PUBLIC, b"secrets-bridge.wrap.v1").derive(shared)
    value = AESGCM(key).decrypt(sealed["nonce"], sealed["ciphertext"], None)
    if hashlib.sha256(value).hexdigest() != response["content_hash"]: raise ValueError("the value does not match its hash")
    return value.decode()
def version(path):  # differs after each change, and says nothing about the content
    return f"{os.stat(path).st_mtime_ns}-{os.stat(path).st_ino}" if os.path.exists(path) else ""
def patch(job, claim, claimed):
    path, new, earlier = bundle_path(job), {}, claimed.get("earlier_write")
    for wrap in job.get("wraps", []):  # fetch all values before writing any
        fetched = insist(lambda: call("GET", f"/wraps/{wrap['wrap_id']}", X_Claim_Id=claim))
        new[fetched["key_name"]] = unseal(fetched)
    for key, spec in job.get("generate", {}).items(): new[key] = "".join(secrets.choice(spec["alphabet"]) for _ in range(spec["length"]))
    before, old = version(path), json.load(open(path)) if os.path.exists(path) else {}
    if earlier and earlier["version"] != before:  # somebody has written since, perhaps an earlier claim of this job
        if "generate" in job or not new.items() <= old.items(): raise Moved("the secret has changed since an earlier attempt, which may have written it")
        return {"version_before": earlier["version"], "version_after": before}
    insist(lambda: call("POST", f"/jobs/{claimed['id']}/write", {"version": before}, X_Claim_Id=claim))  # no write without a 204
    bundle = old | new
    os.makedirs(os.path.dirname(path), exist_ok=True)
    with tempfile.NamedTemporaryFile("w", dir=os.path.dirname(path), prefix=".", delete=False) as out: json.dump(bundle, out)
    os.replace(out.name, path)
    return {"version_before": before, "version_after": version(path), "unchanged_keys": [key for key in new if old.get(key) == new[key]]}
def read(job, claim, _):
    bundle = json.load(open(bundle_path(job)))
    found = {k: v if isinstance(v, str) else json.dumps(v) for k, v in bundle.items() if k in (job.get("target_keys") or bundle)}
    if not found: raise ValueError("the secret has none of the requested keys")
    for key, text in found.items(): insist(lambda: post(job, claim, key, text.encode()))
def post(job, claim, key, text):  # each value needs its own data key
    dek, nonce = call("POST", "/dek"), os.urandom(12)
    call("POST", "/wraps", {"request_id": job["request_id"], "key_name": key, "envelope": {"algorithm": "aes-256-gcm", "nonce": b64(nonce),
         "ciphertext": b64(AESGCM(base64.b64decode(dek["plaintext"])).encrypt(nonce, text, None)),
         "dek_ciphertext": dek["ciphertext"], "dek_kms_key_id": dek.get("kms_key_id", "")}}, X_Claim_Id=claim)
def discover(job, *_):
    refs = [os.path.relpath(os.path.join(d, f), ROOT).removesuffix(".json") for d, _, files in os.walk(ROOT) for f in files if not f.startswith(".")]
    insist(lambda: call("POST", "/secrets/bulk", {"cluster_name": job.get("cluster_name") or ENV.get("SB_CLUSTER_NAME", ""), "provider_type": TYPE,
         "items": [{"secret_ref": r} for r in sorted(refs) if r.startswith(job.get("scope") or "")]}))
def run(claimed):
    global lease_end; lease_end = time.monotonic() + 110  # the lease is 120 s
    claim, path = claimed.get("claim_id", ""), f"/jobs/{claimed['id']}"
    outcome: dict = {"status": "succeeded"}
    work: dict = {"patch": patch, "read": read, "discover": discover}
    try: outcome |= work[claimed["job_type"]](claimed["payload"], claim, claimed) or {}
    except TimeoutError: return call("POST", path + "/release", {"wrote_nothing": "earlier_write" not in claimed}, X_Claim_Id=claim)  # `failed` is final
    except Exception as fault:  # report only the type, because the text may contain a value
        if getattr(fault, "code", 0) == 409: return  # the claim is lost, so another agent reports the result
        if trouble := store_trouble(): return insist(lambda: call("POST", path + "/release", {"store_trouble": trouble}, X_Claim_Id=claim))
        outcome = {"status": "failed", "wrote_nothing": type(fault) is not Moved,
                   "error": f"{type(fault).__name__}" + (f": {fault}" if type(fault) in (ValueError, Moved) else "")}
    insist(lambda: call("POST", path + "/complete", outcome, X_Claim_Id=claim))
signal.signal(signal.SIGTERM, lambda *_: stop.append(True))
insist(lambda: call("PUT", "/public-key", {"public_key": b64(PUBLIC), "public_key_algorithm": "x25519"}))
while not stop:
    try:
        if time.monotonic() - beat >= 30 or not beat: beat = time.monotonic(); call("POST", "/heartbeat", {"agent_version": "reference", "stores": STORES, "abilities": ["versions", "generate"]})
        if store_trouble(): time.sleep(1); continue  # an agent with more stores claims with this one paused
        claimed = call("POST", "/jobs/claim", {"stores": STORES, "abilities": ["versions", "generate"]}, Prefer="wait=5")
        run(claimed) if claimed else time.sleep(0.5)
    except Exception as fault: print(f"{type(fault).__name__}: {fault}", flush=True); time.sleep(1)
