"""The codes of an authenticator app."""

import base64
import hmac
import time


def code_of(key):
    """RFC 6238."""
    digest = hmac.digest(base64.b32decode(key.replace(" ", "").upper()), int(time.time() // 30).to_bytes(8, "big"), "sha1")
    start = digest[-1] & 15
    return f"{(int.from_bytes(digest[start:start + 4], 'big') & 0x7fffffff) % 10**6:06}"
