"""A gateway that spoils chosen calls, and a test whose programs stand behind it."""

import collections
import http.client
import http.server
import json
import re
import sys
import threading
import urllib.request

import programs
from harness import DEADLINE_SECONDS, sbctl, wait_for

# `arrives`: the server gets the call. Without a status, the connection breaks. `body` can be a function of the server's body.
Fault = collections.namedtuple("Fault", "status arrives headers body", defaults=(False, {}, b"<html>Back soon</html>\n"))
BUSY = Fault(503)
LOST = Fault(None, arrives=True)
PAGE = Fault(200)
PAGE_AFTERWARDS = Fault(200, arrives=True)
JSON = {"Content-Type": "application/json"}
NOTICE = Fault(200, headers=JSON, body=b'{"message":"Back soon"}\n')
BLOCKED = Fault(403)
# No client waits so long, so this stands for an outage that outlasts all retries.
OUTAGE = Fault(503, headers={"Retry-After": "60"})

# `number` counts the calls with this name, from 1.
Call = collections.namedtuple("Call", "name number")
REVEAL = "POST /reveals"
COMPLETE_READ = "POST /agents/ID/jobs/ID/complete with values"
FOREIGN = "A proxy or another service responded"
VALUES = {"A": "one", "B": "two", "C": "three"}
LINES = "A=one\nB=two\nC=three\n"


class Relay(http.server.BaseHTTPRequestHandler):
    def forward(self, body):
        connection = http.client.HTTPConnection(self.server.real, timeout=DEADLINE_SECONDS)
        try:
            connection.request(self.command, self.path, body, dict(self.headers))
            response = connection.getresponse()
            return response.status, dict(response.getheaders()), response.read()
        finally:
            connection.close()

    def reveal_one(self, body):
        """Cuts a reveal of one request's keys down to pages of one value, as if the values were large."""
        [selection] = json.loads(body)["requests"]
        first, *rest = selection.get("keys", [None])
        if not rest:
            return self.forward(body)
        body = json.dumps({"requests": [selection | {"keys": [first]}]}).encode()
        self.headers.replace_header("Content-Length", str(len(body)))
        status, headers, content = self.forward(body)
        if status == 200:
            content = json.dumps(json.loads(content) | {"remaining": [selection | {"keys": rest}]}).encode()
        return status, headers, content

    def relay(self):
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        name = f"{self.command} {re.sub('[0-9a-f-]{36}', 'ID', self.path.removeprefix('/api/v1').split('?')[0])}"
        if name.endswith("/complete") and b'"values":' in body:
            name = COMPLETE_READ
        fault = self.server.fault_of(name)
        if not fault or fault.arrives:
            status, headers, content = self.reveal_one(body) if name == REVEAL else self.forward(body)
            if status == 201 and name in ("POST /requests", "POST /requests/read"):
                self.server.on_request(json.loads(content)["id"])
        if fault and callable(fault.body):
            content = fault.body(content)
        elif fault:
            status, headers, content = fault.status, {"Content-Type": "text/html", **fault.headers}, fault.body
        if status:
            self.send_response_only(status)
            for key, value in headers.items():
                if key.lower() not in ("transfer-encoding", "content-length", "connection"):
                    self.send_header(key, value)
            self.send_header("Content-Length", len(content))
            self.end_headers()
            self.wfile.write(content)

    do_GET = do_POST = do_PUT = do_DELETE = relay


class Gateway(http.server.ThreadingHTTPServer):
    def __init__(self, real, on_request):
        super().__init__(("127.0.0.1", 0), Relay)
        self.real, self.on_request, self.lock = real.removeprefix("http://"), on_request, threading.Lock()
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.spoil()
        threading.Thread(target=self.serve_forever, args=(0.05,), daemon=True).start()

    def handle_error(self, request, client_address):
        """The agent ends while its claim is open."""
        if not isinstance(sys.exc_info()[1], ConnectionError):
            super().handle_error(request, client_address)

    def spoil(self, rule=lambda call: None):
        """`rule` returns the fault of a call, or None. The calls are counted anew."""
        with self.lock:
            self.rule, self.calls = rule, []

    def spoil_one(self, chosen, fault, later=None):
        self.spoil(lambda call: fault if call == chosen else later if chosen in self.calls else None)

    def fault_of(self, name):
        with self.lock:
            self.calls.append(Call(name, 1 + sum(call.name == name for call in self.calls)))
            return self.rule(self.calls[-1])


class GatewayTest(programs.ProgramTest):
    """sbctl calls through `gateway`, and the agent through `agents_gateway`. Each request is approved at once, and listed in `requests`."""

    def setUp(self):
        super().setUp()
        self.start_server()
        self.real, self.requests, self.token = self.url, [], None
        self.token = self.ask("/auth/login", {key: self.people["approver"][key] for key in ("email", "password")})["token"]
        self.gateway, self.agents_gateway = Gateway(self.real, self.approve), Gateway(self.real, self.approve)
        for each in (self.gateway, self.agents_gateway):
            self.addCleanup(each.server_close)
            self.addCleanup(each.shutdown)
        self.url, self.file = self.gateway.url, f"{self.folder}/.env"
        self.log_in("admin")
        for name in ("db", "other"):
            self.write_secret(name, VALUES)
        self.start_agent(SB_CLUSTER_NAME="files")
        wait_for(lambda: "other" in self.sbctl("admin", "secrets"), "the agent has listed its secrets")

    def home_of(self, person, **more):
        return super().home_of(person, **{**more, **({"SB_CP_ENDPOINT": self.agents_gateway.url} if person == "agent" else {})})

    def ask(self, path, body=None):
        """Calls the server directly, as the approver."""
        headers = {"Content-Type": "application/json", **({"Authorization": f"Bearer {self.token}"} if self.token else {})}
        request = urllib.request.Request(f"{self.real}/api/v1{path}", None if body is None else json.dumps(body).encode(), headers)
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(request, timeout=DEADLINE_SECONDS) as response:
            return json.load(response)

    def approve(self, request):
        if request not in self.requests:
            self.requests.append(request)
            self.ask(f"/requests/{request}/approve", {})

    def end_of(self, request):
        return wait_for(lambda: (now := self.ask(f"/requests/{request}"))["status"] != "approved" and now, "the request ends")

    def attempt(self, line, typed=""):
        return sbctl(*line.split(), env=self.home_of("admin", SB_SERVER=self.url), typed=typed, code=None)

    def check(self, run, code, *messages):
        self.assertEqual(run.returncode, code, run)
        for text in messages:
            self.assertIn(text, run.stderr)

    def ready_read(self, *more):
        """Returns the ID of a read that an agent has ended."""
        self.gateway.spoil()
        return self.end_of(self.sbctl_json("admin", "request", "read", "file", "db", "--reason", "test", *more)["id"])["id"]
