"""A fixture with a database, and servers of today or of a release on it."""

import http.client
import json
import os
import subprocess
import tempfile
import time
import unittest

from deadline import DEADLINE_SECONDS, PATIENT_SERVER
from programs import free_port
from released.builds import LAST_RELEASE, programs_of, skip_without

SOURCE = os.environ["SB_SOURCE_DIR"]
NEW = os.environ["SB_BINARY_DIR"]
PASSWORD = "a password of the tests"


def built_release():
    """Returns the folder with the programs of the last release. It builds them unless SB_RELEASED_BINARY_DIR names that folder."""
    if "SB_RELEASED_BINARY_DIR" in os.environ:
        return os.environ["SB_RELEASED_BINARY_DIR"]
    skip_without(LAST_RELEASE)
    return programs_of(LAST_RELEASE)


def wait_for(condition, what, seconds=DEADLINE_SECONDS):
    end = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > end:
            raise TimeoutError(what)
        time.sleep(0.05)


def call(port, method, path, token=None, body=None, headers=None):
    """Returns the status and the body, or 0 and the reason if no response came."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=DEADLINE_SECONDS)
    headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {}) | (headers or {})
    try:
        connection.request(method, path, json.dumps(body) if body is not None else None, headers)
        response = connection.getresponse()
        return response.status, response.read()
    except OSError as error:
        return 0, repr(error).encode()
    finally:
        connection.close()


class DatabaseTest(unittest.TestCase):
    """A test with an empty database. `ask` calls the server that was started last, with the `headers` of a caller."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()  # pylint: disable=consider-using-with
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.host = os.environ["SB_TEST_POSTGRES"]
        self.database = self.create_database("upgraded")
        self.sql("DO $$ BEGIN CREATE ROLE upgraded_app LOGIN; EXCEPTION WHEN duplicate_object OR unique_violation THEN NULL; END $$")
        self.servers, self.headers, self.port = {}, {}, None

    def create_database(self, prefix):
        name = f"{prefix}_{os.getpid()}"
        self.sql(f"CREATE DATABASE {name}", "postgres")
        self.addCleanup(self.sql, f"DROP DATABASE {name} WITH (FORCE)", "postgres")
        return name

    def psql(self, database=None):
        return ["psql", "-XqAt", "-v", "ON_ERROR_STOP=1", "-h", self.host, "-U", "sb_owner", "-d", database or self.database]

    def sql(self, text, database=None):
        done = subprocess.run(self.psql(database), input=text, check=False, capture_output=True, encoding="utf-8")
        self.assertEqual(done.returncode, 0, done.stderr)
        return done.stdout.strip()

    def dump(self, *options, database=None):
        """Returns a dump without pg_dump's comments and the lines that depend on its version."""
        text = subprocess.run(["pg_dump", "--no-owner", "--no-privileges", "-h", self.host, "-U", "sb_owner", *options, database or self.database],
                              check=True, stdout=subprocess.PIPE, encoding="utf-8").stdout
        return "".join(line for line in text.splitlines(True) if not line.startswith(("--", "\\restrict", "\\unrestrict", "SET transaction_timeout")))

    def move_times(self, interval):
        """Adds the SQL `interval` to every time in the database. A negative one lets time pass."""
        self.sql(f"""SET session_replication_role = replica;
                     SELECT format('UPDATE %I SET %s', table_name, string_agg(format('%1$I = %1$I + %2$L', column_name, {interval}), ', '))
                     FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
                     WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND udt_name = 'timestamptz' GROUP BY table_name \\gexec""")

    def url(self, role):
        return f"postgresql://{role}@/{self.database}?connect_timeout={DEADLINE_SECONDS}&host={self.host}"

    def run_server(self, programs, *arguments, typed=None):
        """Returns its output."""
        return subprocess.run([f"{programs}/sb-server", *arguments], env={"PATH": os.environ["PATH"], "DATABASE_URL": self.url("sb_owner")},
                              input=typed, encoding="utf-8", check=True, stdout=subprocess.PIPE).stdout

    def migrate(self, programs):
        return self.run_server(programs, "migrate", "--app-role", "upgraded_app")

    def install(self, programs, roles=("admin", "approver", "developer")):
        """Creates the tables, and a user for each role."""
        self.migrate(programs)
        for role in roles:
            self.run_server(programs, "user", "add", "--email", f"{role}@example.org", "--role", role, "--password-stdin", typed=PASSWORD + "\n")

    def start_process(self, command, log_name, environment):
        log = open(f"{self.folder}/{log_name}.log", "ab")  # pylint: disable=consider-using-with
        self.addCleanup(log.close)
        process = subprocess.Popen(command, stdout=log, stderr=log, env={"PATH": os.environ["PATH"], **environment})
        self.addCleanup(process.wait)
        self.addCleanup(process.kill)
        return process

    def start(self, programs, port=None, **settings):
        """Starts a server, and returns its port."""
        port = port or free_port()
        self.servers[port] = self.start_process([f"{programs}/sb-server", "serve"], port, {
            "SB_ENV": "dev", "DATABASE_URL": self.url("upgraded_app"), "API_ADDR": f"127.0.0.1:{port}", "SB_PUBLIC_URL": "https://broker.example.org",
            "SB_JWT_SECRET": "0123456789abcdef0123456789abcdef", "SB_WRAP_MASTER_KEY": "AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=",
            "SB_TRUSTED_PROXIES": "127.0.0.1", "SB_LOGIN_RATE": "100000", **PATIENT_SERVER, **settings})
        wait_for(lambda: call(port, "GET", "/readyz")[0] == 200, f"the server on port {port} is ready")
        self.port = port
        return port

    def stop(self, port):
        self.servers[port].terminate()
        self.servers[port].wait(DEADLINE_SECONDS)

    def start_agent(self, programs, agent):
        """Starts an agent for the files in the folder `secrets`."""
        os.makedirs(f"{self.folder}/secrets", exist_ok=True)
        return self.start_process([f"{programs}/sb-agent"], "agent", {
            "SB_CP_ENDPOINT": f"http://127.0.0.1:{self.port}", "SB_INSECURE_TRANSPORT": "true", "SB_AGENT_ID": agent["id"],
            "SB_AGENT_SECRET": agent["agent_secret"], "SB_AGENT_PRIVATE_KEY_FILE": f"{self.folder}/agent.key",
            "SB_FILE_ROOT": f"{self.folder}/secrets", "SB_LOCAL_ADDR": "127.0.0.1:0"})

    def secret(self, name):
        with open(f"{self.folder}/secrets/{name}.json", encoding="utf-8") as stored:
            return json.load(stored)

    def ask(self, expected, who, route, body=None, headers=None):
        method, path = route.split(" ")
        status, text = call(self.port, method, f"/api/v1{path}", None, body, self.headers.get(who, {}) | (headers or {}))
        self.assertEqual(status, expected, f"{route}: {text!r}")
        return json.loads(text) if text else None

    def log_in(self, *names):
        for name in names:
            login = self.ask(200, None, "POST /auth/login", {"email": f"{name}@example.org", "password": PASSWORD})
            self.headers[name] = {"Authorization": f"Bearer {login['token']}"}

    def create_agent(self, provider):
        """Returns a new agent, which `ask` knows by the name of its provider."""
        agent = self.ask(201, "admin", "POST /agents", {"name": provider, "scope": {"provider_type": provider}})
        self.headers[provider] = {"X-Agent-Secret": agent["agent_secret"]}
        return {"id": agent["id"], "agent_secret": agent["agent_secret"]}

    def edit_workflow(self, **changes):
        workflow = self.ask(200, "admin", "GET /workflows")[0]
        self.ask(204, "admin", f"PUT /workflows/{workflow['id']}", workflow | changes)

    def grant(self, name, role, **more):
        user, role_id = self.sql(f"SELECT u.id, r.id FROM users u, roles r WHERE email = '{name}@example.org' AND r.name = '{role}'").split("|")
        self.ask(201, "admin", "POST /user-roles", {"user_id": user, "role_id": role_id, **more})

    def submit(self, secret, **more):
        body = {"target_provider_type": "file", "target_secret_ref": secret, "justification": "test", **more}
        return self.ask(201, "developer", "POST /requests" + ("/read" if "target_keys" in body else ""), body)["id"]

    def approve(self, request):
        self.ask(200, "approver", f"POST /requests/{request}/approve", {})
        return request

    def status_of(self, request):
        return self.sql(f"SELECT status FROM access_requests WHERE id = '{request}'")

    def wait_until_executed(self, *requests):
        for request in requests:
            wait_for(lambda request=request: self.status_of(request) not in ("pending", "approved"), f"{request} has ended")
            self.assertEqual(self.status_of(request), "executed")
