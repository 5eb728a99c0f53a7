"""The large company with a PostgreSQL that logs its plans, and the calls that the steps make in it."""

import http.client
import json
import os
import re
import socket
from collections import namedtuple

import company_rows
from harness import DEADLINE_SECONDS, PATIENT_SERVER, ProgramError, psql, run
from load import encode
from plan_judge import plans_in
from processes import RESTING
from visit import Visit

API = "/api/v1/"
# With them, reading all grants or all memberships is above the judge's limit.
CROWD = 5500
# The fewest connections leave the server one worker for calls, so all rounds reach the same prepared statements.
SETTINGS = RESTING | PATIENT_SERVER | {"DATABASE_MAX_CONNS": "11", "SB_GITOPS_ENABLED": "true", "SB_OUTBOUND_ALLOW": "127.0.0.1/32",
                                       "SB_JOB_LEASE": "15m", "SB_WORKER_AGENTS_STALE_AFTER": "24h"}
Step = namedtuple("Step", "play is_repeated needs_large_company", defaults=(False, False))
STEPS = []


def repeated(play):
    """Adds a step that is played in each round."""
    STEPS.append(Step(play, is_repeated=True))
    return play


def once(play):
    """Adds a step that is costly, or that cannot be repeated."""
    STEPS.append(Step(play))
    return play


def at_scale(play):
    """Adds a step that is played once, and only repeats the operations of other steps with more data."""
    STEPS.append(Step(play, needs_large_company=True))
    return play


def bearer(token):
    return {"Authorization": "Bearer " + token}


class Stage(Visit):
    """As a Visit, it also plays the daily scenarios of the benchmarks, but measures no time."""

    def __init__(self, company, provider, crowd=CROWD):
        super().__init__(company)
        self.server, self.provider = company.server, provider
        self.admin = company.staff["admin"].headers
        # The daily scenarios have the first store.
        self.team = company.teams[company_rows.TEAMS_PER_STORE + 1]
        # The method and path of each call that has succeeded.
        self.calls = set()
        self.log_offset = 0
        self.sql(f"""
            {company_rows.FUNCTIONS}
            CREATE TEMP TABLE crowd AS
                SELECT pg_temp.id('crowd', n) AS id, 'crowd' || n || '@example.org' AS email, n % {len(company.teams)} AS team
                FROM generate_series(0, {crowd} - 1) n;
            INSERT INTO users (id, email) SELECT id, email FROM crowd;
            INSERT INTO scim_users (id, user_id, external_id, user_name, email, active) SELECT id, id, id, email, email, true FROM crowd;
            INSERT INTO user_identities (user_id, issuer, subject, external_id, groups) SELECT id, '{provider.issuer}', id, id, '[]' FROM crowd;
            INSERT INTO user_roles (user_id, role_id, scope)
                SELECT id, :'developer', scope FROM crowd, unnest(ARRAY[jsonb_build_object('project_id', pg_temp.id('project', team)),
                                                                        jsonb_build_object('secret_ref_prefix', pg_temp.folder(team))]) scope;
            -- Otherwise each change would start a rollout of every application.
            UPDATE gitops_app_mappings SET secret_ref_prefix = '{self.team.secrets["dev"][-1].ref}';
            VACUUM ANALYZE users, scim_users, user_identities, user_roles""")
        self.roles = {role["name"]: role["id"] for role in self.api("GET roles")}
        self.document = self.api("GET openapi.json")
        operations = (f"{method.upper()} {path}" for path, methods in self.document["paths"].items() for method in methods)
        # `users/me` is not `users/{id}`.
        self.patterns = {each: re.compile(re.sub(r"\{\w+\}", "[^/]+", each)) for each in sorted(operations, key=lambda each: each.count("{"))}

    def operation_of(self, method, path):
        return next(each for each, pattern in self.patterns.items() if pattern.fullmatch(f"{method} {path}"))

    def unplayed(self):
        """Returns the operations of the API that have had no successful call."""
        return set(self.patterns) - {self.operation_of(*call) for call in self.calls}

    def log_plans(self):
        settings = {"autovacuum": "off", "fsync": "off", "session_preload_libraries": "auto_explain", "auto_explain.log_min_duration": "1",
                    "auto_explain.log_analyze": "on", "auto_explain.log_nested_statements": "on", "auto_explain.log_timing": "off",
                    "auto_explain.log_format": "json"}
        self.sql("LOAD 'auto_explain';" + "".join(f"ALTER SYSTEM SET {name} = '{value}';" for name, value in settings.items())
                 + "SELECT pg_reload_conf()")
        # Only new connections load the library.
        self.server.restart()

    def new_plans(self):
        with open(os.path.join(self.server.directory, "data/postgres/log"), "rb") as log:
            log.seek(self.log_offset)
            plans, rest = plans_in(log.read())
            self.log_offset = log.tell() - len(rest)
        return plans

    def sql(self, statements):
        """Runs statements of the test, which the judge does not see."""
        return psql(self.server.owner, "SET auto_explain.log_min_duration = -1;\n" + statements)

    def name(self):
        return f"new-{next(self.turns)}"

    def wait_for_response(self, connection):
        """Lets a subclass watch the server during a call."""

    def send(self, call, reads_body):
        with socket.create_connection(("127.0.0.1", self.company.port), DEADLINE_SECONDS) as connection:
            connection.sendall(call)
            self.wait_for_response(connection)
            with http.client.HTTPResponse(connection) as response:
                response.begin()
                return response, response.read() if reads_body else b""

    def exchange(self, call, reads_body=True):
        """Returns the headers and the body of the response. A refusal ends the step."""
        method, target = call[:call.index(b" HTTP/")].decode().split(" ")
        response, body = self.send(call, reads_body)
        if response.status >= 400:
            raise ProgramError(f"{method} {target}: {response.status} {body.decode()}")
        self.calls.add((method, target.partition("?")[0]))
        return response.headers, json.loads(body) if response.headers.get_content_type().endswith(("/json", "+json")) else body.decode()

    def call(self, name, call):
        if name is not None:
            # A scenario may take its last sample back.
            self.samples[name].add((0, 0), (0, 0), 0)
        return self.exchange(call)[1]

    def open(self, name, call, beginning):
        self.exchange(call.replace(b"Prefer: wait=12", b"Prefer: wait=1"), reads_body=False)

    def api(self, route, body=None, who=None, **headers):
        """Makes a call such as `GET roles`, by default as an administrator."""
        method, path = route.split(" ")
        headers = {"Prefer": "return=representation", **(self.admin if who is None else who), **headers}
        return self.exchange(encode(method, path if path.startswith("/") else API + path, headers, body))[1]

    def create(self, collection, **body):
        """Returns the path of the new object, and the object."""
        made = self.api("POST " + collection, body)
        return f"{collection}/{made['id']}", made

    def run(self, program, *arguments, codes=(0,), **settings):
        """Returns the output of a program."""
        done = run([os.path.join(os.path.dirname(self.server.program), program), *arguments], self.server.settings | settings, code=None,
                   timeout=None, cwd=self.server.directory)
        if done.returncode not in codes:
            raise ProgramError(f"{program} {' '.join(arguments)} has ended with {done.returncode}: {done.stdout[-2000:]}{done.stderr}")
        return done.stdout

    def finish_jobs(self, agent):
        """Lets the agent do all jobs that wait for it."""
        while self.sql(f"SELECT 1 FROM sync_jobs WHERE status = 'queued' AND store_id = '{agent.store_id}' LIMIT 1"):
            work, response = agent.work(self.claim(agent)), None
            while b"/complete " not in (call := work.send(response)):
                response = json.dumps(self.call(None, call)).encode()
            self.call(None, call)

    def claim(self, agent):
        if not (job := self.call(None, agent.claim())):
            raise ProgramError("The agent got no job.")
        return job
