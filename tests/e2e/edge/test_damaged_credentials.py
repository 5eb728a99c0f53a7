"""The real sb-server refuses damaged tokens and security keys before a C library can abort or allocate for them."""

import base64
import hashlib
import http.server
import json
import re
import threading
import time
import unittest
import urllib.error
import urllib.parse
import urllib.request

from harness import PASSWORD
from harness.crypto import ec, hashes, padding, rsa
from keys.authenticator import code_of
from released_server import NEW
from watched_server import WatchedServerTest

HOST = "broker.example.org"
DAMAGED = "A=AB"
KEYS_PATH = "/auth/second-factor/security-keys"
# CBOR that announces 16 million items: a map, a list in a map, and a list behind a tag.
ANNOUNCEMENTS = [bytes.fromhex(text) for text in ("ba01000000", "a1019a01000000", "c19a01000000", "a101c19a01000000")]
# Flags of authenticator data.
TOUCHED, HAS_KEY, HAS_EXTENSIONS = 0x01, 0x40, 0x80


def base64url(data):
    return base64.urlsafe_b64encode(data).decode().rstrip("=")


class Issuer(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(self.server.document).encode())

    def log_message(self, *_):
        pass


class DamagedTokens(WatchedServerTest):
    def setUp(self):
        super().setUp()
        self.private_key = rsa.generate_private_key(65537, 2048)
        # With the padding that some providers add.
        self.key = {"kty": "RSA", "e": "AQAB", "n": base64url(self.private_key.public_key().public_numbers().n.to_bytes(256, "big")) + "=="}

    def token_parts(self, claims):
        parts = [base64url(json.dumps(part).encode()) for part in ({"alg": "RS256"}, claims)]
        return [*parts, base64url(self.private_key.sign(".".join(parts).encode(), padding.PKCS1v15(), hashes.SHA256()))]

    @staticmethod
    def damaged(parts):
        return [".".join([*parts[:at], DAMAGED, *parts[at + 1:]]) for at in range(3)]

    def test_damaged_oidc_logout_token_is_rejected(self):
        issuer = http.server.HTTPServer(("127.0.0.1", 0), Issuer)
        url = f"http://127.0.0.1:{issuer.server_port}"
        issuer.document = dict.fromkeys(("issuer", "jwks_uri", "authorization_endpoint", "token_endpoint"), url)
        issuer.document["keys"] = [self.key | {"d": DAMAGED}]
        threading.Thread(target=issuer.serve_forever).start()
        self.addCleanup(issuer.server_close)
        self.addCleanup(issuer.shutdown)
        self.migrate(NEW)
        self.serve(SB_OIDC_ISSUER=url, SB_OIDC_CLIENT_ID="broker", SB_OIDC_CLIENT_SECRET="secret", SB_OIDC_TIMEOUT="30s")

        def log_out(token):
            urllib.request.build_opener(urllib.request.ProxyHandler({})).open(
                f"http://127.0.0.1:{self.port}/api/v1/auth/oidc/logout", urllib.parse.urlencode({"logout_token": token}).encode()).close()

        now = int(time.time())
        parts = self.token_parts({"iss": url, "aud": "broker", "sub": "ada", "iat": now, "exp": now + 300, "jti": "1",
                                  "events": {"http://schemas.openid.net/event/backchannel-logout": {}}})
        for token in self.damaged(parts):
            with self.assertRaisesRegex(urllib.error.HTTPError, "400") as refusal:
                log_out(token)
            refusal.exception.close()
        log_out(".".join(parts))
        self.stop_server()

    def test_damaged_trust_keys_and_login_tokens_are_rejected(self):
        self.install(NEW, ["admin"])
        self.serve()
        self.log_in("admin")
        create = f"POST /users/{self.ask(201, 'admin', 'POST /users', {'email': 'ci@example.org', 'kind': 'service'})['id']}/trusts"
        trust = {"name": "deploy", "issuer": "https://ci.example.org", "claims": {"sub": ["deploy"]}}
        for key in (self.key | {"n": DAMAGED}, self.key | {"e": DAMAGED}, {"kty": "EC", "crv": "P-256", "x": DAMAGED.ljust(43, "A"), "y": 43 * "A"}):
            self.ask(422, "admin", create, trust | {"keys": {"keys": [key]}})
        self.ask(201, "admin", create, trust | {"keys": {"keys": [self.key]}})

        now = int(time.time())
        parts = self.token_parts({"iss": trust["issuer"], "aud": f"https://{HOST}", "sub": "deploy", "iat": now, "exp": now + 300})
        for token in self.damaged(parts):
            self.ask(401, None, "POST /auth/trust-login", {"email": "ci@example.org", "token": token})
        self.ask(200, None, "POST /auth/trust-login", {"email": "ci@example.org", "token": ".".join(parts)})
        self.stop_server()


class DamagedSecurityKeys(WatchedServerTest):
    def begin_adding(self):
        """Returns the challenge for a new key."""
        secret = self.ask(200, "developer", "POST /auth/second-factor", {"password": PASSWORD})["secret"]
        codes = self.ask(200, "developer", "POST /auth/second-factor/confirm", {"code": code_of(secret)})["recovery_codes"]
        return re.search("#([^/]+)", self.ask(200, "developer", f"POST {KEYS_PATH}", {"password": PASSWORD, "code": codes[0]})["url"]).group(1)

    def response(self, kind, challenge, flags, rest):
        """Returns what a page sends for the key."""
        client = json.dumps({"type": f"webauthn.{kind}", "challenge": challenge, "origin": f"https://{HOST}"}).encode()
        data = hashlib.sha256(HOST.encode()).digest() + bytes([TOUCHED | flags, 0, 0, 0, 0]) + rest
        members = {"client_data": client, "authenticator_data": data}
        if kind == "get":
            members |= {"key_id": 16 * b"i", "signature": self.key.sign(data + hashlib.sha256(client).digest(), ec.ECDSA(hashes.SHA256()))}
        return {name: base64.b64encode(value).decode() for name, value in members.items()}

    def test_huge_declared_cbor_lengths_are_not_allocated(self):
        self.install(NEW, ["developer"])
        self.serve()
        self.log_in("developer")
        ticket = self.begin_adding()
        # The hashes of passwords have raised the peak of this server.
        self.stop_server()
        self.serve()
        before = self.peak_mib()
        self.key = ec.generate_private_key(ec.SECP256R1())
        point = self.key.public_key().public_numbers()
        public_key = bytes.fromhex(f"a5010203262001215820{point.x:064x}225820{point.y:064x}")

        def add(status, flags, cbor):
            model_and_id = bytes(17) + b"\x10" + 16 * b"i"
            self.ask(status, None, f"POST {KEYS_PATH}/confirm", self.response("create", ticket, HAS_KEY | flags, model_and_id + cbor))

        def use(status, extensions):
            challenge = self.ask(200, None, f"GET {KEYS_PATH}/challenge")["challenge"]
            self.ask(status, None, f"POST {KEYS_PATH}/code", self.response("get", challenge, HAS_EXTENSIONS, extensions))

        for announcement in ANNOUNCEMENTS:
            add(422, 0, announcement)
            add(422, HAS_EXTENSIONS, public_key + announcement)
        add(204, HAS_EXTENSIONS, public_key + b"\xa1\x6bcredProtect\x02")
        use(200, b"\xa1\x65other\xf5")
        for announcement in ANNOUNCEMENTS:
            use(401, announcement)
        self.assertLess(self.peak_mib() - before, 64)
        self.stop_server()


if __name__ == "__main__":
    unittest.main(verbosity=2)
