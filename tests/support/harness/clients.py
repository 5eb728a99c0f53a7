"""Calls a server, either directly over HTTP or with sbctl."""

import contextlib
import http.client
import json
import os
import subprocess
import urllib.parse
from collections.abc import Mapping
from typing import Any

from .deadline import DEADLINE_SECONDS
from .paths import BIN
from .processes import run


def call(method: str, url: str, body: Any = None, headers: Mapping[str, str] | None = None) -> tuple[int, bytes]:
    """Sends a plain HTTP request. Returns the status and the body, or 0 and the reason if there was no response.

    `body` is sent as JSON, unless it is bytes.
    """
    address = urllib.parse.urlsplit(url)
    if body is not None and not isinstance(body, bytes):
        body = json.dumps(body).encode()
    with contextlib.closing(http.client.HTTPConnection(address.netloc, timeout=DEADLINE_SECONDS)) as connection:
        try:
            connection.request(method, url.removeprefix(f"http://{address.netloc}"), body, {"Content-Type": "application/json", **(headers or {})})
            response = connection.getresponse()
            return response.status, response.read()
        except OSError as error:
            return 0, repr(error).encode()


def home(folder: str, **settings: str) -> dict[str, str]:
    """Creates a user's home folder if it is missing, and returns that user's environment. sbctl keeps its login there."""
    os.makedirs(folder, mode=0o700, exist_ok=True)
    return {"HOME": folder, "XDG_RUNTIME_DIR": folder, **settings}


def sbctl(*arguments: str, env: Mapping[str, str], programs: str = BIN, **options: Any) -> subprocess.CompletedProcess[str]:
    """Takes the options of `run`."""
    return run([f"{programs}/sbctl", *arguments], env, **options)
