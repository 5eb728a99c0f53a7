"""scripts/try at a terminal, and a proxy that records what it asks of a store."""

import contextlib
import glob
import http.client
import http.server
import json
import os
import threading
import urllib.parse

from harness import SOURCE, home, sbctl
from terminal import Terminal

TRY = f"{SOURCE}/scripts/try"


class Recorder(http.server.ThreadingHTTPServer):
    """Passes calls on to `target`. `front` and `back` are the TLS contexts of its two sides."""

    def __init__(self, target, front=None, back=None):
        super().__init__(("127.0.0.1", 0), Forwarding)
        self.target, self.back, self.calls = urllib.parse.urlsplit(target).netloc, back, []
        self.url = f"{'https' if front else 'http'}://127.0.0.1:{self.server_port}"
        if front:
            self.socket = front.wrap_socket(self.socket, server_side=True)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self):
        self.shutdown()
        self.server_close()


class Forwarding(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        recorder = self.server
        sent = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        target = self.headers.get("X-Amz-Target", "")
        recorder.calls.append(f"{self.command} {self.path}{target}{sent.decode() if target.startswith('AmazonSSM.Get') else ''}")
        store = http.client.HTTPSConnection(recorder.target, context=recorder.back) if recorder.back else http.client.HTTPConnection(recorder.target)
        del self.headers["Accept-Encoding"]
        with contextlib.closing(store):
            store.request(self.command, self.path, sent, dict(self.headers))
            response = store.getresponse()
            body = response.read()
        self.send_response(response.status)
        self.send_header("Content-Type", response.getheader("Content-Type", "application/json"))
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body)

    do_LIST = do_POST = do_PUT = do_PATCH = do_DELETE = do_GET

    def log_message(self, *_):
        pass


class Trial(Terminal):
    def __init__(self, directory, shell, arguments):
        super().__init__([TRY, "--port", "0", *arguments], shell, directory)
        self.directory = directory

    def await_request(self):
        found = self.wait_for_output(r"create (\S+) with .*\n.*password (\S+):\n +(\S+)/requests/(\S+)\n")
        self.secret, self.password, self.url, self.request = found.groups()

    def sbctl(self, person, *words):
        """Uses only what the trial has printed. Returns the JSON of a success, or else the text."""
        is_new = not os.path.exists(f"{self.directory}/{person}")
        environment = home(f"{self.directory}/{person}", SB_SERVER=self.url)
        if is_new:
            self.sbctl(person, "login", f"{person}@example.org", "--password-stdin")
        done = sbctl("-o", "json", *words, env=environment, typed=self.password, code=None)
        return json.loads(done.stdout or "{}") if done.returncode == 0 else done.stdout + done.stderr

    def programs(self, parent=None):
        """Returns the command line and the environment of each process below the script, by its ID."""
        parent = parent or self.process.pid
        found = {}
        for child in fact_of(parent, f"task/{parent}/children").split():
            found |= {child: (fact_of(child, "cmdline"), fact_of(child, "environ"))} | self.programs(child)
        return found

    def files(self):
        return glob.glob(f"{self.directory}/tmp/*") + os.listdir(f"{self.directory}/home")


def fact_of(process, name):
    """Returns an empty text if the process has ended, or hides the file."""
    try:
        with open(f"/proc/{process}/{name}", encoding="utf-8", errors="replace") as file:
            return file.read()
    except OSError:
        return ""
