"""The calls that growth.py measures, with the parameters that sbctl, the console, the web pages and sb-agent use."""

import json
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any

from company_rows import KEYS, TEAMS_PER_STORE, id_of
from harness import psql
from large_company import REQUESTS, LargeCompany, Person, Secret, Team, approval
from load import encode, post
from visit import Expect, Visit

API = "/api/v1/"
# This team's store and unit are complete at every company size.
TEAM = 7
INBOX = "requests?may_decide=true&with_reviews=true&with_summary=true&limit=1000"
ON_CALL_INBOX = "requests?may_use_emergency=true&with_summary=true&limit=1000"
SECRETS = "secrets?limit=100&sort=project"
DUE_SECRETS = "secrets?limit=100&sort=due&due_before={next_year}"
OVERVIEW = "overview?days=14&time_zone=UTC"
CLAIM = "agent's claim"

SAME, EMPTY, WHOLE, SEARCH = Expect.SAME, Expect.EMPTY, Expect.WHOLE, Expect.SEARCH
# Each entry has the caller, the path after /api/v1/, and what to expect. The names in braces come from `read_arguments`.
READS = [
    ("developer", "auth/methods", SAME),
    ("developer", "users/me", SAME),
    ("pipeline", "users/me", SAME),
    ("developer", "users/{me}/sessions?limit=1000", SAME),
    ("developer", "users/{me}/tokens", SAME),
    ("developer", "auth/second-factor", SAME),
    ("developer", "wanted-values", EMPTY),
    *[(who, OVERVIEW, SAME) for who in ("developer", "approver")],
    # For an admin, this is a report: it counts the whole company's requests in that period.
    ("admin", OVERVIEW, SEARCH),

    *[(who, INBOX, SAME) for who in ("approver", "folder's approver", "lead", "store's approver")],
    ("company's approver", INBOX, WHOLE),
    ("company's approver", "requests?may_decide=true&with_reviews=true&with_summary=true&limit=25", SAME),
    *[(who, INBOX, EMPTY) for who in ("developer", "security")],
    ("on call", ON_CALL_INBOX, SAME),
    *[(who, ON_CALL_INBOX, EMPTY) for who in ("approver", "company's approver")],
    ("approver", INBOX + "&search=secret-2", SEARCH),
    ("approver", "requests?requester_id={me}&project_id={project}&environment=prod&with_summary=true&may_decide=true&limit=1000", SAME),
    *[(who, "requests?decided_by_me=true&with_summary=true&limit=50", SAME) for who in ("approver", "lead")],
    *[(who, "requests?running_access=true&with_summary=true&limit=1000", EMPTY) for who in ("developer", "approver", "admin")],
    *[(who, "requests?to_review=true&limit=1000", EMPTY) for who in ("approver", "admin")],
    ("developer", "requests?requester_id={me}&with_summary=true&limit=50", SAME),
    ("developer", "requests?requester_id={me}&with_summary=true&type=read&status=executed", SAME),
    ("developer", "requests?requester_id={me}&with_summary=true&limit=50&search=secret-2", SEARCH),
    *[(who, "requests?with_summary=true&limit=100", SAME) for who in ("developer", "approver", "folder's approver", "store's approver", "admin")],
    *[(who, "requests?status=pending&with_summary=true&limit=25", SAME) for who in ("approver", "admin")],
    ("admin", "requests?status=failed&with_summary=true&limit=100", SAME),
    ("admin", "requests?project_id={project}&environment=prod&with_summary=true&limit=100", SAME),
    ("admin", "requests?with_summary=true&limit=100&search=team-7/", SEARCH),
    *[(who, "requests?id_prefix={pending:.8}", SAME) for who in ("developer", "approver", "admin")],
    *[(who, "requests/{pending}", SAME) for who in ("developer", "pipeline", "approver")],
    ("approver", "requests/{pending}/timeline", SAME),
    # The response lists every policy, and why it does or doesn't apply.
    ("approver", "requests/{pending}/explain", WHOLE),
    ("developer", "requests/{executed}", SAME),
    ("developer", "requests/{executed}/timeline", SAME),

    ("developer", "secrets?limit=1", SAME),
    *[(who, SECRETS, SAME) for who in ("developer", "folder's approver", "store's approver")],
    *[("developer", path, SAME) for path in ("secrets?limit=100", DUE_SECRETS, "secrets-summary")],
    # These count all of the company's secrets, or sort them by a date that depends on their environment.
    *[("admin", path, SEARCH) for path in (SECRETS, "secrets?limit=100", DUE_SECRETS, "secrets-summary")],
    *[(who, SECRETS + "&changed_outside=true", EMPTY) for who in ("developer", "admin")],
    ("admin", SECRETS + "&label=team:t7", SAME),
    ("admin", "secrets?ref_prefix={folder}", SAME),
    *[(who, SECRETS + "&search=team-7/+key_3&with_keys=true", SEARCH) for who in ("developer", "admin")],
    ("developer", "secrets?search=secret-2&limit=6&status=present", SEARCH),
    ("developer", "secret-names?secret_name={secret_name}", SAME),
    # A name without a store is searched for in all stores.
    ("developer", "secret-names?secret_name={secret:.8}", SEARCH),
    ("developer", "secrets/{secret}", SAME),
    *[(who, "secrets/{secret}/" + part, SAME) for who in ("developer", "admin") for part in ("details", "history?limit=50")],
    ("approver", "requests?secret_id={secret}&open=true&with_summary=true&limit=1000", SAME),
    ("admin", "stores?limit=1000", WHOLE),
    ("admin", "stores/{store}", SAME),
    ("developer", "projects?limit=1000", WHOLE),
    ("developer", "projects/{project}", SAME),
    ("developer", "projects/{project}/environments", SAME),

    *[("admin", route + "?limit=100", WHOLE) for route in ("agents", "roles", "workflows", "policies", "projects", "environments")],
    *[("admin", route + "?limit=100", SAME) for route in ("users", "user-roles", "jobs", "audit-events")],
    ("admin", "agents/{agent}", SAME),
    ("admin", "users?email={email}", SAME),
    *[("admin", "users/{me}" + part, SAME) for part in ("", "/roles")],
    ("admin", "jobs?status=failed&limit=100", SAME),
    ("admin", "jobs?request_id={executed}", SAME),
    *[("auditor", "audit-events?limit=100&" + query, SAME) for query in (
        "without_job_steps=true", "actor=user:{me}", "action=wrap.retrieve", "correlation_id={executed}", "secret_id={secret}")],
    ("auditor", "audit-events/actors?limit=50", SAME),
    *[(who, "coverage", SEARCH) for who in ("approver", "admin")],
    ("admin", "coverage/folders", SEARCH),
    *[("auditor", "reports/" + report, SEARCH) for report in ("requests?project_id={project}", "access", "known-values?email={email}")],
]


def read_arguments(company: LargeCompany) -> dict[str, str]:
    team = company.teams[TEAM]
    developer, secret = team.developers[0], team.secrets["prod"][3]
    # In these turns, the first developer requested a change in prod. This is true with both 370 and 1,000 requests per team.
    pending, executed = (id_of("request", (company.requests_per_team - back) * len(company.teams) + TEAM) for back in (4, 40))
    return {"me": developer.id, "email": developer.email, "project": team.project_id, "folder": team.folder, "secret": secret.id,
            "secret_name": f"{team.agent.store}:{secret.ref}", "store": team.agent.store_id, "agent": team.agent.id,
            "pending": pending, "executed": executed,
            "next_year": f"{time.gmtime().tm_year + 2}-01-01T00:00:00Z"}


def read_call(company: LargeCompany, who: str, path: str) -> bytes:
    team = company.teams[TEAM]
    people = {**company.staff, "company's approver": company.staff["approver"], "developer": team.developers[0], "approver": team.approvers[0],
              "folder's approver": team.approvers[1], "store's approver": team.agent.keeper, "lead": team.lead, "on call": team.on_call}
    return encode("GET", API + path.format(**read_arguments(company)), team.pipeline if who == "pipeline" else people[who].headers)


class Scene:
    """The participants in one round of a scenario. Each round uses a different team or secret, so that no work piles up."""

    def __init__(self, visit: Visit, environment: str = "dev"):
        self.visit = visit
        self.company = visit.company
        turn = next(visit.turns)
        # Skip the first team, which differs from the others.
        self.team: Team = self.company.teams[1 + turn % (TEAMS_PER_STORE - 1)]
        secrets = self.team.secrets[environment]
        self.secret: Secret = secrets[-1 - turn // (TEAMS_PER_STORE - 1) % len(secrets)]
        self.developer, self.approver = self.team.developers[turn % len(self.team.developers)], self.team.approvers[0]
        self.request = ""

    def submit(self, name: str | None, call: bytes | None = None) -> Any:
        """Submits a change, or sends `call` instead if given. The other methods then act on the resulting request."""
        request = self.visit.call(name, call or self.team.change(self.developer, self.secret))
        self.request = request["id"]
        return request

    def body(self, **members: Any) -> dict[str, Any]:
        return {**self.team.target(self.secret), "justification": "benchmark", **members}

    def get(self, name: str | None, person: Person, part: str = "") -> Any:
        return self.visit.call(name, encode("GET", f"{REQUESTS}/{self.request}{part}", person.headers))

    def act(self, name: str | None, person: Person, verb: str, **body: Any) -> Any:
        return self.visit.call(name, post(f"{REQUESTS}/{self.request}/{verb}", person.headers, body))

    def approve(self, name: str | None) -> None:
        self.visit.call(name, approval(self.approver, self.request))

    def withdraw(self, name: str | None = None) -> None:
        self.act(name, self.developer, "cancel", actor_id=self.developer.id)

    def execute(self, is_measured: bool = False) -> None:
        """Runs the agent's jobs up to and including the first that isn't an inspection. Submissions queue those inspections."""
        while "secret_ref" in (job := self.claim(is_measured))["payload"]:
            if is_measured:
                self.visit.samples[CLAIM].drop_last()
            self.work(job, is_measured=False)
        self.work(job, is_measured)

    def claim(self, is_measured: bool) -> Any:
        job = self.visit.call(CLAIM if is_measured else None, self.team.agent.claim(wait_seconds=1))
        if not job:
            raise SystemExit("The agent got no job.")
        return job

    def work(self, job: Any, is_measured: bool) -> None:
        work = self.team.agent.work(job)
        call = next(work)
        while True:
            method, path = call.decode().split(" ", 2)[:2]
            step = path.rpartition("/")[2]
            response = self.visit.call(f"agent's {method} {step}" if is_measured else None, call)
            if step == "complete":
                return
            call = work.send(json.dumps(response).encode())

    def reveal(self, is_measured: bool) -> None:
        [wrap] = self.get("list the values" if is_measured else None, self.developer, "/wraps")
        self.act("reveal" if is_measured else None, self.developer, f"wraps/{wrap['id']}/consume")


def login(visit: Visit) -> None:
    body = {"email": Scene(visit).developer.email, "password": visit.company.server.users["developer"]["password"]}
    token = visit.call("log in", encode("POST", API + "auth/login", {}, body))["token"]
    visit.call("log out", encode("POST", API + "auth/logout", {"Authorization": "Bearer " + token}, {}))


def events(visit: Visit) -> None:
    scene = Scene(visit)
    for name, person in (("developer", scene.developer), ("approver", scene.approver), ("admin", visit.company.staff["admin"])):
        visit.open(f"{name} opens the stream", encode("GET", API + "events", person.headers), b"HTTP/1.1 200")


def metrics(visit: Visit) -> None:
    visit.call("scrape", encode("GET", "/metrics", {}))


def idle_agent(visit: Visit) -> None:
    agent = visit.company.agents[0]
    visit.call("heartbeat", agent.heartbeat())
    visit.open("claim without a job", agent.claim(), b"")


def preview(visit: Visit) -> None:
    team = visit.company.teams[TEAM]
    draft = {**team.target(team.secrets["prod"][1]), "type": "patch", "target_keys": KEYS[:3]}
    visit.call("preview", encode("POST", REQUESTS + "/preview", team.developers[0].headers, draft))


def simulation(visit: Visit) -> None:
    team = visit.company.teams[TEAM]
    draft = {**team.target(team.secrets["prod"][1]), "type": "patch", "target_keys": KEYS[:3]}
    visit.call("", encode("POST", API + "policies/simulate", visit.company.staff["admin"].headers, draft))


def change(visit: Visit) -> None:
    scene = Scene(visit)
    scene.submit("submit")
    scene.get("the requester reads it", scene.developer)
    scene.approve("approve")
    scene.execute(is_measured=True)
    scene.get("ask what an undo would do", scene.developer, "/undo")
    scene.submit("undo", post(f"{REQUESTS}/{scene.request}/undo", scene.developer.headers, {"justification": "benchmark"}))
    scene.withdraw("withdraw")


def two_groups(visit: Visit) -> None:
    scene = Scene(visit, "prod")
    scene.submit("submit")
    scene.act("comment", scene.approver, "comments", text="Is this the planned one?")
    scene.approve("first approval")
    visit.call("last approval", approval(scene.team.lead, scene.request, earlier_approvals=1))
    scene.execute()


def nobody_can_approve(visit: Visit) -> None:
    scene = Scene(visit, "uat")
    if "quorum_unreachable" not in scene.submit("submit")["warnings"]:
        raise SystemExit("The request in uat lacks the warning that nobody can approve it.")
    scene.act("reject", scene.approver, "reject", approver_id=scene.approver.id, reason="benchmark")


def read(visit: Visit) -> None:
    scene = Scene(visit)
    scene.submit("submit", scene.team.read(scene.developer, scene.secret))
    scene.approve("approve")
    scene.execute(is_measured=True)
    scene.reveal(is_measured=True)


def access(visit: Visit) -> None:
    scene = Scene(visit)
    first = scene.submit("submit", post(REQUESTS + "/read", scene.developer.headers, scene.body(target_keys=KEYS[:1], access_seconds=3600)))
    scene.approve(None)
    scene.execute()
    scene.reveal(is_measured=False)
    scene.submit("reveal again", post(f"{REQUESTS}/{scene.request}/reveal-again", scene.developer.headers, {}))
    scene.execute()
    scene.request = first["id"]
    scene.act("end", scene.developer, "end-access")


def emergency(visit: Visit) -> None:
    scene = Scene(visit, "prod")
    scene.submit(None)
    scene.act("call those on call", scene.developer, "call-emergency")
    # An emergency needs a recent login.
    psql(visit.company.server.owner, f"UPDATE sessions SET proven_at = now() WHERE id = '{scene.team.on_call.session}'")
    scene.act("approve", scene.team.on_call, "emergency", reason="The shop is down.")
    scene.execute()
    scene.act("review", scene.approver, "review", comment="It was needed.")


def reminder(visit: Visit) -> None:
    scene = Scene(visit, "prod")
    scene.submit(None)
    scene.act("remind the approvers", scene.developer, "remind")
    scene.withdraw()


def asked_value(visit: Visit) -> None:
    scene = Scene(visit)
    colleague = scene.team.on_call
    scene.submit("submit", post(REQUESTS, scene.developer.headers, scene.body(key_values={KEYS[0]: {"ask": {"email": colleague.email}}})))
    visit.call("list the wanted values", encode("GET", API + "wanted-values", colleague.headers))
    scene.act("enter", colleague, "values", key_name=KEYS[0], value="benchmark")
    scene.withdraw()


def discovery(visit: Visit) -> None:
    scene = Scene(visit)
    store = scene.team.agent.store
    job = {"job_type": "discover", "agent_scope": {"provider": "vault", "cluster_name": store},
           "payload": {"target_provider_type": "vault", "cluster_name": store}}
    visit.call("start", post(API + "jobs", visit.company.staff["admin"].headers, job))
    scene.execute(is_measured=True)


def refresh(visit: Visit) -> None:
    scene = Scene(visit, "prod")
    visit.call("ask for the keys", post(f"{API}secrets/{scene.secret.id}/refresh", scene.developer.headers, {}))
    scene.work(scene.claim(is_measured=True), is_measured=True)


@dataclass(frozen=True)
class Scenario:
    """A sequence of calls. A scenario leaves no request open, so that later scenarios find the company unchanged."""

    name: str
    play: Callable[[Visit], Any]
    expect: Expect = SAME


def scenarios() -> Iterator[Scenario]:
    # The idle agent and the refresh need an empty queue, so they come before the submissions.
    for function in (login, events, metrics, idle_agent, refresh, change, two_groups, nobody_can_approve, read, access, emergency, reminder,
                     asked_value, discovery, preview):
        yield Scenario(function.__name__.replace("_", " "), function)
    # Like `explain`, its response lists every policy.
    yield Scenario("simulation", simulation, WHOLE)
    for who, path, expect in READS:
        def play(visit: Visit, who: str = who, path: str = path) -> None:
            visit.call("", read_call(visit.company, who, path))

        yield Scenario(f"{who}: `{path}`", play, expect)
