"""One company: its programs, its model and its judge. Steps use it to act, and it shows the judge all that follows."""

import contextlib
import tempfile
from datetime import UTC, datetime, timedelta

from harness import PASSWORD, Database
from judge import Judge
from model import DEFAULT_MOUNT, LABELS, MAX_AGE_DAYS, Model, Secret, Store, Version, model_name
from server import CompanyServer
from stores import BACKENDS, DAY

# Every store has these secrets, with equal version numbers. Steps change only these.
SHARED_REFS = ("shop/db", "shop/tls")
# At first, no store has this one.
NEW_REF = "shop/new"
# Only production has this one, and no step changes it.
PRODUCTION_REF = "shop/pay"
OTHER_MOUNT = "team"
# The number of jobs that a real agent runs at once.
JOBS_AT_ONCE = 4


def in_days(days):
    return (datetime.now(UTC) + timedelta(days=days)).strftime("%Y-%m-%dT%H:%M:%SZ")


class Foundation:
    """The database from which each company starts: people with their logins, workflows, and two watched environments."""

    def __init__(self):
        self.database, self.tokens, self.ids = Database(), {}, {}
        self.database.run_command("migrate")
        roles = {"admin": "admin", "paul": "developer", "dana": "developer", "ann": "approver", "ben": "approver"}
        for person, role in roles.items():
            self.database.add_user(f"{person}@example.org", role)
        with tempfile.TemporaryDirectory() as folder:
            server = CompanyServer(self.database, folder, self.tokens)
            server.start()
            try:
                for person in roles:
                    login = server.call({}, "POST /auth/login", {"email": f"{person}@example.org", "password": PASSWORD})[1]
                    self.tokens[person], self.ids[person] = login["token"], login["user"]["id"]
                self.add_rules(server)
            finally:
                server.kill()

    def add_rules(self, server):
        def ask(route, body=None):
            return server.ask("admin", route, body)
        self.ids |= {f"role {role['name']}": role["id"] for role in ask("GET /roles")}
        ask("POST /user-roles", {"user_id": self.ids["paul"], "role_id": self.ids["role approver"]})
        for grant in ask(f"GET /users/{self.ids['dana']}/roles"):
            ask(f"DELETE /user-roles/{grant['id']}")
        for count in (0, 1, 2):
            self.ids[f"workflow {count}"] = ask("POST /workflows", {"name": f"approvals-{count}", "min_approvers": count})["id"]
        # No value may expire only because the machine is slow.
        for workflow in ask("GET /workflows"):
            ask(f"PUT /workflows/{workflow['id']}", workflow | {"wrap_ttl_approved_seconds": DAY, "wrap_ttl_claimed_seconds": DAY})
        project = ask("POST /projects", {"name": "shop"})["id"]
        for name in ("prod", "other"):
            self.ids[name] = ask("POST /environments", {"project_id": project, "name": name, "type": name})["id"]
            ask(f"PUT /environments/{self.ids[name]}/watch", {"max_age_seconds": MAX_AGE_DAYS * DAY, "outside_changes": True})
        targets = [{"provider_type": store_type, "secret_ref_prefix": "shop/"} for store_type in BACKENDS]
        ask(f"PUT /environments/{self.ids['other']}/targets", {"targets": targets})


class Company(contextlib.ExitStack):
    def __init__(self, foundation, store_type, report):
        super().__init__()
        self.foundation, self.ids = foundation, dict(foundation.ids)
        self.model = Model(store_type)
        self.judge = Judge(self.model, report)
        self.folder = self.server = None
        self.value_count = 0

    def open(self):
        self.folder = self.enter_context(tempfile.TemporaryDirectory())
        database = Database(self.foundation.database)
        self.callback(database.drop)
        self.server = CompanyServer(database, self.folder, self.foundation.tokens)
        self.server.start()
        self.callback(self.server.kill)
        for label, age in zip(LABELS, (400, 200, 40)):
            self.add_store(label, age)

    def add_store(self, label, age):
        backend = BACKENDS[self.model.type](f"{self.folder}/{label}")
        self.callback(backend.close)
        store = self.model.stores[label] = Store(self.model.type, label, backend)
        for mount in (DEFAULT_MOUNT, OTHER_MOUNT) if store.type == "vault" else (None,):
            for ref in (*SHARED_REFS, NEW_REF, PRODUCTION_REF):
                secret = store.secrets[mount, ref] = Secret(store, mount, ref)
                if ref in SHARED_REFS or (ref, label) == (PRODUCTION_REF, "prod"):
                    self.write_by_hand(secret, {"PASSWORD": self.new_value(label), "OLD": self.new_value(label)}, age + len(store.secrets))

    def new_value(self, origin):
        """Each value is unique, and tells where it came from."""
        self.value_count += 1
        return f"{origin}-{self.value_count}"

    def write_by_hand(self, secret, values, days_ago=0):
        secret.store.backend.write(secret, values, days_ago)
        secret.become(Version(values, secret.store.backend.read(secret)[1], days_ago))
        self.judge.written_by_hand(secret)

    def admin(self, route, body=None):
        return self.server.ask("admin", route, body)

    def submit(self, request, corrected=None):
        body = {"justification": request.label} | ({"corrects_id": corrected.id} if corrected else {})
        if request.undone:
            route = f"POST /requests/{request.undone.id}/undo"
            body["overwrite_newer"] = True
        else:
            route = "POST /requests/read" if request.kind == "read" else "POST /requests"
            body |= self.place_of(request.typed, request.mount, request.ref)
            if request.kind == "delete":
                body["deletes_secret"] = True
            if request.values:
                body["key_values"] = {key: value or {"remove": True} for key, value in request.values.items()}
            if request.due:
                body["due_at"] = in_days(request.due)
            if request.is_for_tomorrow:
                body["not_before"] = in_days(1)
        response, refusal = self.server.attempt(request.person, route, body)
        if refusal:
            # It may be too late to withdraw the request that this one corrects.
            if refusal["error"] == "not_pending":
                self.judge.stopped(corrected, "cancelled", refusal)
            else:
                self.judge.refused(request, refusal)
            return
        if corrected:
            self.judge.stopped(corrected, "cancelled", None)
        self.judge.submitted(request, response)

    def place_of(self, name, mount, ref):
        return ({"target_provider_type": self.model.type, "target_secret_ref": ref} | ({"cluster_name": name} if name else {})
                | ({"unnamed_store": True} if name == "" else {})
                | ({"target_provider_config": {"kvMount": mount}} if mount else {}))

    def store_id(self, name):
        return next(row["id"] for row in self.admin("GET /stores") if model_name(row["name"]) == name)

    def take_store_changes(self):
        """Follows each step that changes which stores and agents there are."""
        self.model.note_stores()
        for row in self.admin("GET /stores"):
            if row["auto_discover"]:
                self.admin(f"PUT /stores/{row['id']}/discovery", {"auto_discover": False})
        # The server moves secrets between stores and mounts in the background.
        if self.model.requests or any(store.listed_mounts for store in self.model.stores.values()):
            self.server.await_store_sweep()
            self.check_all()

    def work(self, first=None, backwards=False, crash=False, is_victim=lambda _request: True, meanwhile=None):
        """Lets the agents work until none gets a job. The agents of the store `first` ask first.

        With `crash`, the agent of the first victim dies. `meanwhile` gets that request before its next claim.
        """
        agents = sorted((agent.stray or agent for agent in self.model.agents.values()), key=lambda agent: agent.store.label != first)
        is_busy = True
        while is_busy:
            is_busy = False
            for agent in agents:
                while jobs := self.claim_jobs(agent, 1 if crash or agent.store.is_away else JOBS_AT_ONCE):
                    dies = crash and is_victim(self.request_of(jobs[0]))
                    for job in reversed(jobs) if backwards else jobs:
                        self.carry_out(agent, job, dies and not agent.store.is_away, meanwhile)
                    is_busy, crash = True, crash and not dies
        self.judge.rested()
        self.check_known_values(self.check_pages())

    def claim_jobs(self, agent, limit):
        jobs = []
        if agent.is_running and not (agent.store.is_away and agent.store.was_missed):
            # The server delays the response to an agent that asks in vain, so nobody asks while the queue is empty.
            while len(jobs) < limit and self.has_jobs() and (job := self.claim(agent)):
                self.judge.handed_out(self.request_of(job), agent)
                jobs.append(job)
        return jobs

    def claim(self, agent):
        job = agent.claim()
        for request in self.model.requests.values():
            if self.model.is_overtaken(request):
                self.judge.check_status(request, self.status_of(request))
        return job

    def has_jobs(self):
        """A change for tomorrow is queued with that time."""
        return any(job["created_at"] < in_days(0.5) for job in self.server.queued_jobs())

    def request_of(self, job):
        return next(request for request in self.model.requests.values() if request.id == job["payload"]["request_id"])

    def carry_out(self, agent, job, crash, meanwhile):
        store, request = agent.store, self.request_of(job)
        if crash:
            agent.crash_in(job)
            request.has_crashed = True
            if meanwhile:
                meanwhile(request)
            job = self.claim(agent)
            self.judge.check(job and self.request_of(job) is request, "order", f"After a crash, {request} has lost its turn.", request=request)
        ending = agent.carry_out(job)
        store.was_missed |= ending["status"] == "released"
        contents = {secret: store.backend.read(secret) for secret in store.secrets.values()}
        shown = self.admin(f"GET /requests/{request.id}")
        self.judge.ended(request, store, ending, shown["status"], contents)
        self.judge.check_version(request, shown)
        self.check_pages()

    def status_of(self, request):
        return self.admin(f"GET /requests/{request.id}")["status"]

    def check_pages(self):
        """Returns the ID of each secret that the server lists."""
        rows = {(model_name(row["cluster_name"]), row.get("provider_config", {}).get("kvMount"), row["secret_ref"]): row
                for row in self.admin("GET /secrets")["items"]}
        ids = {}
        for secret in self.model.secrets:
            if secret.store.name in self.model.known:
                row = rows.get((secret.store.name, secret.mount, secret.ref))
                self.judge.check_page(secret, row)
                if row:
                    ids[secret] = row["id"]
        return ids

    def check_known_values(self, secret_ids):
        for person in sorted({request.person for request in self.model.requests.values() if request.secret}):
            rows = self.admin(f"GET /reports/known-values?email={person}@example.org&limit=1000")["items"]
            self.judge.check_known_values(person, rows, secret_ids)

    def check_all(self):
        """Compares all that the server shows with the model."""
        statuses = {row["id"]: row["status"] for row in self.admin("GET /requests?limit=1000")}
        for request in self.model.requests.values():
            self.judge.check_status(request, statuses[request.id])
        used_refs = {request.ref for request in self.model.requests.values() if request.secret}
        used_refs |= {secret.ref for secret in self.model.secrets if any(page.outside_count for page in secret.pages)}
        secret_ids = self.check_pages()
        self.check_known_values(secret_ids)
        for secret, secret_id in secret_ids.items():
            if secret.ref in used_refs:
                self.judge.check_history(secret, self.admin(f"GET /secrets/{secret_id}/history"))
