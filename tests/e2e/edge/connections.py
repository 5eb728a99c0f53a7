"""One end of a plain or TLS connection, and the ways in which it can leave."""

import contextlib
import socket
import ssl
import struct
import subprocess

PLAIN_WAYS = ("reset", "close", "half-close")
TLS_WAYS = (*PLAIN_WAYS, "close_notify", "close_notify and close")


def make_certificate(folder):
    """Returns the files of a self-signed certificate for 127.0.0.1, and of its key."""
    files = f"{folder}/tls.crt", f"{folder}/tls.key"
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-days", "2", "-subj", "/CN=test",
                    "-addext", "subjectAltName=IP:127.0.0.1", "-out", files[0], "-keyout", files[1]], check=True, capture_output=True)
    return files


class Connection:
    """TLS works on buffers here, because an SSLSocket cannot say goodbye without reading."""

    def __init__(self, connected, context):
        self.socket, self.tls = connected, None
        connected.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        if context:
            self.incoming, self.outgoing = ssl.MemoryBIO(), ssl.MemoryBIO()
            is_server = context.protocol == ssl.PROTOCOL_TLS_SERVER
            self.tls = context.wrap_bio(self.incoming, self.outgoing, is_server, None if is_server else "127.0.0.1")
            self.complete(self.tls.do_handshake)
            self.flush()

    def flush(self):
        if self.outgoing.pending:
            self.socket.sendall(self.outgoing.read())

    def complete(self, step):
        while True:
            try:
                return step()
            except ssl.SSLWantReadError:
                self.flush()
                if received := self.socket.recv(16384):
                    self.incoming.write(received)
                else:
                    self.incoming.write_eof()

    def send(self, data):
        if not self.tls:
            self.socket.sendall(data)
        elif data:
            self.tls.write(data)
            self.flush()

    def receive(self):
        """Returns no bytes at a proper end."""
        return self.complete(lambda: self.tls.read(16384)) if self.tls else self.socket.recv(16384)

    def receive_until(self, mark):
        received = b""
        while mark not in received:
            if not (more := self.receive()):
                raise ConnectionError(f"the connection has ended after {received!r}")
            received += more
        return received

    def leave(self, way):
        """After "half-close" and "close_notify", the socket stays open."""
        # The other side may have ended the connection first.
        with contextlib.suppress(OSError):
            if way == "reset":
                self.socket.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
            elif way == "half-close":
                self.socket.shutdown(socket.SHUT_WR)
            elif way.startswith("close_notify"):
                # With unread data, OpenSSL would send an error after its goodbye.
                self.incoming.read()
                with contextlib.suppress(ssl.SSLWantReadError):
                    self.tls.unwrap()
                self.flush()
        if way not in ("half-close", "close_notify"):
            self.socket.close()
