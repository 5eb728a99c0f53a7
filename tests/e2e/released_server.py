"""A fixture with a database, and servers of today or of a release on it."""

import json
import os
import tempfile
import unittest

from harness import BIN, PASSWORD, PATIENT_SERVER, Database, Server, call, free_port, kill, run, start, wait_for
from released.builds import LAST_RELEASE, programs_of, skip_without

# Today's programs, as opposed to those of a release.
NEW = BIN


def built_release():
    """Returns the folder with the programs of the last release. It builds them unless SB_RELEASED_BINARY_DIR names that folder."""
    if "SB_RELEASED_BINARY_DIR" in os.environ:
        return os.environ["SB_RELEASED_BINARY_DIR"]
    skip_without(LAST_RELEASE)
    return programs_of(LAST_RELEASE)


class DatabaseTest(unittest.TestCase):
    """A test with an empty database. `ask` calls the server that was started last, with the `headers` of a caller."""

    def setUp(self):
        folder = tempfile.TemporaryDirectory()  # pylint: disable=consider-using-with
        self.addCleanup(folder.cleanup)
        self.folder = folder.name
        self.database = self.create_database()
        self.sql("DO $$ BEGIN CREATE ROLE upgraded_app LOGIN; EXCEPTION WHEN duplicate_object OR unique_violation THEN NULL; END $$")
        self.servers, self.headers, self.port = {}, {}, None

    def create_database(self):
        database = Database()
        self.addCleanup(database.drop)
        return database

    def sql(self, text):
        return self.database.sql(text)

    def dump(self, *options, database=None):
        """Returns a dump without pg_dump's comments and the lines that depend on its version."""
        text = run(["pg_dump", "--no-owner", "--no-privileges", *options, (database or self.database).url()]).stdout
        return "".join(line for line in text.splitlines(True) if not line.startswith(("--", "\\restrict", "\\unrestrict", "SET transaction_timeout")))

    def move_times(self, interval):
        """Adds the SQL `interval` to every time in the database. A negative one lets time pass."""
        self.sql(f"""SET session_replication_role = replica;
                     SELECT format('UPDATE %I SET %s', table_name, string_agg(format('%1$I = %1$I + %2$L', column_name, {interval}), ', '))
                     FROM information_schema.columns JOIN information_schema.tables USING (table_schema, table_name)
                     WHERE table_schema = 'public' AND table_type = 'BASE TABLE' AND udt_name = 'timestamptz' GROUP BY table_name \\gexec""")

    def migrate(self, programs):
        return self.database.run_command("migrate", "--app-role", "upgraded_app", programs=programs)

    def install(self, programs, roles=("admin", "approver", "developer")):
        """Creates the tables, and a user for each role."""
        self.migrate(programs)
        for role in roles:
            self.database.add_user(f"{role}@example.org", role, programs)

    def start_process(self, command, log_name, environment):
        process = start(command, environment, f"{self.folder}/{log_name}.log")
        self.addCleanup(kill, process)
        return process

    def start_server(self, programs, port, settings):
        server = Server(self.folder, programs=programs, port=port, name=f"server-{port}")
        server.serve(self.database.url("upgraded_app"), {
            "SB_PUBLIC_URL": "https://broker.example.org", "SB_LOGIN_RATE": "100000", **PATIENT_SERVER, **settings})
        self.addCleanup(server.kill)
        self.servers[port], self.port = server, port
        return server

    def start(self, programs, port=None, **settings):
        """Starts a server that trusts a proxy on loopback, waits until it is ready, and returns its port."""
        self.start_server(programs, port or free_port(), {"SB_TRUSTED_PROXIES": "127.0.0.1", **settings}).wait_until_ready()
        return self.port

    def stop(self, port):
        self.servers[port].stop()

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
        status, text = call(method, f"http://127.0.0.1:{self.port}/api/v1{path}", body, self.headers.get(who, {}) | (headers or {}))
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
