"""A TCP proxy on loopback that records HTTP requests, and can lose a response."""

import contextlib
import re
import select
import socket
import socketserver
import threading


class Tap(socketserver.ThreadingTCPServer):
    daemon_threads = True

    def __init__(self, port):
        super().__init__(("127.0.0.1", 0), None)
        self.target, self.url = ("127.0.0.1", port), f"http://127.0.0.1:{self.server_address[1]}"
        self.paths, self.trap, self.is_down = [], None, False
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self):
        self.shutdown()
        self.server_close()

    def lose_response(self, pattern, action=lambda: None):
        """Runs `action` instead of passing on the next response for a path that matches. Returns an Event that is set afterwards."""
        done = threading.Event()
        self.trap = (pattern, action, done)
        return done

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
                if source is server and (trap := self.trap) and re.search(trap[0], path):
                    self.trap = None
                    trap[1]()
                    trap[2].set()
                    return
                (server if source is request else request).sendall(data)
