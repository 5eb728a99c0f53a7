"""Finds the JSON inside the tokens of a request."""

import base64
import json
import re

from access.provider import encoded
from places import Document, compact

TOKEN = re.compile(r"eyJ[\w-]+\.eyJ[\w-]+\.[\w-]+")
# In bytes. ID tokens come from the identity provider, so they can be larger.
HEADERS_LIMIT, ID_TOKEN_LIMIT = 32 * 1024, 1024 * 1024


def parts_of(name, token, limit, provider, build, is_valid=True):
    """Yields the token's header and claims. `build(token)` returns the request. The provider signs each variant."""
    parts = token.split(".")[:2]
    for index, part in enumerate(("header", "claims")):
        def with_part(value, index=index):
            text = ".".join(encoded(compact(value).encode()) if at == index else each for at, each in enumerate(parts))
            return build(f"{text}.{encoded(provider.key.sign(text.encode()))}")

        yield Document(f"{name} token's {part}", {}, json.loads(base64.urlsafe_b64decode(parts[index] + "==")), limit, with_part, is_valid)


def tokens_in(operation, request, body, provider):
    if found := TOKEN.search(request.body):
        yield from parts_of(operation + ":", found[0], body.limit, provider,
                            lambda token: request._replace(body=request.body.replace(found[0], token)))
    # All routes share the code that reads this header. Only the server can sign such a token, so it rejects every variant.
    if found := TOKEN.search(request.headers.get("Authorization", "")):
        yield from parts_of("Authorization:", found[0], HEADERS_LIMIT, provider,
                            lambda token: request._replace(headers=request.headers | {"Authorization": "Bearer " + token}), is_valid=False)
    if operation.endswith("/oidc/callback"):
        valid = provider.tokens["code"]

        def with_id_token(token):
            provider.tokens["code"] = token
            return request

        yield from parts_of(operation + ": ID", valid, ID_TOKEN_LIMIT, provider, with_id_token)
        provider.tokens["code"] = valid
