"""A server that sends a real sb-agent whatever a test wants, a Vault that counts, and people who sign.

Orders, signatures and seals are written from docs/agent-protocol.md, and share no code with the programs.
"""

import base64
import hashlib
import json
import os
import queue
import struct
import threading
import time
import urllib.parse
import uuid
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from harness.crypto import AESGCM, HKDF, Ed25519PrivateKey, X25519PrivateKey, X25519PublicKey, hashes, serialization

AGENT_SECRET_KEY = bytes(range(1, 33))


def b64(data):
    return base64.b64encode(data).decode()


def raw(private):
    return private.public_key().public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)


AGENT_KEY = raw(X25519PrivateKey.from_private_bytes(AGENT_SECRET_KEY))


def time_text(seconds):
    return time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime(seconds))


def strings(*parts):
    return b"".join(struct.pack(">I", len(part)) + part for part in parts)


def derive(private, salt, info, size):
    return HKDF(hashes.SHA256(), size, salt, info).derive(private.exchange(X25519PublicKey.from_public_bytes(AGENT_KEY)))


class Key:
    """An SSH key. With `flags`, it is a hardware key that reports them."""

    def __init__(self, flags=None):
        self.private, self.flags = Ed25519PrivateKey.generate(), flags
        self.type = b"ssh-ed25519" if flags is None else b"sk-ssh-ed25519@openssh.com"
        self.blob = strings(self.type, raw(self.private), *([] if flags is None else [b"ssh:"]))
        self.line = f"{self.type.decode()} {b64(self.blob)}"

    def sign(self, role, text):
        namespace = f"{role}@secret-broker".encode()
        data, tail = b"SSHSIG" + strings(namespace, b"", b"sha512", hashlib.sha512(text.encode()).digest()), b""
        if self.flags is not None:
            tail = struct.pack(">BI", self.flags, 7)
            data = hashlib.sha256(b"ssh:").digest() + tail + hashlib.sha256(data).digest()
        blob = b"SSHSIG\0\0\0\1" + strings(self.blob, namespace, b"", b"sha512", strings(self.type, self.private.sign(data)) + tail)
        return f"-----BEGIN SSH SIGNATURE-----\n{b64(blob)}\n-----END SSH SIGNATURE-----\n"


class Order:
    """`lines` are what the order does. `head` replaces the texts of the lines before them."""

    def __init__(self, *lines, age=0, once=None, **head):
        self.once = once or X25519PrivateKey.generate()
        made = int(time.time()) - age
        head = {"agent": b64(AGENT_KEY), "once": b64(raw(self.once)), "why": "rotation", "by": "carl@example.org", "made": time_text(made),
                "from": time_text(made), "until": time_text(made + 3600), "provider": "vault", "store": "eu", "mount": "kv",
                "secret": "prod/db", **head}
        self.text = "".join(f"{line}\n" for line in ["secret-broker order 1", *(f"{name}: {text}" for name, text in head.items() if text), *lines])
        self.id = hashlib.sha256(self.text.encode()).hexdigest()
        keys = derive(self.once, bytes.fromhex(self.id), b"secret-broker order 1", 64)
        self.up, self.down = AESGCM(keys[:32]), AESGCM(keys[32:])

    def seal(self, key, value, nonce=None):
        nonce = nonce or os.urandom(12)
        return nonce + self.up.encrypt(nonce, value.encode(), f"value {key}".encode())

    def open(self, purpose, sealed):
        return self.down.decrypt(sealed[:12], sealed[12:], purpose.encode()).decode()


class Service:
    """Serves JSON on loopback from `respond(method, path, body)`, and keeps every byte that it has received."""

    def __init__(self):
        service = self
        self.received = b""

        class Handler(BaseHTTPRequestHandler):
            def serve(self):
                body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
                service.received += body
                status, response = service.respond(self.command, self.path, json.loads(body or "{}"))
                text = json.dumps(response).encode() if response else b""
                self.send_response(status)
                self.send_header("Content-Type", "application/json" if status < 400 else "application/problem+json")
                self.send_header("Content-Length", str(len(text)))
                self.end_headers()
                self.wfile.write(text)

            do_GET = do_POST = do_PUT = serve

            def log_message(self, *_):
                pass

        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        # Tests kill the agent in the middle of its calls.
        self.server.handle_error = lambda *_: None
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()

    def respond(self, method, path, body):
        raise NotImplementedError

    def close(self):
        self.server.shutdown()
        self.server.server_close()


class Vault(Service):
    """KV version 2. `calls` has every read and write of a secret. `on` has functions for "read", "write" and "written"."""

    def __init__(self):
        self.versions, self.calls, self.on = {}, [], {}
        super().__init__()

    def put(self, name, values):
        self.versions.setdefault(name, []).append((values, time_text(time.time())))

    def respond(self, method, path, body):
        url = urllib.parse.urlsplit(path)
        if "/data/" not in url.path:
            return 200, {"data": {"type": "kv", "options": {"version": "2"}}}
        name = url.path[len("/v1/"):].replace("/data/", "/", 1)
        versions = self.versions.get(name, [])
        self.calls.append(("read" if method == "GET" else "write", name))
        if refusal := self.on.pop(self.calls[-1][0], lambda: None)():
            return refusal
        if method == "GET":
            number = int(urllib.parse.parse_qs(url.query).get("version", [len(versions)])[0])
            if not 0 < number <= len(versions):
                return 404, {"errors": []}
            return 200, {"data": {"data": versions[number - 1][0], "metadata": {"version": number, "created_time": versions[number - 1][1]}}}
        if body["options"]["cas"] != len(versions):
            return 400, {"errors": ["check-and-set parameter did not match the current version"]}
        self.put(name, body["data"])
        self.on.pop("written", lambda: None)()
        return 200, {"data": {"version": len(self.versions[name])}}


def sealed_for_agent(value):
    once, nonce = X25519PrivateKey.generate(), os.urandom(12)
    sealed = AESGCM(derive(once, raw(once) + AGENT_KEY, b"secrets-bridge.wrap.v1", 32)).encrypt(nonce, value, None)
    return {"algorithm": "x25519-hkdf-aes-gcm", "ciphertext": b64(sealed), "nonce": b64(nonce), "ephemeral_public_key": b64(raw(once))}


class Server(Service):
    """`ends` gets each completion and release. `on` has functions for the last word of a path, such as "write"."""

    def __init__(self):
        self.jobs, self.ends, self.wraps, self.posted, self.on, self.lock = queue.Queue(), queue.Queue(), {}, {}, {}, None
        self.data_key, self.claimer = os.urandom(32), None
        super().__init__()

    def offer(self, kind, payload, values=(), types=None, **more):
        """`values` are pairs of a key and the bytes that the agent gets for it. `types` maps keys to their types."""
        wraps = [{"wrap_id": str(uuid.uuid4()), "key_name": key, "type": (types or {}).get(key)} for key, _ in values]
        job_id = str(uuid.uuid4())
        self.wraps[job_id] = [(wrap["wrap_id"], *pair) for wrap, pair in zip(wraps, values)]
        self.jobs.put({"id": job_id, "claim_id": str(uuid.uuid4()), "job_type": kind, "claim_expires_at": time_text(time.time() + 600),
                       "payload": {"request_id": str(uuid.uuid4()), "wraps": wraps, **payload}, "data_key": sealed_for_agent(self.data_key), **more})

    def claim(self, claimer):
        """Only the agent with the ID in `self.claimer` gets jobs. The call of one that was killed may arrive late."""
        end = time.time() + 5
        while claimer == self.claimer and time.time() < end:
            try:
                return 200, {"jobs": [self.jobs.get_nowait()]}
            except queue.Empty:
                time.sleep(0.005)
        return 204, None

    def respond(self, method, path, body):
        *_, job_id, word = path.split("/")
        if refusal := self.on.pop(word, lambda: None)():
            return refusal
        if word == "claim":
            return self.claim(path.split("/")[-3])
        if method == "GET" or body.get("return_values"):
            return 200, {"values": [{"wrap_id": wrap_id, "key_name": key, "content_hash": hashlib.sha256(value).hexdigest(),
                                     "sealed": sealed_for_agent(value)} for wrap_id, key, value in self.wraps[job_id]]}
        for value in body.get("values", []):
            nonce, sealed = (base64.b64decode(value[part]) for part in ("nonce", "ciphertext"))
            self.posted[value["key_name"]] = AESGCM(self.data_key).decrypt(nonce, sealed, value["key_name"].encode())
        if word == "bulk":
            return 200, {"upserted_ids": [], "count": 0}
        if word in ("complete", "release"):
            self.ends.put({"status": "released", **body})
        if word == "lock":
            self.lock = body["lock"]
        return 204, None
