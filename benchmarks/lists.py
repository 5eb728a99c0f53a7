"""Measures the response time of every list and filter on large tables.

It calls over one connection, as an administrator, a developer and approvers with narrow scopes. Half of the calls get the first page,
the others the following pages. Then come the coverage and the changes of rules, which `--only dry-run,saved` measures alone.

The run fails if the server refuses a call.
"""

import argparse
import http.client
import itertools
import json
import math
import os
import platform
import re
import statistics
import sys
import time
import urllib.parse
from collections.abc import Iterator

from company_rows import TEAMS_PER_UNIT, id_of
from harness import psql
from large_company import LargeCompany, add_options, large_company
from processes import RESTING

COVERAGE = [("admin", "coverage"), ("project's", "coverage"), ("admin", "coverage/folders")]
DRY_RUN = "/api/v1/dry-run"
# Approvers whose permission only covers a folder, a store or a project. Each of them can also list the secrets there.
SCOPED = ["team's", "cluster's", "project's"]
TEAM = 7


def pages(company: LargeCompany):
    """Returns (name, role, path and query) for every list and filter."""
    half = psql(company.server.owner, "SELECT to_char(now() - interval '1 year', 'YYYY-MM-DD\"T\"HH24:MI:SS\"Z\"')")
    request = psql(company.server.owner, "SELECT request_id FROM sync_jobs WHERE job_type = 'read' LIMIT 1")
    team = company.teams[TEAM]
    user, project, agent = team.developers[0].id, team.project_id, team.agent.id

    def each(role, route, filters):
        for filter_text in filters:
            yield f"{route}?{filter_text}".rstrip("?"), role, f"/api/v1/{route}?{filter_text}"

    times = ["since=" + half, "until=" + half]
    yield from each("admin", "requests", [
        "", "limit=1000", "status=pending", "status=failed", "type=read", "requester_id=" + user,
        f"requester_id={user}&status=failed", "project_id=" + project, "environment=prod",
        f"project_id={project}&environment=prod", "may_decide=true", "status=executed&type=read", "may_use_emergency=true"] + times)
    for role in ["approver", *SCOPED]:
        yield from each(role, "requests", ["", "status=pending", "may_decide=true", "decided_by_me=true", "search=team-7/", "search=nowhere",
                                           "decided_by_me=true&search=nowhere"])
    yield from each("approver", "requests", ["may_use_emergency=true", "may_decide=true&search=key_3"])
    yield from each("developer", "requests", ["", "status=pending", "search=nowhere"])
    for role in ["approver", *SCOPED]:
        yield from each(role, "requests", ["may_decide=true&with_reviews=true&with_summary=true", "decided_by_me=true&with_summary=true"])
    for role in ["admin", "developer", "approver", *SCOPED]:
        yield from each(role, "overview", [""])
    yield from each("admin", "audit-events/actors", ["", "limit=1000"])
    for part in ["timeline", "explain"]:
        yield f"requests/{{id}}/{part}", "admin", f"/api/v1/requests/{request}/{part}"
    yield from each("admin", "audit-events", [
        "", "limit=1000", f"actor=user:{user}", "action=wrap.retrieve", "action=role.edit", "resource=request:" + request,
        "correlation_id=" + request, f"actor=user:{user}&action=wrap.retrieve", f"actor=user:{user}&until={half}"] + times)
    yield from each("admin", "jobs", ["", "limit=1000", "status=failed", "status=queued", "job_type=read",
                                      "agent_id=" + agent, f"agent_id={agent}&status=failed", "request_id=" + request])
    yield from each("developer", "jobs", [""])
    for route in ["agents", "users", "roles", "user-roles", "workflows", "policies", "projects", "environments", "argocd-endpoints",
                  "gitops-app-mappings"]:
        yield from each("admin", route, ["", "limit=1000"])
    yield "users/{id}/roles", "admin", f"/api/v1/users/{user}/roles"
    yield "projects/{id}/environments", "admin", f"/api/v1/projects/{project}/environments"
    yield from each("admin", "policies/lint", ["", "notes=true"])
    for role in SCOPED:
        yield from each(role, "secrets", ["", "limit=1000", "status=missing", "label=team:t7"])
    yield from each("developer", "secrets", [
        "", "limit=1000", "cluster_name=store-0", "provider=vault", "status=missing", "ref_prefix=" + team.folder, "label=team:t7",
        "label=team:t7&label=tier:gold&cluster_name=store-0", "offset=5000"])
    for role in ["developer", *SCOPED]:
        yield from each(role, "secrets", ["search=team-7/", "search=team", "search=team-7/+key_3&with_keys=true", "search=key&with_keys=true",
                                          "with_keys=true&search=" + urllib.parse.quote("schlüssel")])
    yield from each("admin", "stores", [""])
    for name, owner, approver in (("usual", team, "team's"), ("busy", company.teams[0], "cluster's")):
        secret, roles = owner.secrets["prod"][0].id, ["admin", "developer", approver]
        page = ["secrets/{}/details", "secrets/{}/history", "secrets/{}/history?type=read&since=" + half,
                "requests?secret_id={}&open=true&with_summary=true", "requests?secret_id={}"]
        for role, route in [*itertools.product(roles, page), ("admin", "audit-events?secret_id={}")]:
            yield route.format(f"{{{name}}}"), role, "/api/v1/" + route.format(secret)


def grants_to_remove(company: LargeCompany) -> Iterator[str]:
    """Repeatedly yields the ID of an approver's grant, restoring the grant each time."""
    owner, team = company.server.owner, company.teams[TEAM]
    row = psql(owner, f"""SELECT to_jsonb(g) FROM user_roles g JOIN roles r ON r.id = g.role_id
                          WHERE r.name = 'approver' AND g.user_id = '{team.approvers[1].id}'""")
    while True:
        psql(owner, f"INSERT INTO user_roles SELECT * FROM jsonb_populate_record(NULL::user_roles, '{row}') ON CONFLICT DO NOTHING")
        yield json.loads(row)["id"]


def rule_changes(company: LargeCompany):
    """Returns (name, role, path, bodies) for dry runs and for changes that are saved."""
    policy, environment = id_of("policy prod", TEAM // TEAMS_PER_UNIT), id_of("prod", TEAM)
    workflow = psql(company.server.owner, "SELECT id FROM workflow_definitions WHERE name = 'standard'")
    changes = {
        "a policy for all secrets": {"method": "POST", "path": "/api/v1/policies", "body": {
            "name": "all", "workflow_id": workflow, "priority": 500, "selector": {"secret_ref_prefix": "unit-"}}},
        "no policy": {"method": "DELETE", "path": "/api/v1/policies/" + policy},
        "a mistyped target": {"method": "PUT", "path": f"/api/v1/environments/{environment}/targets", "body": {
            "targets": [{"provider_type": "vault", "secret_ref_prefix": "unit-1/taem-7/prod/"}]}},
    }
    policies = ({"name": f"folder {number}", "workflow_id": workflow, "priority": 500, "selector": {"secret_ref_prefix": team.folder}}
                for number, team in enumerate(itertools.cycle(company.teams)))
    return [*(("dry-run: " + name, "admin", DRY_RUN, itertools.repeat({"calls": [call]})) for name, call in changes.items()),
            ("saved: a grant for a folder", "admin", "/api/v1/user-roles", company.folder_grants()),
            ("saved: a policy for a folder", "admin", "/api/v1/policies", policies),
            ("saved: an approver's grant removed", "admin", "/api/v1/user-roles/", grants_to_remove(company))]


class Refused(Exception):
    """The server returned an error, for example after a statement timeout."""


class Client:
    """One persistent connection."""

    def __init__(self, company: LargeCompany):
        self.connection = http.client.HTTPConnection("127.0.0.1", company.port)
        team = company.teams[TEAM]
        self.headers = {role: company.server.login(role) for role in company.server.users}
        self.headers |= {role: person.headers for role, person in zip(SCOPED, [team.approvers[1], team.agent.keeper, team.approvers[0]])}

    def call(self, role, path, bodies=None):
        """Returns (milliseconds, Link header). With `bodies`, takes the next item and either POSTs it or, if it's an ID, deletes it."""
        method, content, headers = "GET", None, {**self.headers[role], "Content-Type": "application/json"}
        item = next(bodies) if bodies else None
        if isinstance(item, str):
            method, path, headers = "DELETE", path + item, {**headers, "Prefer": "return=representation"}
        elif item:
            method, content = "POST", json.dumps(item)
        began = time.perf_counter()
        self.connection.request(method, path, content, headers)
        response = self.connection.getresponse()
        body = response.read()
        took = (time.perf_counter() - began) * 1000
        if response.status not in (200, 201) or path == DRY_RUN and not json.loads(body).get("effect", {}).get("rows"):
            raise Refused(f"{path}: {response.status} {body[:300]!r}")
        return took, response.headers.get("Link")


def following(link):
    return link[1:link.index(">")] if link else None


def measure(client, role, path, calls, bodies=None):
    """Measures after a warm-up. Half of the calls read the first page, the others follow the links."""
    times = []
    here = path
    for _ in range(10):
        client.call(role, path, bodies)
    for number in range(calls):
        took, link = client.call(role, here, bodies)
        times.append(took)
        here = (following(link) if number % 2 else None) or path
    return times


def measure_all(client, cases, calls):
    """Returns (name, role, times) for each case."""
    rows: list[tuple[str, str, list[float]]] = []
    for name, role, path, bodies in cases:
        print(f"{len(rows) + 1:4} {role:10} {name}", file=sys.stderr)
        try:
            rows.append((name, role, measure(client, role, path, calls, bodies)))
        except Refused as refusal:
            print(refusal, file=sys.stderr)
            rows.append((name, role, [math.inf]))
    return rows


def table(rows):
    """Returns the table for benchmarks/README.md, slowest list first."""
    lines = ["| list | as | p50 | p99 | |", "|---|---|---|---|---|"]
    for name, role, times in sorted(rows, key=lambda row: -late(row[2])):
        shown = re.sub(r"[0-9a-f]{8}-[0-9a-f-]{27}", "…", name)
        verdict = "**refused**" if math.inf in times else ""
        lines.append(f"| `{shown}` | {role} | {statistics.median(times):.1f} | {late(times):.1f} | {verdict} |")
    return "\n".join(lines)


def late(times):
    return sorted(times)[min(len(times) - 1, int(len(times) * 0.99))]


def main():
    parser = argparse.ArgumentParser()
    add_options(parser)
    parser.add_argument("--calls", type=int, default=200, help="per list and filter")
    parser.add_argument("--only", type=lambda text: text.split(","), default=[""], help="only the calls whose name has one of these words")
    options = parser.parse_args()
    with large_company(options.programs, options.size, options.keep, SB_GITOPS_ENABLED="true", **RESTING) as company:
        print(f"{os.cpu_count()} cores, {platform.platform()}; {company.describe()}; milliseconds", flush=True)
        client = Client(company)
        few = max(1, options.calls // 4)
        succeeded = []
        groups: list[tuple[str, int, list[tuple]]] = [
            ("Lists", options.calls, [(*page, None) for page in pages(company)]),
            ("Coverage", few, [(route, role, "/api/v1/" + route, None) for role, route in COVERAGE]),
            ("Changes of rules", few, rule_changes(company))]
        for title, calls, cases in groups:
            if rows := measure_all(client, [case for case in cases if any(word in case[0] for word in options.only)], calls):
                print(f"\n{title}\n\n{table(rows)}", flush=True)
                succeeded += [math.inf not in times for _, _, times in rows]
        if not succeeded:
            raise SystemExit("No call has such a name.")
        if not all(succeeded):
            raise SystemExit(f"\n{succeeded.count(False)} of {len(succeeded)} were refused.")
        print(f"\nAll {len(succeeded)} were answered.")


if __name__ == "__main__":
    main()
