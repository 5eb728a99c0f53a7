"""An HTTP proxy on loopback that delays and counts calls, as if its target were on another network."""

import asyncio
import contextlib
import re
import threading
import urllib.parse

# One for TCP and one for TLS 1.3. The proxy only charges for TLS, and doesn't speak it.
TRIPS_TO_CONNECT = 2
END_OF_HEAD = b"\r\n\r\n"
CONNECTION_HEADER = re.compile(rb"(?i)\r\nconnection:[^\r]*")


class SlowNetwork:
    """Each call to `url` reaches `target`, and takes an extra `delay` seconds."""

    def __init__(self, target: str) -> None:
        self.target = urllib.parse.urlsplit(target)
        self.delay = 0.0
        self.connections = 0
        # The method and path of each call.
        self.calls: list[str] = []
        self._loop = asyncio.new_event_loop()
        self._server = self._loop.run_until_complete(asyncio.start_server(self._serve, "127.0.0.1", 0))
        self.url = f"http://127.0.0.1:{self._server.sockets[0].getsockname()[1]}"
        threading.Thread(target=self._loop.run_forever, daemon=True).start()

    @property
    def round_trips(self) -> int:
        return len(self.calls) + TRIPS_TO_CONNECT * self.connections

    def reset_counts(self) -> None:
        self.connections, self.calls = 0, []

    async def _serve(self, reader: asyncio.StreamReader, client: asyncio.StreamWriter) -> None:
        self.connections += 1
        ready_at = self._loop.time() + TRIPS_TO_CONNECT * self.delay
        # The loop only keeps weak references to tasks, and an exchange can still be closing when the next one starts.
        exchanges: set[asyncio.Task[None]] = set()
        with contextlib.closing(client), contextlib.suppress(asyncio.IncompleteReadError, ConnectionError):
            # Keep reading during an exchange, to notice when the client gives up on a waiting call.
            while True:
                head = await reader.readuntil(END_OF_HEAD)
                length = re.search(rb"(?i)\r\ncontent-length: *(\d+)", head)
                body = await reader.readexactly(int(length[1]) if length else 0)
                self.calls.append(head.partition(b" HTTP/")[0].decode())
                exchange = asyncio.create_task(self._exchange(head, body, client, ready_at))
                exchanges.add(exchange)
                exchange.add_done_callback(exchanges.discard)
        for exchange in exchanges:
            exchange.cancel()

    async def _exchange(self, head: bytes, body: bytes, client: asyncio.StreamWriter, ready_at: float) -> None:
        """Uses a new connection to the target, whose end marks the end of the response. The client can still reuse its own."""
        await asyncio.sleep(max(ready_at - self._loop.time(), 0) + self.delay / 2)
        reader, target = await asyncio.open_connection(self.target.hostname, self.target.port)
        with contextlib.closing(target):
            target.write(with_connection_header(head, b"\r\nConnection: close") + body)
            response = await reader.readuntil(END_OF_HEAD)
            await asyncio.sleep(self.delay / 2)
            asked = CONNECTION_HEADER.search(head)
            client.write(with_connection_header(response, asked[0] if asked else b""))
            while part := await reader.read(1 << 16):
                client.write(part)


def with_connection_header(head: bytes, header: bytes) -> bytes:
    return CONNECTION_HEADER.sub(b"", head.removesuffix(END_OF_HEAD)) + header + END_OF_HEAD
