"""The calls that measure.py compares."""

import contextlib
import http.client
import itertools
import json
import os
import tempfile
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import Any, Literal

from company_rows import MOUNT, id_of
from harness import psql
from large_company import INBOX, INBOX_ROWS, REQUESTS, LargeCompany, approval, large_company
from load import CONNECTIONS, TIMEOUT_SECONDS, Caller, Headers, Round, drive, encode, next_cursor, post, send, send_all, senders
from processes import RESTING, MeasuredServer
from small_company import AGENT, SECRETS, Company
from whole_changes import BATCH, whole_changes

CROWD = 8000
SET_SIZE = 50

Program = Literal["server", "database"]


@dataclass(frozen=True)
class Setup:
    """The directory that contains sb-server, the size of its large company, and the directory that keeps the company's data."""

    programs: str
    size: float
    keep: str


@contextlib.contextmanager
def running(programs: str) -> Iterator[MeasuredServer]:
    with tempfile.TemporaryDirectory(prefix="sb-bench-") as directory:
        server = MeasuredServer(programs, directory)
        try:
            yield server
        finally:
            server.stop()


@contextlib.contextmanager
def small(setup: Setup) -> Iterator[Company]:
    with running(setup.programs) as server:
        yield Company(server)


def large(setup: Setup) -> contextlib.AbstractContextManager[LargeCompany]:
    # These cases depend on the people and the open requests, so a short history is enough. The sweepers are paused, because they would add
    # noise to the few calls.
    return large_company(setup.programs, setup.size, os.path.join(setup.keep, "40-requests"), requests_per_team=40, **RESTING)


def middle(setup: Setup) -> contextlib.AbstractContextManager[LargeCompany]:
    """A company with 6,000 requests."""
    return large_company(setup.programs, min(setup.size, 0.04), os.path.join(setup.keep, "150-requests"), requests_per_team=150, **RESTING)


def rounds_of(calls: Iterator[bytes]) -> Round:
    return lambda count: senders(itertools.islice(calls, count))


def rounds_in_series(calls: Iterator[bytes]) -> Round:
    """Like `rounds_of`, but uses a single connection, for calls that are slow or that would wait for each other."""
    return lambda count: senders(itertools.islice(calls, count))[:1]


# Each function below creates the data for `total` calls.

def read(company: Company, total: int) -> Round:
    reads = company.reads(SECRETS)
    company.analyze()
    return rounds_of(reads)


def read_in_crowd(company: Company, total: int) -> Round:
    send_all(company.port, (company.patch("shop/crowded") for _ in range(CROWD)))
    # The worst case: with statistics that only cover this secret, a table scan looks cheaper than the index.
    company.analyze()
    # Add only a few rows, because autovacuum would refresh the statistics once the table grows by a tenth.
    return rounds_of(company.reads(CROWD // 20))


def list_requests(company: Company, total: int, query: str = "") -> Round:
    company.submit(SECRETS)
    company.analyze()
    return rounds_of(itertools.repeat(encode("GET", REQUESTS + "?limit=50" + query, company.developer)))


def list_with_summaries(company: Company, total: int) -> Round:
    return list_requests(company, total, "&with_summary=true")


def submit(company: Company, total: int) -> Round:
    company.submit(SECRETS)
    company.analyze()
    return rounds_of(company.patches)


def approve(company: Company, total: int) -> Round:
    ids = company.submit(total + SECRETS)
    # Approve some first. Statistics for empty vote and job tables would produce query plans that no real server has.
    send_all(company.port, company.approvals(ids[:SECRETS]))
    company.analyze()
    return rounds_of(company.approvals(ids[SECRETS:]))


def approve_in_fifties(company: Company, total: int, as_sets: bool = False) -> Round:
    """Counts a preview of 50 similar requests and their approval as one call."""
    send_all(company.port, company.approvals(company.submit(SECRETS)))
    # Requests for production are never similar.
    psql(company.database, "UPDATE environments SET type = 'dev'")
    groups = []
    for series in range(total):
        secrets = [f"shop/{(series * SET_SIZE + member) % SECRETS}" for member in range(SET_SIZE)]
        if as_sets:
            whole = {"type": "patch", "requests": [company.change(secret, f"-{series}") for secret in secrets]}
            members = send(company.port, post("/api/v1/request-sets", company.developer, whole))
        else:
            members = send_all(company.port, (company.patch(secret, f"-{series}") for secret in secrets))
        groups.append([member["id"] for member in members])
    company.analyze()
    left = iter(groups)

    def approver(count: int) -> Caller:
        for ids in itertools.islice(left, count):
            decision = {"action": "approve", "request_ids": ids}
            preview = json.loads((yield encode("POST", "/api/v1/decisions/preview", company.approver, decision)))
            decided = json.loads((yield post("/api/v1/decisions", company.approver, decision | {"seen": preview["token"]})))
            if (statuses := [request["status"] for request in decided]) != ["approved"] * SET_SIZE:
                raise SystemExit(f"The decision left its requests {statuses}.")

    return lambda count: [approver(count)]


def approve_sets(company: Company, total: int) -> Round:
    return approve_in_fifties(company, total, as_sets=True)


def claim_and_complete(company: Company, total: int) -> Round:
    # Queue some spare jobs, so that no claim has to wait in the last round.
    send_all(company.port, company.approvals(company.submit(max(SECRETS, total + 100))))
    company.analyze()
    claims = {room: encode("POST", company.agent_path + "/jobs/claim", {**company.agent, "Prefer": "wait=25"},
                           {**AGENT, "max_jobs": room, "max_patches": 4, "running_patches": []}) for room in range(1, 5)}
    result = {"status": "succeeded", "version_before": "1", "version_after": "2"}

    def agent(turns: Iterator[int]) -> Caller:
        room = 0
        while room := room + len(list(itertools.islice(turns, len(claims) - room))):
            body = yield claims[room]
            if not body:
                raise SystemExit("The agent got no job, although the queue has some.")
            claimed = json.loads(body)
            # The baseline ignores max_jobs, and returns a single job.
            for job in claimed.get("jobs", [claimed]):
                room -= 1
                yield encode("POST", f"{company.agent_path}/jobs/{job['id']}/complete", {**company.agent, "X-Claim-Id": job["claim_id"]}, result)

    def agents(count: int) -> list[Caller]:
        turns = iter(range(count))
        return [agent(turns) for _ in range(CONNECTIONS)]

    return agents


def changes_in(company: LargeCompany, environment: str) -> Iterator[bytes]:
    """Returns calls that submit changes for each team in turn."""
    return (team.change(team.developers[0], team.secrets[environment][turn % len(team.secrets[environment])])
            for turn in itertools.count() for team in company.teams)


def repeated_list(company: LargeCompany, headers: Headers, query: str, length: int) -> Round:
    call = encode("GET", f"{REQUESTS}?{query}", headers)
    if (found := len(send(company.port, call))) != length:
        raise SystemExit(f"{query} has {found} requests instead of {length}.")
    return rounds_of(itertools.repeat(call))


def submit_for_nobody(company: LargeCompany, total: int) -> Round:
    changes = changes_in(company, "uat")
    if "quorum_unreachable" not in send(company.port, next(changes))["warnings"]:
        raise SystemExit("The request in uat lacks the warning that nobody can approve it.")
    return rounds_of(changes)


def read_with_mail(company: LargeCompany, total: int) -> Round:
    request = send(company.port, next(changes_in(company, "dev")))
    return rounds_of(itertools.repeat(encode("GET", f"{REQUESTS}/{request['id']}", company.teams[0].developers[0].headers)))


def list_with_two_groups(company: LargeCompany, total: int) -> Round:
    # Without a role, the first group consists of everybody who may approve.
    psql(company.server.owner, "UPDATE workflow_definitions SET approver_role_id = NULL")
    team = company.teams[-1]
    send_all(company.port, (team.change(team.developers[0], secret) for secret in team.secrets["prod"][-10:]))
    return repeated_list(company, team.developers[0].headers, "status=pending&limit=10", 10)


def empty_inbox(company: LargeCompany, total: int) -> Round:
    psql(company.server.owner, "UPDATE access_requests SET further_groups = '[]' WHERE status = 'pending'; VACUUM ANALYZE access_requests")
    return repeated_list(company, company.staff["security"].headers, "may_decide=true&with_reviews=true&with_summary=true&limit=1000", 0)


def update_inbox(company: LargeCompany, total: int) -> Round:
    """Makes a client's calls after a request leaves its inbox. That is the costliest update, because an older row must fill the page."""
    headers = company.staff["approver"].headers
    first_page = f"{INBOX}&limit={INBOX_ROWS}"
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", company.port, timeout=TIMEOUT_SECONDS)) as connection:
        connection.request("GET", first_page, headers=headers)
        page = connection.getresponse()
        secrets = itertools.cycle([row["secret_id"] for row in json.load(page)])
        cursor = next_cursor(page.getheader("Link", ""))

    def client(count: int) -> Caller:
        for secret in itertools.islice(secrets, count):
            yield encode("GET", f"{first_page}&secret_id={secret}", headers)
            if cursor:
                yield encode("GET", f"{INBOX}&limit=1&cursor={cursor}", headers)

    # Warm up first, because one round is too short for every database connection to settle on its query plans.
    drive(company.port, [client(200)])
    return lambda count: [client(count)]


def submit_and_approve_minimal(company: LargeCompany, total: int) -> Round:
    """Submits and approves with `Prefer: return=minimal`."""
    def minimal(call: bytes) -> bytes:
        return call.replace(b"\r\n", b"\r\nPrefer: return=minimal\r\n", 1)

    changes = zip(itertools.cycle(company.teams), changes_in(company, "dev"))

    def client(turns: Iterator[int]) -> Caller:
        for _, (team, change) in zip(turns, changes):
            request = json.loads((yield minimal(change)))
            yield minimal(approval(team.approvers[0], request["id"]))

    def clients(count: int) -> list[Caller]:
        turns = iter(range(count))
        return [client(turns) for _ in range(CONNECTIONS)]

    return clients


def lint_with_gaps(company: LargeCompany, total: int) -> Round:
    # Each team watches one environment, so outdated discoveries produce one gap per team.
    psql(company.server.owner, "UPDATE discoveries SET finished_at = now() - interval '3 days'")
    call = encode("GET", "/api/v1/policies/lint", company.staff["admin"].headers)
    if (gaps := json.dumps(send(company.port, call)).count("Monitoring is incomplete for")) != len(company.teams):
        raise SystemExit(f"The lint has {gaps} gaps instead of {len(company.teams)}.")
    return rounds_in_series(itertools.repeat(call))


def lint_with_project_rules(company: LargeCompany, total: int) -> Round:
    psql(company.server.owner, f"""
        INSERT INTO policy_rules (id, name, selector, workflow_id, priority)
            SELECT gen_random_uuid(), project_id || ' ' || name, jsonb_build_object('project_id', project_id, 'environment', name),
                   CASE name WHEN 'dev' THEN '{id_of("workflow dev", 0)}' ELSE '{id_of("workflow prod", 0)}' END::uuid, 500
            FROM environments WHERE name IN ('dev', 'prod');
        ANALYZE policy_rules""")
    return rounds_in_series(itertools.repeat(encode("GET", "/api/v1/policies/lint", company.staff["admin"].headers)))


def grant_for_folder(company: LargeCompany, total: int) -> Round:
    return rounds_in_series(post("/api/v1/user-roles", company.staff["admin"].headers, grant) for grant in company.folder_grants())


def grant_for_project(company: LargeCompany, total: int) -> Round:
    # With a single worker, all calls use the same prepared statements, whose plans can change on the sixth run.
    company.server.restart(DATABASE_MAX_CONNS="10")
    # No open request is waiting for this role.
    role = psql(company.server.owner, "SELECT id FROM roles WHERE name = 'developer'")
    admin = company.staff["admin"].headers
    grants = (post("/api/v1/user-roles", admin, {"user_id": person.id, "role_id": role, "scope": {"project_id": team.project_id}})
              for home in company.teams for person in home.developers for team in company.teams if team is not home)
    send_all(company.port, itertools.islice(grants, 9))
    return rounds_in_series(grants)


def discover_new_secrets(company: LargeCompany, total: int) -> Round:
    team = company.teams[1]
    agent = team.agent
    job = {"job_type": "discover", "agent_scope": {"provider": "vault", "cluster_name": agent.store},
           "payload": {"target_provider_type": "vault", "cluster_name": agent.store}}
    send(company.port, post("/api/v1/jobs", company.staff["admin"].headers, job))
    claimed = send(company.port, agent.claim())
    claim = {**agent.headers, "X-Claim-Id": claimed["claim_id"]}
    # Extend the claim, because all rounds are part of this one discovery.
    psql(company.server.owner, f"UPDATE sync_jobs SET claim_expires_at = now() + interval '1 day' WHERE id = '{claimed['id']}'")
    reports = (encode("POST", agent.path + "/secrets/bulk", claim, {
        "cluster_name": agent.store, "provider_type": "vault", "provider_config": {"kvMount": MOUNT},
        "items": [{"secret_ref": f"{team.folder}prod/new-{turn}-{number}", "version": "1"} for number in range(20)]}) for turn in itertools.count())
    send(company.port, next(reports))
    if (noticed := psql(company.server.owner, "SELECT count(*) FROM outside_changes")) != "20":
        raise SystemExit(f"The discovery has noticed {noticed} new secrets instead of 20.")
    return rounds_in_series(reports)


def series_of_policies(company: LargeCompany, length: int) -> Iterator[dict[str, Any]]:
    """Returns bodies for a dry run or for `apply`. Each policy is new and covers one team's folder."""
    calls = ({"method": "POST", "path": "/api/v1/policies", "body": {
        "name": f"folder {number}", "workflow_id": id_of("workflow prod", 0), "priority": 500, "selector": {"secret_ref_prefix": team.folder}}}
        for number, team in enumerate(itertools.cycle(company.teams)))
    while True:
        yield {"calls": list(itertools.islice(calls, length))}


def apply_policies(company: LargeCompany, total: int) -> Round:
    return rounds_in_series(post("/api/v1/apply", company.staff["admin"].headers, body) for body in series_of_policies(company, 10))


def rule_edits(company: LargeCompany) -> tuple[str, list[dict[str, Any]]]:
    """Creates a rule for one team's folder. Returns its path, and the bodies of a stricter and a weaker version."""
    admin, team = company.staff["admin"].headers, company.teams[7]
    rule = {"name": "folder", "enabled": True, "priority": 500, "selector": {"secret_ref_prefix": team.folder + "dev/"}}
    workflows = (send(company.port, post("/api/v1/workflows", admin, {"name": f"needs {count}", "min_approvers": count})) for count in (2, 3, 1))
    original, *edits = ({**rule, "workflow_id": workflow["id"]} for workflow in workflows)
    return "/api/v1/policies/" + send(company.port, post("/api/v1/policies", admin, original))["id"], edits


def stricter_and_weaker(company: LargeCompany, calls: list[bytes]) -> Round:
    weakened = [send(company.port, call)["effect"]["weaker_secrets"] for call in calls]
    if weakened != (expected := [0, len(company.teams[0].secrets["dev"])]):
        raise SystemExit(f"The edits weakened {weakened} secrets instead of {expected}.")
    return rounds_in_series(itertools.cycle(calls))


def preview_rule(company: LargeCompany, total: int) -> Round:
    path, edits = rule_edits(company)
    headers = {**company.staff["admin"].headers, "Prefer": "lint-once, no-findings"}
    return stricter_and_weaker(company, [encode("POST", "/api/v1/dry-run", headers, {"calls": [{"method": "PUT", "path": path, "body": edit}]})
                                         for edit in edits])


def save_rule(company: LargeCompany, total: int) -> Round:
    path, edits = rule_edits(company)
    headers = {**company.staff["admin"].headers, "Prefer": "return=representation"}
    return stricter_and_weaker(company, [encode("PUT", path, headers, edit) for edit in edits])


@dataclass(frozen=True)
class Case[AnyCompany: (Company, LargeCompany)]:
    name: str
    title: str
    # The lowest accepted ratio of the baseline's CPU time to ours.
    floor: float
    # The approximate calls per second on 2 cores, which determines the number of calls in a round.
    rate: int
    start: Callable[[Setup], contextlib.AbstractContextManager[AnyCompany]]
    prepare: Callable[[AnyCompany, int], Round]
    # If set, the baseline is the measured server itself, with data prepared by this function.
    prepare_baseline: Callable[[AnyCompany, int], Round] | None = None
    # The programs whose CPU time is included in the ratio.
    counted: tuple[Program, ...] = ("server", "database")
    # With `prepare_baseline`, the size of the baseline's company relative to ours.
    baseline_scale: float = 1
    # If set, the rate counts jobs that take several calls each, and a round has a multiple of this many jobs.
    batch: int | None = None


CASES: list[Case[Any]] = [
    Case("read", "a pending patch by ID", 0.9, 1500, small, read),
    Case("submit", "submit a patch with 3 values", 0.9, 500, small, submit),
    Case("approve", "approve a patch", 0.9, 400, small, approve),
    Case("set", f"preview and approve a set of {SET_SIZE} (baseline: {SET_SIZE} similar requests)", 0.5, 3, small, approve_sets, approve_in_fifties),
    Case("list", "list of 50 requests", 0.9, 700, small, list_requests),
    Case("summaries", "list of 50 requests with summaries", 0.9, 200, small, list_with_summaries),
    Case("claim", "claim and complete a job", 0.9, 400, small, claim_and_complete),
    # 1.34 means at most three quarters of the baseline's time.
    Case("whole", "a whole change with its key lookup", 1.34, 128, small, whole_changes, batch=BATCH),
    Case("crowd", f"a pending patch by ID, beside {CROWD:,} of another secret (baseline: without them)", 0.9, 1500, small, read_in_crowd, read),
    Case("large-nobody", "submit when nobody can approve", 0.9, 100, large, submit_for_nobody),
    Case("large-read", "the requester's read, with a mail server", 0.9, 200, large, read_with_mail),
    Case("large-groups", "list of 10 requests with two groups", 0.9, 100, large, list_with_two_groups),
    Case("large-inbox", "an empty inbox beside the requests for another role", 0.9, 1000, large, empty_inbox),
    Case("large-update", "inbox update after one event, for a company-wide approver", 0.9, 100, large, update_inbox),
    Case("large-minimal", "submit and approve with return=minimal", 0.9, 100, large, submit_and_approve_minimal),
    Case("large-gaps", "the lint with a gap in each watch (PostgreSQL's time)", 0.8, 1, large, lint_with_gaps, counted=("database",)),
    Case("large-rules", "the lint with 2,000 rules that select by project (the server's time)", 0.9, 1, large, lint_with_project_rules,
         counted=("server",)),
    Case("large-grant", "a grant for a folder (the server's time)", 0.9, 2, large, grant_for_folder, counted=("server",)),
    Case("large-discovery", "20 new secrets in a watched environment (PostgreSQL's time)", 0.9, 1, middle, discover_new_secrets,
         counted=("database",)),
    Case("large-project", "the tenth and later grants for a project", 0.9, 100, large, grant_for_project),
    Case("large-apply", "apply with 10 policies", 0.9, 1, large, apply_policies),
    Case("large-preview", "preview a folder's rule", 0.9, 4, large, preview_rule),
    Case("large-save", "save a folder's rule", 0.9, 4, large, save_rule),
    Case("growth-preview", "preview a folder's rule (baseline: a tenth of the company)", 0.14, 20, large, preview_rule, preview_rule,
         baseline_scale=0.1),
    Case("growth-save", "save a folder's rule (baseline: a tenth of the company)", 0.14, 20, large, save_rule, save_rule, baseline_scale=0.1),
]
