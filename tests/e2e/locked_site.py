"""A real server and a real agent with a lock file, behind a proxy that records all calls and can change the responses."""

import collections
import fcntl
import hashlib
import http.client
import http.server
import json
import os
import pty
import select
import subprocess
import termios
import threading
import time

from harness import BIN, DEADLINE_SECONDS, sbctl, wait_for
from programs import ProgramTest, unwrapped

PEOPLE = ("developer", "approver", "admin")
Call = collections.namedtuple("Call", "name body response")
Run = collections.namedtuple("Run", "code out error")


def id_of(order):
    return hashlib.sha256(order.encode()).hexdigest()


class Relay(http.server.BaseHTTPRequestHandler):
    def relay(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        connection = http.client.HTTPConnection(self.server.real, timeout=DEADLINE_SECONDS)
        try:
            connection.request(self.command, self.path, body, {**self.headers, "Accept-Encoding": "identity"})
            response = connection.getresponse()
            status, content = response.status, response.read()
        finally:
            connection.close()
        name = f"{self.command} {self.path.removeprefix('/api/v1').split('?')[0]}"
        headers = {key.lower(): value for key, value in response.getheaders()}
        for ending, lie in list(self.server.lies.items()):
            if name.endswith(ending) and status != 304:
                status = 201 if name in ("POST /requests", "POST /requests/signed") else 200
                content = json.dumps(lie(json.loads(content))).encode()
                headers["content-type"] = "application/json"
        if name in self.server.failures:
            # sbctl does not wait so long.
            status, content, headers["retry-after"] = self.server.failures[name], b'{"error":"scripted","correlation_id":"1"}', "60"
        self.server.calls.append(Call(name, body, content))
        self.server.logins[name] = self.headers.get("Authorization")
        self.send_response_only(status)
        for key, value in {**headers, "content-length": len(content), "connection": "close"}.items():
            if key != "transfer-encoding":
                self.send_header(key, value)
        self.end_headers()
        self.wfile.write(content)

    do_GET = do_POST = do_PUT = do_DELETE = relay


class Proxy(http.server.ThreadingHTTPServer):
    """`lies` maps the end of a call's name, such as `GET /requests/ID`, to a function that changes its response.

    `failures` maps a whole name to the status that replaces its response."""

    def __init__(self, url):
        super().__init__(("127.0.0.1", 0), Relay)
        self.real, self.calls, self.lies, self.failures, self.logins = url.removeprefix("http://"), [], {}, {}, {}

    def handle_error(self, request, client_address):
        """The agent and the server end in the middle of calls."""


class LockedSite(ProgramTest):
    """Secrets below `prod/` are locked. The developer requests, and the approver approves."""

    def open(self):
        self.setUp()
        self.start_server()
        self.proxy = Proxy(self.url)
        threading.Thread(target=self.proxy.serve_forever, daemon=True).start()
        self.addCleanup(self.proxy.server_close)
        self.addCleanup(self.proxy.shutdown)
        self.url = f"http://127.0.0.1:{self.proxy.server_port}"
        self.log_in(*PEOPLE)
        self.keys = {self.email_of(person): [self.sbctl(person, "key", "create").strip()] for person in PEOPLE[:2]}
        os.makedirs(f"{self.folder}/agent", mode=0o700, exist_ok=True)
        self.agent_key = subprocess.check_output([f"{BIN}/sb-agent", "--print-key"], text=True, env=self.home_of(
            "agent", SB_AGENT_PRIVATE_KEY_FILE=f"{self.folder}/agent/agent.key")).strip()
        self.lock, journal = self.write_lock("lock.json"), f"{self.folder}/journal"
        self.start_agent("--lock", self.lock, "--journal", journal, SB_CLAIM_INTERVAL="100ms")
        for person in PEOPLE[:2]:
            self.sbctl(person, "lock", "add", self.lock)
        wait_for(lambda: any(call.name.endswith("/lock") for call in self.proxy.calls), "the agent reports its lock file")
        # sbctl only asks about an unknown secret once the store has been discovered.
        wait_for(lambda: any("last_discovery_at" in store for store in self.sbctl_json("admin", "store", "list")), "the store is discovered")
        # An order has whole seconds, and must be younger than the journal.
        time.sleep(1.1)

    def email_of(self, person):
        return self.people[person]["email"]

    def write_lock(self, name, prefix="prod/", **changes):
        developer, approver = self.email_of("developer"), self.email_of("approver")
        places = [{"provider_type": "file", "secret_ref_prefix": prefix, "request": [developer], "approve": [approver], "approvals": 1,
                   "emergency": [approver]},
                  {"provider_type": "file", "secret_ref_prefix": "dev/", "unsigned": ["patch", "read"]}]
        with open(f"{self.folder}/{name}", "w", encoding="utf-8") as file:
            json.dump({"agent": self.agent_key, "people": self.keys, "places": places, **changes}, file)
        return file.name

    def own_file(self, person, path):
        return f"{self.folder}/{person}/.config/secret-broker/{path}"

    def sent(self, ending):
        """Returns the bodies of the calls whose names end so."""
        return [json.loads(call.body) for call in self.proxy.calls if call.name.endswith(ending)]

    def post_again(self, path, body):
        """Posts with the login of the last such call, as a program of that person could. Returns the response."""
        connection = http.client.HTTPConnection(self.proxy.real, timeout=DEADLINE_SECONDS)
        try:
            connection.request("POST", f"/api/v1{path}", json.dumps(body),
                               {"Authorization": self.proxy.logins[f"POST {path}"], "Content-Type": "application/json"})
            return json.load(connection.getresponse())
        finally:
            connection.close()

    def attempt(self, person, line, typed="", **variables):
        """Runs sbctl without a terminal. The words of `line` have no spaces."""
        done = sbctl(*line.split(), env=self.home_of(person, SB_SERVER=self.url, **variables), typed=typed, code=None, start_new_session=True)
        return Run(done.returncode, done.stdout, done.stderr)

    def at_terminal(self, person, line, *typed_answers, **variables):
        """Each answer is a text to wait for, and what to type then, or a function that returns it."""
        near, far = pty.openpty()
        with subprocess.Popen([f"{BIN}/sbctl", *line.split()], env=self.home_of(person, SB_SERVER=self.url, COLUMNS="120", **variables),
                              stdin=far, stdout=far, stderr=far, start_new_session=True,
                              preexec_fn=lambda: fcntl.ioctl(0, termios.TIOCSCTTY, 0)) as process:
            os.close(far)
            shown, seen, waiting = b"", 0, list(typed_answers)
            try:
                while select.select([near], [], [], DEADLINE_SECONDS)[0] and (more := os.read(near, 4096)):
                    shown += more
                    if waiting and waiting[0][0].encode() in shown[seen:]:
                        seen, typed = len(shown), waiting.pop(0)[1]
                        os.write(near, (typed() if callable(typed) else typed).encode())
                process.kill()
            except OSError:
                pass  # The program has closed the terminal.
        os.close(near)
        text = unwrapped(shown.decode().replace("\r\n", "\n"))
        self.assertEqual(waiting, [], text)
        return Run(process.returncode, text, text)

    def request(self, line, typed=None):
        return self.sbctl_json("developer", "request", *line.split(), "--justification", "rotation", typed=typed)

    def approve(self, request):
        self.sbctl("approver", "request", "approve", request["id"], "--order", id_of(request["order"]))

    def execute(self, line, typed=None):
        """Returns the request after an agent has executed it."""
        request = self.request(line, typed)
        self.approve(request)
        wait_for(lambda: self.sbctl_json("admin", "request", "show", request["id"])["status"] != "approved", "the request ends")
        return self.sbctl_json("developer", "request", "watch", request["id"])
