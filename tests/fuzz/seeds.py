"""The first inputs of each target: well-formed examples, which libFuzzer then damages. The targets describe the formats."""

import base64
import datetime
import hashlib
import hmac
import json

from harness.crypto import AESGCM, ec, ed25519, hashes, padding, rsa, serialization, utils, x509

SECRET = 32 * b"k"
SHA256 = hashes.SHA256()
ED_KEY = ed25519.Ed25519PrivateKey.from_private_bytes(SECRET)
ED_POINT = ED_KEY.public_key().public_bytes(serialization.Encoding.Raw, serialization.PublicFormat.Raw)
EC_KEY = ec.derive_private_key(7, ec.SECP256R1())
EC_X, EC_Y = (getattr(EC_KEY.public_key().public_numbers(), name).to_bytes(32, "big") for name in "xy")
RSA_KEY = rsa.generate_private_key(65537, 2048)
RSA_MODULUS = RSA_KEY.public_key().public_numbers().n.to_bytes(256, "big")


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=")


def compact(value):
    return json.dumps(value, separators=(",", ":"), default=lambda data: base64url(data).decode()).encode()


def token(header, claims, sign):
    parts = [compact(header), compact(claims)]
    return b"|".join([*parts, base64url(sign(b".".join(map(base64url, parts))))])


def tokens():
    def of_issuer(algorithm, sign, **key):
        return b"j" + token({"alg": algorithm, "kid": "a"}, {"sub": "ci"}, sign) + b"|" + compact({"keys": [{"kid": "a", "use": "sig", **key}]})

    def sign_es256(text):
        return b"".join(half.to_bytes(32, "big") for half in utils.decode_dss_signature(EC_KEY.sign(text, ec.ECDSA(SHA256))))

    login = {"iss": "secrets-bridge", "sub": "11111111-1111-4111-8111-111111111111", "iat": 1000, "exp": 2000, "email": "ada@example.org"}
    return [b"t" + token({"alg": "HS256", "typ": "JWT"}, login, lambda text: hmac.digest(SECRET, text, "sha256")),
            of_issuer("EdDSA", ED_KEY.sign, kty="OKP", crv="Ed25519", x=ED_POINT),
            of_issuer("ES256", sign_es256, kty="EC", crv="P-256", x=EC_X, y=EC_Y),
            of_issuer("RS256", lambda text: RSA_KEY.sign(text, padding.PKCS1v15(), SHA256), kty="RSA", n=RSA_MODULUS, e="AQAB"),
            of_issuer("PS256", lambda text: RSA_KEY.sign(text, padding.PSS(padding.MGF1(SHA256), 32), SHA256), kty="RSA", n=RSA_MODULUS, e="AQAB")]


def security_keys():
    count_model_and_id = bytes(20) + b"\0\2id"
    ec_key = bytes.fromhex(f"a5010203262001215820{EC_X.hex()}225820{EC_Y.hex()}")
    rsa_key = bytes.fromhex(f"a401030339010020590100{RSA_MODULUS.hex()}2143010001")
    return [b"w\x41" + count_model_and_id + ec_key + b"||" + EC_KEY.sign(b"other", ec.ECDSA(SHA256)),
            b"w\x41" + count_model_and_id + rsa_key + b"||" + RSA_KEY.sign(b"other", padding.PKCS1v15(), SHA256),
            b"w\xc1" + count_model_and_id + ec_key + b"\xa1\x6bcredProtect\x02",
            b"w\x81" + bytes(4) + b"\xa1\x68credBlob\x42ab"]


def locks():
    def strings(*parts):
        return b"".join(len(part).to_bytes(4, "big") + part for part in parts)

    def signature(key, proof):
        return b"sSSHSIG\0\0\0\1" + strings(key, b"trial", b"", b"sha512", proof)

    plain, hardware, flags_and_count = b"ssh-ed25519", b"sk-ssh-ed25519@openssh.com", b"\1\0\0\0\1"
    text = b"SSHSIG" + strings(b"trial", b"", b"sha512", hashlib.sha512(b"order").digest())
    hardware_text = hashlib.sha256(b"ssh:").digest() + flags_and_count + hashlib.sha256(text).digest()
    order = (b"osecret-broker order 1\nagent: %s\nonce: %s\nwhy: rotation\nby: ada@example.org\nmade: 2027-01-02T07:00:00Z\n"
             b"from: 2027-01-02T07:00:00Z\nuntil: 2027-01-03T07:00:00Z\nprovider: vault\nstore: eu\nmount: kv\nsecret: prod/db\n"
             % (base64.b64encode(ED_POINT), base64.b64encode(EC_X)))
    return [signature(strings(plain, ED_POINT), strings(plain, ED_KEY.sign(text))),
            signature(strings(hardware, ED_POINT, b"ssh:"), strings(hardware, ED_KEY.sign(hardware_text)) + flags_and_count),
            b"k" + plain + b" " + strings(plain, ED_POINT),
            order + b"set: A\ngenerate: 16 abcdefghijklmnop B\nremove: C\n", order + b"read: A\n", order + b"undo: " + 64 * b"a" + b"\n"]


def certificate(*extensions):
    name, day = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "test")]), datetime.datetime(2027, 1, 2)
    builder = x509.CertificateBuilder(name, name, ED_KEY.public_key(), 1, day, day)
    for extension in extensions:
        builder = builder.add_extension(extension, critical=True)
    return builder.sign(ED_KEY, None).public_bytes(serialization.Encoding.DER)


def certificates():
    der = certificate()
    return [b"c|" + der, b"cProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC," + 32 * b"0" + b"\n\n|" + der]


def other_formats():
    nonce = 12 * b"n"
    return [*certificates(), b"bYWI=", b"qotpauth://totp/ada?secret=ABC234", "pé e\u0301 한 \ufb2c".encode(),
            b"d" + compact({"type": "webauthn.get", "challenge": b"abc", "origin": "https://host", "crossOrigin": False}),
            b"zEurope/Berlin", b"zUTC+05:30", b"zCET-1CEST,M3.5.0,M10.5.0/3", b"z<+01>-1<+02>,J60/2:30,300",
            b"|".join([b"e" + SECRET, nonce, AESGCM(SECRET).encrypt(nonce, b"value", None)])]


def http_seeds():
    def call(line, *headers, body=""):
        return "\r\n".join([f"{line} HTTP/1.1", "Host: localhost:1", *headers, "", body]).encode()

    return [b"GET /a HTTP/1.0\r\n\r\n", b"\r\n" + call("HEAD /a"), call("GET /a") + call("DELETE /a"),
            call("GET http://h//a/%C3%A4%E2%82%AC/?x=1+2&y=%0a", "Connection: close", 'If-None-Match: W/"3-gzip", *'),
            call("POST /a", "Expect: 100-continue", "Transfer-Encoding: chunked", body="2;a=b\r\n{}\r\n0A\r\n0123456789\r\n0\r\n\r\n"),
            # Near our limits for a head. Qt has its own.
            call("POST /a", "Transfer-Encoding: chunked", "Cookie: " + 32000 * "a", body="1\r\nx\r\n0\r\n\r\n"),
            call("POST /a", *98 * ["a:b"], "Content-Length: 1", body="x"),
            call("POST /a", "Connection: Upgrade, HTTP2-Settings", "Upgrade: h2c", "Content-Length: 2", body="{}"),
            call("PUT /a", "Content-Length: 2", "Cookie: a=b; sb=c", "X-Secret-Broker: 1", "Origin: http://h", 'If-Match: "1", W/"2"',
                 'Prefer: wait=3, return="minimal"', body="{}"),
            call("GET /a", "Authorization: Bearer a", "User-Agent: sbctl/1 (desk)", "X-Forwarded-For: 192.0.2.1:4, 10.0.0.2",
                 'Forwarded: for="[2001:db8::1]:4";by=x', "X-Request-Id: 11111111-1111-4111-8111-111111111111")]


def json_seeds():
    return [b'{"a":"b","n":1.5e3,"t":true,"o":{"l":[null,-1]}}\x01{"x":1}', b"{}\x01text",
            b'{"a":"b","u":"11111111-1111-4111-8111-111111111111","n":7,"l":["x","y"],"o":{"k":"v"}}',
            '{\r\n  "ä\\n": "\\ud83d\\ude00",\r\n  "p": 5432\r\n}\r\n\x0154321'.encode(), '{"a": "€"}'.encode("utf-16") + b"\x01x"]


def scim_seeds():
    def patch(*operations):
        return compact({"schemas": ["urn:ietf:params:scim:api:messages:2.0:PatchOp"], "Operations": operations})

    return [b'userName eq "a\\"b"', b'id eq "1" and members[value eq "2"]', b"urn:ietf:params:scim:schemas:core:2.0:User:name.givenName",
            patch({"op": "Replace", "path": "active", "value": "False"}, {"op": "add", "path": 'emails[type eq "work"].value', "value": "a@b.org"}),
            patch({"op": "remove", "path": 'members[value eq "1"]'}, {"op": "add", "value": {"members": [{"value": "2"}], "displayName": "x"}}),
            compact({"userName": "a@b.org", "externalId": "1", "active": True, "name": {"givenName": "A", "familyName": "B"},
                     "emails": [{"value": "a@b.org", "type": "work", "primary": True}]})]


def value_seeds():
    block = b"-----BEGIN CERTIFICATE-----\n" + base64.encodebytes(certificate()) + b"-----END CERTIFICATE-----\n"
    texts = [b"changeme\n", b"your-api-key", b'"quoted" ', "\ufeffa\u200b\r\nb".encode(), "text".encode("utf-16"), b"ssh-ed25519 AAAA a\n",
             compact({"key": block.decode()}), b'{"a": [1, 2', block, block.replace(b"\n", b" "), block.replace(b"\n", b"\\n")]
    return [b"c" + certificate(), b"c" + certificate(x509.BasicConstraints(True, 1)), *(b"v" + text for text in texts)]


# Each group gets a run of its own. libFuzzer sees no branch of a system's library, and would neglect the formats that only those parse.
SEEDS = {"signed": [tokens, security_keys, locks, other_formats], "http": [http_seeds], "json": [json_seeds], "scim": [scim_seeds],
         "values": [value_seeds]}
