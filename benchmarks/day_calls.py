"""Sends a working day's calls from one event loop, and records how long they take."""

import asyncio
import contextlib
import re
import time
from collections import Counter, defaultdict
from collections.abc import AsyncIterator, Coroutine
from dataclasses import dataclass, field
from typing import Any

from load import CONTENT_LENGTH, next_cursor

TIMEOUT_SECONDS = 30
# The limit per server in browsers and in Qt.
CONNECTIONS_PER_CLIENT = 6
# A smaller buffer would pause the socket several times for a long list.
BUFFER_BYTES = 4 << 20
ID = re.compile(r"[0-9a-f]{8}-[0-9a-f-]{27}")
SUCCESS = b"HTTP/1.1 2"
BROKEN = (OSError, asyncio.IncompleteReadError)

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]


class Failed(Exception):
    """A call has failed, and the failure is already recorded in the tally."""


@dataclass
class Tally:
    """The results collected at one rate. Times are in seconds."""
    calls: defaultdict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    failures: Counter[str] = field(default_factory=Counter)
    # The first error for each kind of call.
    problems: dict[str, str] = field(default_factory=dict)
    delays: defaultdict[str, list[float]] = field(default_factory=lambda: defaultdict(list))
    loop_lags: list[float] = field(default_factory=list)
    submitted: int = 0
    executed: int = 0

    def fail(self, kind: str, problem: str) -> Failed:
        self.failures[kind] += 1
        self.problems.setdefault(kind, problem)
        return Failed(problem)


class Traffic:
    """The state that all clients share."""

    def __init__(self, port: int, tasks: asyncio.TaskGroup, full_reloads: bool):
        self.port = port
        self.tasks = tasks
        self.full_reloads = full_reloads
        self.tally = Tally()

    def start(self, work: Coroutine[Any, Any, object]) -> asyncio.Task[None]:
        """Runs `work` in the background. A failed call only ends that task, but any other exception ends the whole run."""
        async def run() -> None:
            with contextlib.suppress(Failed):
                await work

        task = self.tasks.create_task(run())
        # The end of the run may cancel a task before it starts, so close the coroutine explicitly.
        task.add_done_callback(lambda _: work.close())
        return task

    async def connect(self) -> Connection:
        return await asyncio.open_connection("127.0.0.1", self.port, limit=BUFFER_BYTES)


def kind_of(call: bytes) -> str:
    """Returns the method and the route, such as `GET requests/{id}`."""
    method, target = call[:call.index(b" HTTP/")].decode().split()
    return f"{method} {ID.sub('{id}', target.partition('?')[0].removeprefix('/api/v1/'))}"


async def response_to(call: bytes, connection: Connection) -> tuple[bytes, bytes]:
    """Sends the call, and returns the response's headers and body. An event stream's body is left unread."""
    reader, writer = connection
    writer.write(call)
    head = await reader.readuntil(b"\r\n\r\n")
    length = CONTENT_LENGTH.search(head)
    return head, await reader.readexactly(int(length[1])) if length else b""


class Client:
    """One program's connection pool. It opens another connection when all are busy."""

    def __init__(self, traffic: Traffic):
        self.traffic = traffic
        self.idle: list[Connection] = []
        self.room = asyncio.Semaphore(CONNECTIONS_PER_CLIENT)

    def close(self) -> None:
        while self.idle:
            self.idle.pop()[1].close()

    async def send(self, call: bytes, kind: str = "") -> bytes:
        """Returns the body of the response, or raises Failed."""
        return (await self.get_page(call, kind))[0]

    async def send_unless_outdated(self, call: bytes) -> bytes | None:
        """Like `send`, but returns None for status 412, which is a normal part of a decision."""
        async with self.room:
            head, body, connection = await self.measure(call, kind_of(call), also_accepted=b"HTTP/1.1 412")
            self.idle.append(connection)
            return body if head.startswith(SUCCESS) else None

    async def get_page(self, call: bytes, kind: str) -> tuple[bytes, str]:
        """Like `send`, but also returns the cursor of the next page."""
        async with self.room:
            head, body, connection = await self.measure(call, kind or kind_of(call))
            self.idle.append(connection)
            return body, next_cursor(head.decode())

    async def events(self, call: bytes) -> AsyncIterator[bytes]:
        """Yields an empty line once the stream is open, then each `id` or `data` line. The end of the stream counts as a failure."""
        _, _, (reader, writer) = await self.measure(call, kind_of(call))
        with contextlib.closing(writer), contextlib.suppress(*BROKEN):
            yield b""
            # Chunks contain whole events, so a chunk's size is just another line to skip.
            async for line in reader:
                if line.startswith((b"id: ", b"data: ")):
                    yield line
        raise self.traffic.tally.fail(kind_of(call), "The server has ended the stream.")

    async def measure(self, call: bytes, kind: str, also_accepted: bytes = SUCCESS) -> tuple[bytes, bytes, Connection]:
        began = time.monotonic()
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                head, body, connection = await self.exchange(call)
        except BROKEN as error:
            raise self.traffic.tally.fail(kind, repr(error)) from error
        finally:
            self.traffic.tally.calls[kind].append(time.monotonic() - began)
        if not head.startswith((SUCCESS, also_accepted)):
            connection[1].close()
            raise self.traffic.tally.fail(kind, (head.splitlines()[0] + b" " + body[:400]).decode(errors="replace"))
        return head, body, connection

    async def exchange(self, call: bytes) -> tuple[bytes, bytes, Connection]:
        while True:
            is_reused = bool(self.idle)
            connection = self.idle.pop() if is_reused else await self.traffic.connect()
            try:
                return *await response_to(call, connection), connection
            except BaseException as error:
                connection[1].close()
                # The server closes idle connections. Like browsers and Qt, retry the call on another one.
                if not (is_reused and isinstance(error, BROKEN)):
                    raise
