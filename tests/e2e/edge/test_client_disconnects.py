"""Clients leave the real sb-server: with each kind of call, in each way, and at each moment.

The server wipes freed memory, so a use after free crashes it even without a sanitizer.
"""

import concurrent.futures
import contextlib
import itertools
import json
import os
import random
import signal
import socket
import ssl
import time
import unittest

from connections import PLAIN_WAYS, TLS_WAYS, Connection, make_certificate
from harness import DEADLINE_SECONDS, wait_for
from released_server import NEW
from watched_server import WatchedServerTest

# Above 64 KiB, the server checks the login before it reads a body.
LARGE_BODY = b"{}".ljust(70_000)
ENDINGS = ("keep-alive", "close")


def request(line, headers, body=b""):
    return (f"{line} HTTP/1.1\r\nHost: test\r\n" + "".join(f"{name}: {value}\r\n" for name, value in headers.items()) + "\r\n").encode() + body


class ClientDisconnects(WatchedServerTest):
    def setUp(self):
        super().setUp()
        self.install(NEW, ["admin"])
        self.serve()
        self.log_in("admin")
        self.agent = self.create_agent("file")
        self.stop_server()
        self.certificate, self.key = make_certificate(self.folder)
        self.open = []
        self.addCleanup(self.close_all)

    def serve_with(self, has_tls):
        self.context = ssl.create_default_context(cafile=self.certificate) if has_tls else None
        self.serve(SB_EVENT_LISTENERS_PER_USER="1000", **{"SB_TLS_CERT_FILE": self.certificate, "SB_TLS_KEY_FILE": self.key} if has_tls else {})

    def calls(self, ending):
        """Returns the bytes of each kind of call, and the status that it gets at once."""
        nobody = {"Connection": ending}
        admin = nobody | self.headers["admin"]
        large = {"Content-Type": "application/json", "Content-Length": len(LARGE_BODY)}
        return [(b"", None),
                (request("GET /healthz", nobody)[:30], None),
                (request("GET /healthz", nobody), 200),
                (request("GET /api/v1/nothing", nobody), 404),
                (request("GET /api/v1/users/me", admin), 200),
                (request("GET /api/v1/openapi.json", nobody), 200),
                (request("GET /api/v1/events", admin), 200),
                (request("GET /api/v1/audit-events?limit=3&cursor=0-0", admin | {"Accept": "application/x-ndjson"}), 200),
                (request(f"POST /api/v1/agents/{self.agent['id']}/jobs/claim", nobody | self.headers["file"] | {"Prefer": "wait=30"}), None),
                (request("POST /api/v1/requests", admin | large, LARGE_BODY), 400),
                (request("POST /api/v1/requests", admin | large, LARGE_BODY[:35_000]), None),
                (request("POST /api/v1/requests", nobody | large, LARGE_BODY), 401),
                (request("POST /api/v1/requests", admin | large | {"Expect": "100-continue"}), 100)]

    def connect(self):
        client = socket.socket()
        # The long response must not fit, and the large body must fit while the server is paused.
        client.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 16384)
        client.setsockopt(socket.SOL_SOCKET, socket.SO_SNDBUF, 2 * len(LARGE_BODY))
        client.setsockopt(socket.IPPROTO_TCP, socket.TCP_MAXSEG, 1400)
        client.settimeout(DEADLINE_SECONDS)
        client.connect(("127.0.0.1", self.port))
        return Connection(client, self.context)

    def close_all(self):
        while self.open:
            self.open.pop().socket.close()

    def get(self, path):
        """Returns the body. With TLS, the response must end with the server's goodbye."""
        client = self.connect()
        with client.socket:
            client.send(request(f"GET {path}", self.headers["admin"] | {"Connection": "close"}))
            head, _, body = b"".join(iter(client.receive, b"")).partition(b"\r\n\r\n")
        self.assertIn(b" 200 ", head)
        return body

    def catch_up(self):
        """Returns when the server has handled a later call."""
        try:
            self.get("/api/v1/users/me")
        except ConnectionError as error:
            self.fail(f"{error}. The server's exit code is {self.server.poll()}, and its log ends with:\n{self.server_log()[-4000:]}")

    @contextlib.contextmanager
    def paused(self):
        """The server gets everything at once that happens meanwhile."""
        self.server.send_signal(signal.SIGSTOP)
        os.waitid(os.P_PID, self.server.pid, os.WSTOPPED | os.WEXITED | os.WNOWAIT)
        yield
        self.server.send_signal(signal.SIGCONT)

    def connect_all(self):
        clients = [(self.connect(), *call) for ending in ENDINGS for call in self.calls(ending)]
        self.open += [client for client, _, _ in clients]
        self.catch_up()
        return clients

    def begin_all(self):
        """Returns clients whose calls wait, or have the start of their response."""
        clients = []
        for call, status in itertools.chain(*map(self.calls, ENDINGS)):
            client = self.connect()
            clients.append(client)
            self.open.append(client)
            client.send(call)
            if status:
                self.assertIn(b"HTTP/1.1 %d " % status, client.receive_until(b"\r\n"), call[:60])
        self.catch_up()
        return clients

    @staticmethod
    def send_and_leave(clients, way):
        for client, call, _ in clients:
            # A busy machine can take longer than the server waits for a head.
            with contextlib.suppress(ConnectionError):
                client.send(call)
            client.leave(way)

    def assert_forgets_all(self):
        self.catch_up()
        self.close_all()
        wait_for(lambda: b"\nsb_http_connections 1\n" in self.get("/metrics"), "the server has closed the other connections")

    def leave_with_the_request(self, way):
        clients = self.connect_all()
        with self.paused():
            self.send_and_leave(clients, way)
        self.assert_forgets_all()

    def leave_later(self, way):
        for client in self.begin_all():
            client.leave(way)
        self.assert_forgets_all()

    def refuses_connections(self):
        with socket.socket() as probe:
            return probe.connect_ex(("127.0.0.1", self.port)) != 0

    def leave_at_sigterm(self, way):
        waiting, new = self.begin_all(), self.connect_all()
        with self.paused():
            self.server.terminate()
            self.send_and_leave(new, way)
            for client in waiting:
                client.leave(way)
        wait_for(self.refuses_connections, "the server has begun to stop")
        self.close_all()
        self.assert_exits_cleanly()

    def test_server_survives_each_kind_of_disconnect(self):
        for has_tls, way in (*itertools.product([False], PLAIN_WAYS), *itertools.product([True], TLS_WAYS)):
            with self.subTest(has_tls=has_tls, way=way):
                self.serve_with(has_tls)
                self.assertIn("paths", json.loads(self.get("/api/v1/openapi.json")))
                self.leave_with_the_request(way)
                self.leave_later(way)
                self.leave_at_sigterm(way)

    def abandon_calls(self, seed, ways, count):
        choices = random.Random(seed)
        for _ in range(count):
            client = self.connect()
            with client.socket:
                client.send(choices.choice(self.calls(choices.choice(ENDINGS)))[0])
                time.sleep(choices.choice((0, 0.001, 0.01, 0.1)) * choices.random())
                client.leave(choices.choice(ways))

    def test_server_survives_random_disconnects(self):
        """Gives TSan calls that end while a worker has them."""
        # Each round stays below the server's limit of 1,000 connections, even if the server is slow to close them.
        rounds, count = (2, 75) if "TSAN_OPTIONS" in os.environ else (1, 10)
        seed = os.environ.get("SB_TEST_SEED")
        for has_tls, ways in ((False, PLAIN_WAYS), (True, TLS_WAYS)):
            self.serve_with(has_tls)
            for number in range(rounds):
                with concurrent.futures.ThreadPoolExecutor(12) as pool:
                    for client in [pool.submit(self.abandon_calls, f"{seed} {number} {n}", ways, count) for n in range(12)]:
                        client.result()
                self.assert_forgets_all()
            self.stop_server()


if __name__ == "__main__":
    unittest.main(verbosity=2)
