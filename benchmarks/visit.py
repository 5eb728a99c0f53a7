"""Sends single calls to an idle server, and records the CPU time of each."""

import enum
import http.client
import itertools
import json
import select
import socket
import statistics
import time
from collections import defaultdict
from dataclasses import dataclass, field
from typing import Any

from large_company import LargeCompany
from load import TIMEOUT_SECONDS
from processes import children_of, cpu_seconds


class Expect(enum.Enum):
    """How the response to a call depends on the size of the company."""

    SAME = "equally large at every size, and not empty"
    EMPTY = "an empty list"
    WHOLE = "a list of the whole company, which may be longer in a larger one"
    SEARCH = "a search, a total, a report or coverage, which may look at the whole company"


@dataclass
class Samples:
    """What a call has cost in each round."""

    server: list[float] = field(default_factory=list)
    database: list[float] = field(default_factory=list)
    sizes: list[int] = field(default_factory=list)
    is_empty: bool = False

    def add(self, before: tuple[float, float], after: tuple[float, float], size: int, calls: float = 1) -> None:
        self.server.append((after[0] - before[0]) * 1000 / calls)
        self.database.append((after[1] - before[1]) * 1000 / calls)
        self.sizes.append(size)

    def drop_last(self) -> None:
        del self.server[-1], self.database[-1], self.sizes[-1]

    def milliseconds(self) -> tuple[float, float]:
        return statistics.median(self.server), statistics.median(self.database)

    def size(self) -> int:
        return statistics.median_low(self.sizes)


class Visit:
    def __init__(self, company: LargeCompany):
        self.company = company
        self.turns = itertools.count()
        self.samples: dict[str, Samples] = defaultdict(Samples)
        self.begin()

    def begin(self) -> None:
        """Clears the samples, and picks up any new PostgreSQL processes."""
        self.samples.clear()
        self.backends = children_of(self.company.server.postmaster)

    def cpu(self) -> tuple[float, float]:
        return cpu_seconds(self.company.server.pid), sum(map(cpu_seconds, self.backends))

    def cpu_at_rest(self, pause: float = 0.001) -> tuple[float, float]:
        """Returns the CPU times once the server and PostgreSQL have been nearly idle for `pause`, so that work after a response counts."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        now = self.cpu()
        while time.monotonic() < deadline:
            time.sleep(pause)
            before, now = now, self.cpu()
            if sum(now) - sum(before) < pause / 20:
                return now
        raise SystemExit("The server does not come to rest.")

    def connect(self) -> socket.socket:
        return socket.create_connection(("127.0.0.1", self.company.port), TIMEOUT_SECONDS)

    def call(self, name: str | None, call: bytes) -> Any:
        """Sends the call and returns the response's JSON. A call without a name only prepares another one, so it isn't measured."""
        with self.connect() as connection:
            before = self.cpu_at_rest()
            connection.sendall(call)
            response = http.client.HTTPResponse(connection)
            response.begin()
            body = response.read()
            after = self.cpu_at_rest()
        if response.status >= 300:
            raise SystemExit(f"{call.splitlines()[0].decode()}\n{response.status} {body.decode()}")
        content = json.loads(body) if "json" in response.headers.get("Content-Type", "") else None
        if name is not None:
            self.samples[name].add(before, after, len(body))
            self.samples[name].is_empty = [] in ([content, content.get("items"), content.get("rows")] if isinstance(content, dict) else [content])
        return content

    def open(self, name: str, call: bytes, beginning: bytes) -> None:
        """Measures a call that the server keeps open, then aborts it. The response must start with `beginning`, or be absent if that's
        empty.
        """
        with self.connect() as connection:
            before = self.cpu_at_rest()
            connection.sendall(call)
            select.select([connection], [], [], TIMEOUT_SECONDS if beginning else 0.02)
            self.samples[name].add(before, self.cpu_at_rest(0.01), 0)
            received = connection.recv(4096) if select.select([connection], [], [], 0)[0] else b""
        if not received.startswith(beginning) or received and not beginning:
            raise SystemExit(f"{call.splitlines()[0].decode()}\n{received.decode()}")
