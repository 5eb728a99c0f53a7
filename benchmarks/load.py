"""Sends calls to a server over many connections at once.

A caller is a generator that yields a call and receives the response. Each caller has its own connection.
"""

import json
import re
import select
import socket
import time
import uuid
from collections.abc import Callable, Generator, Iterable
from typing import Any

CONNECTIONS = 8
TIMEOUT_SECONDS = 60
CONTENT_LENGTH = re.compile(rb"\r\ncontent-length: *(\d+)", re.IGNORECASE)

Headers = dict[str, str]
Caller = Generator[bytes, bytes, None]
# Takes the number of calls in a round, and returns the callers that make them.
Round = Callable[[int], list[Caller]]


def encode(method: str, path: str, headers: Headers, body: Any = None) -> bytes:
    content = b"" if body is None else json.dumps(body).encode()
    lines = [f"{method} {path} HTTP/1.1", "Host: 127.0.0.1", *(f"{name}: {value}" for name, value in headers.items())]
    if content:
        lines += ["Content-Type: application/json", f"Content-Length: {len(content)}"]
    return "\r\n".join(lines).encode() + b"\r\n\r\n" + content


def next_cursor(headers: str) -> str:
    """Returns the URL-encoded cursor of the Link header, or an empty string on the last page."""
    found = re.search(r"[?&]cursor=([^&>]+)", headers)
    return found[1] if found else ""


def post(path: str, headers: Headers, body: Any) -> bytes:
    """Returns a POST with a new Idempotency-Key, the way sbctl, the console and the web pages send it."""
    return encode("POST", path, {**headers, "Idempotency-Key": str(uuid.uuid4())}, body)


class Connection:
    def __init__(self, port: int, caller: Caller):
        self.socket = socket.create_connection(("127.0.0.1", port))
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.caller = caller
        self.call = b""
        self.received = b""

    def send_next(self, body: bytes | None = None) -> bool:
        """Passes the last response's body to the caller, and sends its next call. Returns False if it has no more calls."""
        try:
            self.call = next(self.caller) if body is None else self.caller.send(body)
        except StopIteration:
            return False
        self.socket.sendall(self.call)
        return True

    def receive(self) -> bytes | None:
        """Returns the body once the response is complete. An error response ends the run."""
        more = self.socket.recv(65536)
        if not more:
            raise SystemExit(f"The server closed the connection during {self.call.splitlines()[0].decode()}")
        self.received += more
        head, separator, body = self.received.partition(b"\r\n\r\n")
        length = CONTENT_LENGTH.search(head)
        if not separator or (length and len(body) < int(length[1])):
            return None
        if not head.startswith(b"HTTP/1.1 2"):
            raise SystemExit(b"\n".join([self.call.splitlines()[0], head.splitlines()[0], body]).decode())
        self.received = b""
        return body


def drive(port: int, callers: Iterable[Caller]) -> float:
    """Runs the callers until they finish. Returns the elapsed seconds."""
    connections = {each.socket.fileno(): each for each in (Connection(port, caller) for caller in callers)}
    try:
        with select.epoll() as poll:
            began = time.perf_counter()
            active = 0
            for descriptor, connection in connections.items():
                # Only poll connections in use, because the server may close an idle one while another call is still running.
                if connection.send_next():
                    poll.register(descriptor, select.EPOLLIN)
                    active += 1
            while active:
                events = poll.poll(TIMEOUT_SECONDS)
                if not events:
                    raise SystemExit(f"The server has not responded for {TIMEOUT_SECONDS} s.")
                for descriptor, _ in events:
                    body = connections[descriptor].receive()
                    if body is not None and not connections[descriptor].send_next(body):
                        poll.unregister(descriptor)
                        active -= 1
            return time.perf_counter() - began
    finally:
        for each in connections.values():
            each.socket.close()


def senders(calls: Iterable[bytes], bodies: list[bytes] | None = None) -> list[Caller]:
    """Returns callers that send each call once. They add the responses to `bodies`."""
    # All calls are encoded now, outside the measured time.
    left = iter(list(calls))

    def sender() -> Caller:
        for call in left:
            body = yield call
            if bodies is not None:
                bodies.append(body)

    return [sender() for _ in range(CONNECTIONS)]


def send_all(port: int, calls: Iterable[bytes]) -> list[Any]:
    """Sends the calls, and returns the JSON of the responses in the order in which they arrived."""
    bodies: list[bytes] = []
    drive(port, senders(calls, bodies))
    return [json.loads(body) if body else None for body in bodies]


def send(port: int, call: bytes) -> Any:
    return send_all(port, [call])[0]
