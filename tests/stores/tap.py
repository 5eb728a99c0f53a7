"""A TCP proxy on loopback that records HTTP requests, and can refuse one or lose its response."""

import contextlib
import json
import re
import select
import socket
import socketserver
import threading


class Tap(socketserver.ThreadingTCPServer):
    daemon_threads = allow_reuse_address = True

    def __init__(self, port):
        super().__init__(("127.0.0.1", 0), None)
        self.target, self.url = ("127.0.0.1", port), f"http://127.0.0.1:{self.server_address[1]}"
        self.paths, self.trap, self.is_down = [], None, False
        self.refusal, self.last_path = None, None
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self):
        self.shutdown()
        self.server_close()

    def lose_response(self, pattern, action=lambda: None):
        """Runs `action` instead of passing on the next response for a path that matches. Returns an Event that is set afterwards."""
        done = threading.Event()
        self.trap = (pattern, action, done)
        return done

    def refuse(self, pattern, status, error="refused by the test", times=1):
        """Responds like Vault to the next requests for a path that matches, without passing them on. Returns an Event that is set afterwards."""
        body, done = json.dumps({"errors": [error]}), threading.Event()
        self.refusal = (pattern, f"HTTP/1.1 {status} Refused\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode(), done, times)
        return done

    def close_after(self, pattern):
        """Passes on the next response for a path that matches, and then refuses connections until `reopen`."""
        self.last_path = pattern

    def reopen(self):
        self.socket = socket.create_server(self.server_address)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def finish_request(self, request, client_address):
        with contextlib.suppress(ConnectionError), socket.create_connection(self.target) as server:
            path = ""
            while not self.is_down:
                source = select.select([request, server], [], [])[0][0]
                if not (data := source.recv(65536)):
                    return
                if source is request and (line := re.match(rb"[A-Z]+ (\S+) HTTP/1", data)):
                    path = line[1].decode()
                    self.paths.append(path)
                    if (refusal := self.refusal) and re.search(refusal[0], path):
                        self.refusal = (*refusal[:3], refusal[3] - 1) if refusal[3] > 1 else None
                        refusal[2].set()
                        request.sendall(refusal[1])
                        continue
                if source is server and self.last_path and re.search(self.last_path, path):
                    self.last_path = None
                    self.shutdown()
                    self.socket.close()
                    data = data.replace(b"\r\n", b"\r\nConnection: close\r\n", 1)
                if source is server and (trap := self.trap) and re.search(trap[0], path):
                    self.trap = None
                    trap[1]()
                    trap[2].set()
                    return
                (server if source is request else request).sendall(data)
