"""scripts/try at a terminal, and a proxy that records what it asks of a store."""

import contextlib
import glob
import http.client
import http.server
import json
import os
import pty
import re
import select
import subprocess
import threading
import urllib.parse

from harness import DEADLINE_SECONDS, SOURCE, home, sbctl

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


class Trial:
    def __init__(self, directory, shell, arguments):
        self.directory = directory
        self.output = ""
        self.terminal, theirs = pty.openpty()
        # A test that runs in the background would hand down that it ignores Ctrl+C.
        self.process = subprocess.Popen(["setsid", "--ctty", "env", "--default-signal", TRY, "--port", "0", *arguments], env=shell, cwd=directory,
                                        stdin=theirs, stdout=theirs, stderr=theirs)
        os.close(theirs)

    def stop(self):
        self.process.terminate()
        self.process.wait()
        os.close(self.terminal)

    def read(self):
        """Returns false once the script has closed the terminal."""
        if not select.select([self.terminal], [], [], DEADLINE_SECONDS)[0]:
            raise AssertionError(f"the trial hangs after:\n{self.output}")
        try:
            self.output += os.read(self.terminal, 65536).decode(errors="replace").replace("\r", "")
        except OSError:
            return False
        return True

    def wait_for_output(self, pattern):
        while not (found := re.search(pattern, self.output)):
            if not self.read():
                raise AssertionError(f"the trial has ended without “{pattern}”:\n{self.output}")
        return found

    def type(self, keys):
        os.write(self.terminal, keys.encode())

    def end(self):
        while self.read():
            pass
        return self.process.wait(DEADLINE_SECONDS)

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
