"""A mock of an identity provider. It signs whatever the scene wants a login to say."""

import base64
import hashlib
import http.client
import json
import secrets
import threading
import time
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlencode, urlsplit

from harness import DEADLINE_SECONDS, ProgramError, wait_for
from harness.crypto import Ed25519PrivateKey, Encoding, PublicFormat

CLIENT = "secret-broker"
VERIFIER = "v" * 43


def encoded(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


class Handler(BaseHTTPRequestHandler):
    def do_GET(self):
        issuer = self.server.issuer
        self.respond(self.server.keys if self.path == "/keys" else
                     {"issuer": issuer, "authorization_endpoint": f"{issuer}/login", "token_endpoint": f"{issuer}/token",
                      "jwks_uri": f"{issuer}/keys"})

    def do_POST(self):
        form = dict(parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        self.respond({"token_type": "Bearer", "access_token": "unused", "id_token": self.server.tokens.pop(form["code"])})

    def respond(self, content):
        body = json.dumps(content).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    def log_message(self, *_):
        """Keeps the test's output free of calls."""


class Provider(ThreadingHTTPServer):
    def __init__(self):
        super().__init__(("127.0.0.1", 0), Handler)
        self.issuer, self.key, self.tokens = f"http://127.0.0.1:{self.server_port}", Ed25519PrivateKey.generate(), {}
        public = encoded(self.key.public_key().public_bytes(Encoding.Raw, PublicFormat.Raw))
        self.keys = {"keys": [{"kty": "OKP", "crv": "Ed25519", "kid": "only", "x": public}]}
        self.settings = {"SB_OIDC_ISSUER": self.issuer, "SB_OIDC_CLIENT_ID": CLIENT, "SB_OIDC_CLIENT_SECRET": "unused", "SB_OIDC_TIMEOUT": "30s"}
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def sign(self, claims):
        now = int(time.time())
        claims = {"iss": self.issuer, "aud": CLIENT, "iat": now, "exp": now + 600, "jti": secrets.token_hex()} | claims
        text = ".".join(encoded(json.dumps(part).encode()) for part in ({"alg": "EdDSA", "kid": "only"}, claims))
        return f"{text}.{encoded(self.key.sign(text.encode()))}"

    def browse(self, server, claims):
        """Returns what the browser brings back to the program, or None if the server was too busy."""
        asked, cookie = redirect_of(server, "start", {"challenge": encoded(hashlib.sha256(VERIFIER.encode()).digest()), "port": self.server_port,
                                                      "state": "s" * 43})
        if not asked:
            return None
        code = secrets.token_hex()
        self.tokens[code] = self.sign(claims | {"nonce": asked["nonce"]})
        return redirect_of(server, "callback", {"state": asked["state"], "code": code}, cookie)[0]

    def log_in(self, server, claims, password):
        """Returns the token and the reason for a refusal, one of which is None."""
        outcome = wait_for(lambda: self.browse(server, claims), "the server has time for a login", pause=0.5)
        if "error" in outcome:
            return None, outcome["error_description"]
        status, response = server.call({}, "POST /auth/oidc/token",
                                       {"code": outcome["code"], "verifier": VERIFIER} | ({"password": password} if password else {}))
        return (response["token"], None) if status == 200 else (None, str(response))


def redirect_of(server, page, query, cookie=""):
    """Returns the query of the address to which the page leads, and the cookie that it sets. Both are None if the server is too busy."""
    connection = http.client.HTTPConnection("127.0.0.1", server.port, timeout=DEADLINE_SECONDS)
    try:
        connection.request("GET", f"/api/v1/auth/oidc/{page}?{urlencode(query)}", headers={"Cookie": cookie})
        response = connection.getresponse()
        parameters = dict(parse_qsl(urlsplit(response.headers.get("Location", "")).query))
        if response.status == 503 or parameters.get("error") == "busy":
            return None, None
        if response.status != 303:
            raise ProgramError(f"The login's page “{page}” has answered {response.status}: {response.read().decode()}")
        return parameters, response.headers.get("Set-Cookie", "").split(";")[0]
    finally:
        connection.close()
