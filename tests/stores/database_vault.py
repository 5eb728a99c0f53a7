"""A fake of Vault's database engine for a real PostgreSQL. It responds as OpenBao 2.7 and Vault 2.0 do to the calls that we make.

As a script, it is the `bao` command for that fake, and knows the commands in docs/database-users.md.
"""

import datetime
import fnmatch
import http.server
import json
import os
import re
import secrets
import sys
import threading
import time
import urllib.request

from harness import run

ROOT = "root"
FOREVER = float("inf")


class Refusal(Exception):
    """The arguments are a status and a message."""


def seconds_in(duration):
    return int(duration[:-1]) * {"s": 1, "m": 60, "h": 3600}[duration[-1]]


class DatabaseVault:
    def __init__(self, postgres):
        self.postgres, self.token = postgres, ROOT
        self.written, self.policies, self.tokens, self.leases = {}, {}, {}, {}
        self.lock, self.stopping = threading.Lock(), threading.Event()
        vault = self

        class Handler(http.server.BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def respond(self):
                body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "{}")
                status, response = vault.call(self.command, self.path.removeprefix("/v1/"), body, self.headers["X-Vault-Token"])
                text = b"" if response is None else json.dumps(response).encode()
                self.send_response(status)
                self.send_header("Content-Length", str(len(text)))
                self.end_headers()
                self.wfile.write(text)

            do_GET = do_PUT = do_POST = respond

            def log_message(self, *_):
                pass

        self.server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server.server_port}"
        for work in (self.server.serve_forever, self.revoke_expired):
            threading.Thread(target=work, daemon=True).start()

    def stop(self):
        self.stopping.set()
        self.server.shutdown()
        self.server.server_close()

    def call(self, method, path, body=None, token=ROOT):
        with self.lock:
            try:
                if token != ROOT:
                    self.check_policy(method, path, body or {}, token)
                response = self.route(path, body or {}, token)
                return 204 if response is None else 200, response
            except Refusal as refusal:
                return refusal.args[0], {"errors": list(refusal.args[1:])}

    def check_policy(self, method, path, body, token):
        holder = self.tokens.get(token, {"end": 0})
        if holder["end"] > time.time():
            if path == "auth/token/lookup-self" or path.startswith("sys/internal/ui/mounts/"):
                return
            capability = "list" if path.endswith("?list=true") else "read" if method == "GET" else "update"
            for pattern, rule in re.findall(r'(?ms)^path "(.*?)" \{(.*?)\}$(?!\n\})', self.policies[holder["policy"]]):
                if not fnmatch.fnmatchcase(path.partition("?")[0], pattern) or f'"{capability}"' not in rule:
                    continue
                allowed = {name: json.loads(values) or ["*"] for name, values in re.findall(r'"(\w+)" = (\[.*?\])', rule)}
                if not allowed or all(any(fnmatch.fnmatchcase(str(body[name]), value) for value in allowed.get(name, [])) for name in body):
                    return
        raise Refusal(403, "permission denied")

    def route(self, path, body, token):
        if path == "command":
            return {"output": self.command(**body)}
        if path == "auth/token/lookup-self":
            return {"data": {"ttl": 0}}
        if path == "sys/internal/ui/mounts/database":
            return {"data": {"type": "database", "path": "database/", "accessor": "database_1"}}
        if path == "database/roles?list=true":
            return {"data": {"keys": [name.rpartition("/")[2] for name in self.written if name.startswith("database/roles/")]}}
        if path == "auth/token/revoke-self":
            self.tokens[token]["end"] = 0
            return None
        if path == "sys/leases/lookup":
            if body["lease_id"] not in self.leases:
                raise Refusal(400, "invalid lease")
            return {"data": {"id": body["lease_id"]}}
        for prefix, action in (("auth/token/create/", self.create_token), ("database/creds/", self.create_user),
                               ("sys/leases/renew/", self.renew), ("sys/leases/revoke/", self.revoke)):
            if path.startswith(prefix):
                return action(path.removeprefix(prefix), body, token)
        raise Refusal(404, "unsupported path")

    def command(self, words, typed):
        options = {name: typed if value == "-" else value for name, _, value in (word.partition("=") for word in words)}
        if words[:2] == ["write", "-force"] and "/rotate-root/" in words[2]:
            connection, password = self.written[words[2].replace("rotate-root", "config")], secrets.token_hex()
            self.run_sql(f"ALTER ROLE CURRENT_USER PASSWORD '{password}'", connection, 500)
            connection["password"] = password
        elif words[0] == "write":
            self.written[words[1]] = options
        elif words[:2] == ["policy", "write"]:
            self.policies[words[2]] = typed
        elif words[:2] == ["token", "create"]:
            return self.issue_token(policy=options["-policy"], end=FOREVER)
        elif words != ["secrets", "enable", "database"]:
            raise Refusal(400, "unknown command")
        return ""

    def issue_token(self, **facts):
        token = secrets.token_hex()
        self.tokens[token] = facts
        return token

    def create_token(self, name, body, _):
        role = self.written[f"auth/token/roles/{name}"]
        ttl = min(seconds_in(body["explicit_max_ttl"]), seconds_in(role["token_explicit_max_ttl"]))
        if body.get("policies", [role["allowed_policies"]]) != [role["allowed_policies"]]:
            raise Refusal(400, "token policies must be subset of the role's allowed policies")
        token = self.issue_token(policy=role["allowed_policies"], end=time.time() + ttl, name=body["display_name"])
        return {"auth": {"client_token": token, "lease_duration": ttl, "orphan": role["orphan"] == "true", "token_type": "service"}}

    def execute(self, statements, lease, status):
        expiry = datetime.datetime.fromtimestamp(lease["end"] + 5, datetime.UTC)
        for name, value in (("name", lease["username"]), ("password", lease["password"]), ("expiration", str(expiry))):
            statements = statements.replace("{{" + name + "}}", value)
        self.run_sql(statements, self.written[f"database/config/{lease['role']['db_name']}"], status)

    def run_sql(self, statements, connection, status):
        done = run([*self.postgres.psql(), "-1", "-f", "-"], self.postgres.login(connection), typed=statements, code=None)
        if done.returncode == 2:
            raise Refusal(status, "failed to connect to `user=openbao database=shop`: dial error")
        if done.returncode:
            raise Refusal(status, f"failed to execute query: {done.stderr}")

    def create_user(self, name, _, token):
        role = self.written.get(f"database/roles/{name}")
        if not role:
            raise Refusal(400, f"unknown role: {name}")
        user = {"username": f"{self.tokens[token]['name']}-{secrets.token_hex(4)}", "password": secrets.token_hex()}
        lease = {**user, "role": role, "token": token, "end": time.time() + seconds_in(role["max_ttl"]), "retry": 0}
        self.execute(role["creation_statements"], lease, 500)
        lease_id = f"database/creds/{name}/{secrets.token_hex(12)}"
        self.leases[lease_id] = lease
        return {"lease_id": lease_id, "lease_duration": seconds_in(role["max_ttl"]), "data": user}

    def renew(self, lease_id, body, _):
        lease = self.leases[lease_id]
        lease["end"] = min(lease["end"], time.time() + body["increment"])
        duration = round(lease["end"] - time.time())
        self.execute("""ALTER ROLE "{{name}}" VALID UNTIL '{{expiration}}'""", lease, 400)
        return {"lease_id": lease_id, "lease_duration": duration}

    def revoke(self, lease_id, *_):
        if lease := self.leases.get(lease_id):
            self.execute(lease["role"]["revocation_statements"], lease, 400)
            del self.leases[lease_id]

    def revoke_expired(self):
        while not self.stopping.wait(0.2):
            with self.lock:
                for lease_id, lease in list(self.leases.items()):
                    if max(lease["retry"], min(lease["end"], self.tokens[lease["token"]]["end"])) <= time.time():
                        try:
                            self.revoke(lease_id)
                        except Refusal:
                            lease["retry"] = time.time() + 10


if __name__ == "__main__":
    request = {"words": sys.argv[1:], "typed": sys.stdin.read() if any(word.rpartition("=")[2] == "-" for word in sys.argv) else ""}
    with urllib.request.urlopen(urllib.request.Request(f"{os.environ['BAO_ADDR']}/v1/command", json.dumps(request).encode(),
                                                       {"X-Vault-Token": ROOT})) as reply:
        print(json.load(reply)["output"], end="")
