"""Servers that leave every connection: one for each way and moment.

As a program, `peers.py FOLDER` prints a line of JSON with the file of their certificate and their URLs. It serves until its input ends.
"""

import contextlib
import json
import socket
import ssl
import sys
import threading
import time

from connections import PLAIN_WAYS, TLS_WAYS, Connection, make_certificate

OK = b"HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n"
# What a peer sends after the head of a request. The part of a body is a whole line, as in an export.
HTTP_MOMENTS = {"before the request": None, "before the response": b"", "in the head": OK[:25],
                "in the body": OK + b"Content-Length: 100\r\n\r\n{\n", "between chunks": OK + b"Transfer-Encoding: chunked\r\n\r\n2\r\n{\n\r\n"}
SMTP_MOMENTS = {"before the greeting": None, "before the response": b"", "in the response": b"250-test\r\n250"}


class Peer:
    def __init__(self, scheme, context, way, response, is_for_qt):
        self.scheme, self.context, self.way, self.response = scheme, context, way, response
        self.is_for_qt = is_for_qt
        self.listener = socket.create_server(("127.0.0.1", 0))
        self.url = f"{scheme}{'s' if context else ''}://127.0.0.1:{self.listener.getsockname()[1]}"
        # The connections that have reached the peer's moment. The list also keeps them open.
        self.left = []
        threading.Thread(target=self.accept, daemon=True).start()

    def accept(self):
        while True:
            threading.Thread(target=self.serve, args=self.listener.accept()[:1], daemon=True).start()

    def serve(self, accepted):
        # A client that is stopped leaves first.
        with contextlib.suppress(OSError):
            connection = Connection(accepted, self.context)
            if self.response is not None:
                if self.scheme == "smtp":
                    connection.send(b"220 test\r\n")
                head = connection.receive_until(b"\r\n" if self.scheme == "smtp" else b"\r\n\r\n")
                connection.send(self.response.replace(b"json", b"x-ndjson\r\nPreference-Applied: end-line") if b"end-line" in head else self.response)
            self.left.append(connection)
            connection.leave(self.way)
            if self.way == "close_notify" and self.is_for_qt:
                # Qt's client overlooks a goodbye before the body. The call would fail only at its timeout, after up to a minute.
                time.sleep(0.5)
                connection.socket.close()


def start_peers(certificate, key, scheme="http", is_for_qt=True):
    """Returns the peers by a name for people."""
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(certificate, key)
    return {f"{'TLS' if context else 'plain'}, {way} {moment}": Peer(scheme, context, way, response, is_for_qt)
            for context, ways in ((None, PLAIN_WAYS), (tls, TLS_WAYS)) for way in ways
            for moment, response in (SMTP_MOMENTS if scheme == "smtp" else HTTP_MOMENTS).items()}


if __name__ == "__main__":
    files = make_certificate(sys.argv[1])
    print(json.dumps({"certificate": files[0], "urls": {name: peer.url for name, peer in start_peers(*files).items()}}), flush=True)
    sys.stdin.read()
