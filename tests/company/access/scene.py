"""One run's server, and the ways in which steps and judges act on it."""

import contextlib
import json
import os
import shlex
import subprocess
import tempfile
import threading
from typing import NamedTuple

from access.model import CREATED_ROLES, FOLDERS, KNOWN_SECRETS, NAMES, REQUESTER, SERVICE, WITH_PASSWORD, Model, address
from access.provider import Provider
from harness import BIN, DEADLINE_SECONDS, PASSWORD, Database, ProgramError
from server import CompanyServer

# Nothing calls these two addresses. They only stand in links and tokens.
PUBLIC_URL, PIPELINE_ISSUER = "https://broker.invalid", "https://ci.invalid"
SETTINGS = {"SB_PUBLIC_URL": PUBLIC_URL, "SB_LOGIN_RATE": "1000000", "SB_WORKER_DISCOVER_INTERVAL": "1h", "DATABASE_MAX_CONNS": "10",
            "SB_WORKER_NOTIFICATIONS_INTERVAL": "1h", "SB_WORKER_REQUESTS_EXPIRED_INTERVAL": "1h"}
# So many that everybody can vote on the same request.
APPROVALS = 5
# PASSWORD with the least work that Argon2 allows. The judges log in after every step.
CHEAP_HASH = "$argon2id$v=19$m=8,t=1,p=1$teDyir7NoySoAwW2xu+Jng$mw/fmyxy0S0igl8iP0jCi4pVnPoSlFxlvwQnfuWvEbk"


def cheapen_passwords(database):
    """Makes PASSWORD the password of all who have one."""
    database.sql(f"UPDATE users SET password_hash = '{CHEAP_HASH}' WHERE password_hash <> ''")


def bearer(secret):
    return {"Authorization": f"Bearer {secret}"}


@contextlib.contextmanager
def agreeing_terminal():
    """Yields a standard input and output at which somebody answers each question with yes."""
    def agree():
        shown = b""
        # The read fails once nobody has the terminal open.
        with contextlib.suppress(OSError):
            while more := os.read(keyboard, 4096):
                shown += more
                if shown.lower().endswith(b"[y/n] "):
                    os.write(keyboard, b"y\n")

    keyboard, terminal = os.openpty()
    person = threading.Thread(target=agree)
    person.start()
    try:
        yield {"stdin": terminal, "stdout": terminal}
    finally:
        os.close(terminal)
        person.join()
        os.close(keyboard)


def connect_store(server):
    # One heartbeat makes the store known, which `protect` needs.
    agent = server.ask("admin", "POST /agents", {"name": "files"})
    secrets = {"provider_type": "file", "cluster_name": "", "items": [{"secret_ref": secret} for secret in KNOWN_SECRETS]}
    for route, body in (("heartbeat", {"stores": [{"provider_type": "file"}]}), ("secrets/bulk", secrets)):
        status, response = server.call({"X-Agent-Secret": agent["agent_secret"]}, f"POST /agents/{agent['id']}/{route}", body)
        if status >= 300:
            raise ProgramError(f"The agent's {route} was refused: {response}")


class Foundation:
    """The provider, and the database from which each run starts: accounts without roles, one store, and an environment for each folder."""

    def __init__(self):
        self.provider, self.database, self.tokens = Provider(), Database(), {}
        self.database.run_command("migrate")
        for name in ("admin", *WITH_PASSWORD):
            self.database.add_user(address(name), "admin")
        cheapen_passwords(self.database)
        # A new installation, with only its first accounts.
        self.empty_database = Database(self.database)
        with tempfile.TemporaryDirectory() as folder:
            server = CompanyServer(self.database, folder, self.tokens, SETTINGS)
            server.start()
            try:
                login = server.call({}, "POST /auth/login", {"email": address("admin"), "password": PASSWORD})[1]
                self.tokens["admin"] = login["token"]
                self.furnish(server, login["user"]["id"])
            finally:
                server.kill()

    @staticmethod
    def furnish(server, admin_id):
        def ask(route, body=None):
            return server.ask("admin", route, body)
        for grant in ask("GET /user-roles"):
            if grant["user_id"] != admin_id:
                ask(f"DELETE /user-roles/{grant['id']}")
        ask("POST /users", {"email": address(SERVICE), "kind": "service"})
        for role, permissions in CREATED_ROLES.items():
            ask("POST /roles", {"name": role, "description": role, "permissions": sorted(permissions)})
        requester = ask("POST /users", {"email": address(REQUESTER), "kind": "service"})["id"]
        ask("POST /user-roles", {"user_id": requester, "role_id": next(role["id"] for role in ask("GET /roles") if role["name"] == "developer")})
        server.tokens[REQUESTER] = ask(f"POST /users/{requester}/tokens", {"name": "trials", "expires_in_seconds": 86400})["token"]
        for workflow in ask("GET /workflows"):
            ask(f"PUT /workflows/{workflow['id']}", workflow | {"min_approvers": APPROVALS})
        connect_store(server)
        for folder, kind in zip(FOLDERS, ("other", "prod")):
            project = ask("POST /projects", {"name": folder.split("/")[0]})
            environment = ask("POST /environments", {"project_id": project["id"], "name": "prod", "type": kind})
            ask(f"PUT /environments/{environment['id']}/targets", {"targets": [{"provider_type": "file", "secret_ref_prefix": folder}]})


class CommandResult(NamedTuple):
    is_done: bool
    output: str
    # Standard output and standard error.
    text: str


class Scene(contextlib.ExitStack):
    """Records the commands of the steps, and their output, in `transcript`."""

    def __init__(self, foundation, style, transcript):
        super().__init__()
        self.foundation, self.provider, self.model, self.transcript = foundation, foundation.provider, Model(style), transcript
        self.folder = self.server = None
        # The latest trials of the fourth judge, once it works.
        self.trials = None

    def open(self):
        self.start_server(self.foundation.database, self.foundation.tokens)

    def open_empty(self):
        """Starts a new installation that has only the store. The administrator also makes the requests of the trials."""
        self.start_server(self.foundation.empty_database, {})
        token = self.call({}, "POST /auth/login", {"email": address("admin"), "password": PASSWORD})["token"]
        self.server.tokens |= {"admin": token, REQUESTER: token}
        connect_store(self.server)

    def start_server(self, template, tokens):
        self.folder = self.enter_context(tempfile.TemporaryDirectory())
        database = Database(template)
        self.callback(database.drop)
        self.server = CompanyServer(database, self.folder, tokens, SETTINGS | (self.provider.settings if self.model.has_provider else {}))
        self.server.start()
        self.callback(self.server.kill)

    def note(self, text):
        self.transcript.append(f"# {text}")

    def admin(self, route, body=None):
        return self.server.ask("admin", route, body)

    def write(self, name, text):
        with open(os.open(f"{self.folder}/{name}", os.O_WRONLY | os.O_CREAT | os.O_TRUNC, 0o600), "w", encoding="utf-8") as file:
            file.write(text)
        return name

    def run_sbctl(self, arguments, person=None, typed="", at_terminal=False):
        settings = {"SB_SERVER": self.server.url, "HOME": self.folder, "XDG_RUNTIME_DIR": self.folder, "LC_ALL": "C.UTF-8",
                    "SB_TOKEN_FILE": self.write("login", person.login if person else self.server.tokens["admin"])}
        try:
            with agreeing_terminal() if at_terminal else contextlib.nullcontext({"input": typed, "stdout": subprocess.PIPE}) as streams:
                return subprocess.run([f"{BIN}/sbctl", *arguments], env=settings, cwd=self.folder, **streams, stderr=subprocess.PIPE,
                                      encoding="utf-8", timeout=DEADLINE_SECONDS, check=False)
        except subprocess.TimeoutExpired as error:
            raise ProgramError("sbctl hangs.") from error

    def sbctl(self, *arguments, person=None, typed="", may_refuse=False, at_terminal=False):
        """Runs the command as the administrator, or with the login of `person`. With `may_refuse`, it may find an object in the wrong state."""
        redirection = f" <<< {shlex.quote(typed)}" if typed else ""
        self.transcript.append(f"{person.name if person else 'admin'}$ sbctl {shlex.join(arguments)}{redirection}")
        ended = self.run_sbctl(arguments, person, typed, at_terminal)
        text = (ended.stdout or "") + ended.stderr
        self.transcript.extend(f"    {line}" for line in (ended.stderr if "json" in arguments else text).splitlines())
        # For `apply`, that is an error in the file.
        refusal = 2 if arguments[0] == "apply" else 6
        if ended.returncode not in ((0, refusal) if may_refuse else (0,)):
            raise ProgramError(f"sbctl has exited with {ended.returncode}: {text}")
        return CommandResult(ended.returncode == 0, ended.stdout, text)

    def sbctl_json(self, *arguments, **options):
        return json.loads(self.sbctl(*arguments, "-o", "json", **options).output)

    def call(self, headers, route, body=None):
        status, response = self.server.call(headers, route, body)
        if status >= 300:
            raise ProgramError(f"{route} was refused: {response}")
        return response

    def scim(self, method, path, body=None):
        return self.call(bearer(self.model.scim_token), f"{method} /scim/v2/{path}", body)

    def scim_patch(self, path, operation):
        self.scim("PATCH", path, {"schemas": ["urn:ietf:params:scim:api:messages:2.0:PatchOp"], "Operations": [operation]})

    def scim_group(self, group):
        """Returns the group as it truly is, in SCIM's words."""
        model = self.model
        return ({"schemas": ["urn:ietf:params:scim:schemas:core:2.0:Group"], "displayName": model.group_names[group],
                 "members": [{"value": person.scim_id} for person in model.scim_users if group in person.groups]}
                | ({} if model.style == NAMES else {"externalId": model.label_in_scim(group)}))

    def log_in_by_password(self, person):
        """Like the other logins, returns the token and the reason for a refusal, one of which is None."""
        return self.log_in("login", {"email": address(person.name), "password": PASSWORD})

    def log_in_as_pipeline(self):
        token = self.provider.sign({"iss": PIPELINE_ISSUER, "aud": PUBLIC_URL, "sub": "deploy"})
        return self.log_in("trust-login", {"email": address(SERVICE), "token": token})

    def log_in_by_provider(self, person, labels):
        claims = {"sub": person.name, "email": address(person.name)} | ({} if labels is None else {"groups": labels})
        return self.provider.log_in(self.server, claims, PASSWORD if person.has_password and not person.is_linked else None)

    def log_in(self, route, body):
        status, response = self.server.call({}, f"POST /auth/{route}", body)
        return (response["token"], None) if status == 200 else (None, str(response))
