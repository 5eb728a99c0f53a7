"""Compares the server with an earlier version and with baselines. See benchmarks/README.md."""

import argparse
import json
import os
import platform
import re
import shutil
import statistics
import subprocess
import tempfile
import time
import urllib.error
import urllib.request

import statement_trace
from processes import Server, pgbench, psql, resident_mib, wrk

CONNECTIONS = 8
AGENTS = 1000
FILE_TARGET = {"target_provider_type": "file", "target_secret_ref": "bench/db", "justification": "benchmark"}


def call(server, method, path, body=None, headers=None):
    """Returns (status, JSON). Retries while the server finds its database connections closed."""
    for _ in range(40):
        request = urllib.request.Request(
            server.url + path, method=method, headers=headers or {},
            data=None if body is None else json.dumps(body).encode(),
        )
        try:
            with urllib.request.urlopen(request) as answer:
                text = answer.read()
                return answer.status, json.loads(text) if text else None
        except urllib.error.HTTPError as refused:
            if refused.code != 503:
                raise SystemExit(f"{method} {path}: {refused.code} {refused.read().decode()}")
            time.sleep(0.1)
    raise SystemExit(f"{method} {path} stays 503")


def login(server, role):
    user = server.users[role]
    _, said = call(server, "POST", "/api/v1/auth/login",
                   {"email": user["email"], "password": user["password"]})
    return {"Authorization": "Bearer " + said["token"]}


def submit_read(server, headers):
    return call(server, "POST", "/api/v1/requests/read", {**FILE_TARGET, "target_keys": ["K"]}, headers)[1]["id"]


def copy_request(server, template, count, status):
    """Copies a request, and its job if it has one. Returns the ids of the copies."""
    text = psql(server.owner, f"""
        CREATE TEMP TABLE one AS SELECT * FROM access_requests WHERE id = '{template}';
        CREATE TEMP TABLE job AS SELECT * FROM sync_jobs WHERE request_id = '{template}';
        CREATE TEMP TABLE ids AS SELECT gen_random_uuid() AS request_id, gen_random_uuid() AS job_id
            FROM generate_series(1, {count});
        INSERT INTO access_requests SELECT (jsonb_populate_record(one, jsonb_build_object('id', ids.request_id,
            'job_id', CASE WHEN '{status}' = 'approved' THEN ids.job_id END))).* FROM one, ids;
        INSERT INTO sync_jobs SELECT (jsonb_populate_record(job, jsonb_build_object('id', ids.job_id,
            'request_id', ids.request_id, 'correlation_id', ids.request_id,
            'payload', jsonb_set(job.payload, '{{request_id}}', to_jsonb(ids.request_id::text))))).* FROM job, ids;
        ANALYZE access_requests; ANALYZE sync_jobs;
        SELECT request_id FROM ids;""")
    return text.split()


class Load:
    """One kind of call. `run(seconds)` returns (calls per second, calls)."""

    name: str

    def __init__(self, server, options):
        self.server = server
        self.options = options
        self.developer = login(server, "developer")
        self.prepare()

    def prepare(self):
        pass

    def get(self, path, headers, seconds):
        return wrk(self.server.url + path, seconds, CONNECTIONS, [f"{name}: {value}" for name, value in headers.items()])[:2]


class Health(Load):
    name = "`GET /healthz`"
    aim = None

    def run(self, seconds):
        return self.get("/healthz", {}, seconds)


class ReadOne(Load):
    name = "`GET /requests/:id`"
    aim = 2.5

    def prepare(self):
        self.path = "/api/v1/requests/" + submit_read(self.server, self.developer)

    def run(self, seconds):
        return self.get(self.path, self.developer, seconds)


class ReadApproved(Load):
    """A patch of a project, with a vote and a job."""

    name = "`GET /requests/:id`, approved"
    aim = 1

    def prepare(self):
        admin = login(self.server, "admin")
        project = call(self.server, "POST", "/api/v1/projects", {"name": "bench"}, admin)[1]["id"]
        call(self.server, "POST", "/api/v1/environments", {"project_id": project, "name": "dev"}, admin)
        patch = {**FILE_TARGET, "key_values": {"K": "1"}, "project_id": project, "environment": "dev"}
        request = call(self.server, "POST", "/api/v1/requests", patch, self.developer)[1]["id"]
        call(self.server, "POST", f"/api/v1/requests/{request}/approve", {}, login(self.server, "approver"))
        self.path = "/api/v1/requests/" + request

    def run(self, seconds):
        return self.get(self.path, self.developer, seconds)


class ReadList(Load):
    name = "list of 50 requests"
    aim = 1

    def prepare(self):
        copy_request(self.server, submit_read(self.server, self.developer), 200, "pending")

    def run(self, seconds):
        return self.get("/api/v1/requests?limit=50", self.developer, seconds)


class Submit(Load):
    name = "submit with 3 values"
    aim = 1.3

    def run(self, seconds):
        body = json.dumps({**FILE_TARGET, "key_values": {"A": "1", "B": "2", "C": "3"}})
        return wrk(self.server.url + "/api/v1/requests", seconds, CONNECTIONS,
                   ["Authorization: " + self.developer["Authorization"]], "post.lua", [body])[:2]


class Approve(Load):
    name = "approve"
    aim = 1.3

    def prepare(self):
        self.approver = login(self.server, "approver")
        self.left = copy_request(self.server, submit_read(self.server, self.developer), self.options.requests, "pending")
        self.file = os.path.join(self.server.directory, "pending")

    def run(self, seconds):
        with open(self.file, "w") as file:
            file.write("\n".join(self.left))
        rate, count = wrk(self.server.url, seconds, CONNECTIONS, ["Authorization: " + self.approver["Authorization"]],
                          "approve.lua", [self.file])[:2]
        # Calls at the end of the run may have no counted answer.
        self.left = self.left[count + 2 * CONNECTIONS:]
        return rate, count


class ClaimAndComplete(Load):
    name = "claim and complete a job"
    aim = 0.9

    def prepare(self):
        _, minted = call(self.server, "POST", "/api/v1/agents", {"name": "bench", "scope": {}}, login(self.server, "admin"))
        self.agent, self.secret = minted["id"], minted["agent_secret"]
        request = submit_read(self.server, self.developer)
        call(self.server, "POST", f"/api/v1/requests/{request}/approve", {}, login(self.server, "approver"))
        copy_request(self.server, request, self.options.jobs, "approved")
        call(self.server, "POST", f"/api/v1/agents/{self.agent}/heartbeat", None, self.headers())

    def headers(self):
        return {"X-Agent-Secret": self.secret}

    def jobs(self, status):
        return int(psql(self.server.owner, f"SELECT count(*) FROM sync_jobs WHERE status = '{status}'"))

    def run(self, seconds):
        before = self.jobs("succeeded")
        wrk(self.server.url, seconds, CONNECTIONS, [], "claim.lua", [self.agent, self.secret], threads=CONNECTIONS)
        done = self.jobs("succeeded") - before
        if self.jobs("queued") == 0:
            raise SystemExit("the queue ran dry; run again with more --jobs")
        return done / seconds, done


def measured(load, seconds):
    """Returns (calls per second, CPU seconds of the server per call, CPU seconds of its PostgreSQL per call)."""
    before = load.server.cpu_seconds()
    rate, count = load.run(seconds)
    after = load.server.cpu_seconds()
    return rate, *((end - begin) / max(1, count) for begin, end in zip(before, after))


def median(values):
    return statistics.median(values)


def compare(kind, old, new, options):
    """Runs both versions in turn. Prints one line of the table."""
    loads = [kind(server, options) for server in (old, new)]
    runs: list[list[tuple[float, ...]]] = [[], []]
    for number in range(options.rounds + 1):
        for side, load in enumerate(loads):
            runs[side].append(measured(load, options.seconds if number else 1))
    # The first run warms up.
    olds, news = runs[0][1:], runs[1][1:]
    faster = median([now[0] / then[0] for then, now in zip(olds, news)])
    cheaper = median([sum(now[1:]) / sum(then[1:]) for then, now in zip(olds, news)])
    cpu = [" + ".join(f"{median([one[part] for one in side]) * 1e6:,.0f}" for part in (1, 2)) for side in (olds, news)]
    aim = f"≥ {kind.aim}" if kind.aim else "–"
    print(f"| {kind.name} | {median([one[0] for one in olds]):,.0f} | {median([one[0] for one in news]):,.0f} | **{faster:.2f}** | {aim} "
          f"| {cpu[0]} | {cpu[1]} | {cheaper:.2f} |", flush=True)
    return loads[1]


def against(name, baseline, aim, pairs):
    ratio = median([ours / theirs for ours, theirs in pairs])
    print(f"| {name} | {baseline} | {median([ours for ours, _ in pairs]):,.0f} | {median([theirs for _, theirs in pairs]):,.0f} "
          f"| **{ratio:.2f}** | ≥ {aim} |", flush=True)


def health_against_qt(server, options):
    qt = subprocess.Popen([os.path.join(options.programs, "sb-bench-static")], stdout=subprocess.PIPE, text=True)
    try:
        assert qt.stdout
        address = f"http://127.0.0.1:{int(qt.stdout.readline())}/healthz"
        pairs = [(wrk(server.url + "/healthz", options.seconds, CONNECTIONS)[0], wrk(address, options.seconds, CONNECTIONS)[0])
                 for _ in range(options.rounds)]
        against("`GET /healthz`", "Qt's HTTP server alone", 0.25, pairs)
    finally:
        qt.kill()
        qt.wait()


def traced(server, run, needle):
    """Returns the SQL statements that the server sends during `run`."""
    cut = "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'sb_app'"
    psql(server.owner, "ALTER ROLE sb_app SET log_statement = 'all';"
                       "ALTER ROLE sb_app SET log_parameter_max_length = -1;" + cut)
    time.sleep(0.3)
    before = len(server.database_log())
    run()
    time.sleep(0.3)
    log = server.database_log()[before:]
    psql(server.owner, "ALTER ROLE sb_app RESET ALL;" + cut)
    return statement_trace.statements(log, needle)


def claim_script(load):
    """Returns the claim and completion of one job as a script for pgbench."""
    seen = {}
    jobs = f"/api/v1/agents/{load.agent}/jobs/"

    def once():
        _, job = call(load.server, "POST", jobs + "claim", headers=load.headers())
        call(load.server, "POST", f"{jobs}{job['id']}/complete", {"status": "succeeded"}, load.headers())
        seen.update(job)

    found = traced(load.server, once, load.agent)
    variables = {seen["id"]: "id", seen["payload"]["request_id"]: "request_id", seen["claim_id"]: "claim_id"}
    lines = []
    for sql in found:
        is_claim = "SKIP LOCKED" in sql
        # The server generates the claim's id itself. The baseline uses PostgreSQL for it.
        one = sql.replace(f"'{seen['claim_id']}'", "gen_random_uuid()") if is_claim else sql
        one = one.replace(f"job:{seen['id']}", "job:00000000-0000-4000-8000-000000000000")
        one = one.replace(f"request:{seen['payload']['request_id']}", "request:00000000-0000-4000-8000-000000000000")
        lines += statement_trace.script([one], {} if is_claim else variables)
        lines[-1] += " \\gset\n" if is_claim else ";\n"
    file = os.path.join(load.server.directory, "claim.sql")
    with open(file, "w") as script:
        script.write("".join(lines))
    return file


def claims_against_pgbench(load, options):
    file = claim_script(load)
    load.run(1)
    pairs = [(load.run(options.seconds)[0], pgbench(load.server.database, file, options.seconds, CONNECTIONS))
             for _ in range(options.rounds)]
    against("claim and complete a job", "pgbench with the same SQL", 0.9, pairs)


def herd(server, options):
    """Measures a person's calls while agents without work ask again at once."""
    admin = login(server, "admin")
    agents = [call(server, "POST", "/api/v1/agents", {"name": f"herd {number}", "scope": {"provider_type": "aws-sm"}}, admin)[1]
              for number in range(AGENTS)]
    file = os.path.join(server.directory, "agents")
    with open(file, "w") as lines:
        lines.write("\n".join(agent["id"] + " " + agent["agent_secret"] for agent in agents))
    person = login(server, "developer")
    path = server.url + "/api/v1/requests/" + submit_read(server, person)
    header = ["Authorization: " + person["Authorization"]]

    def late():
        return wrk(path, options.seconds, 2, header)[2]

    late()
    pairs = []
    answers = []
    for _ in range(options.rounds):
        alone = late()
        script = os.path.join(os.path.dirname(os.path.abspath(__file__)), "herd.lua")
        agents_load = subprocess.Popen(
            ["wrk", "-t1", f"-c{AGENTS}", f"-d{options.seconds + 3}s", "--timeout", "30s", "-s", script, server.url, "--", file],
            stdout=subprocess.PIPE, text=True)
        time.sleep(2)
        pairs.append((late(), alone))
        said = agents_load.communicate()[0]
        asked = re.search(r"(\d+) requests in", said)
        if agents_load.returncode or "Non-2xx" in said or "Socket errors" in said or not asked:
            raise SystemExit(f"the agents did not ask as they should:\n{said}")
        answers.append(int(asked[1]) / (options.seconds + 3))
    ratio = median([beside / alone for beside, alone in pairs])
    print(f"\np99 of `GET /requests/:id` for 2 callers: {median([alone for _, alone in pairs]):.1f} ms alone, "
          f"{median([beside for beside, _ in pairs]):.1f} ms while {AGENTS:,} agents ask for work without a pause: "
          f"**{ratio:.1f} times** (aim: ≤ 2). The agents got {median(answers):,.0f} answers a second.", flush=True)


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--programs", required=True)
    parser.add_argument("--earlier", required=True, help="folder with the sb-server to compare with")
    parser.add_argument("--seconds", type=int, default=4, help="length of one run of load")
    parser.add_argument("--rounds", type=int, default=5, help="runs of each version")
    parser.add_argument("--jobs", type=int, default=120_000, help="jobs in the queue")
    parser.add_argument("--requests", type=int, default=60_000, help="requests to approve")
    parser.add_argument("--only", default="", help="words of the calls to measure, separated by commas")
    options = parser.parse_args()
    directory = tempfile.mkdtemp(prefix="sb-bench-")
    print(f"{os.cpu_count()} cores, {platform.platform()}, {CONNECTIONS} connections, medians of {options.rounds} runs of "
          f"{options.seconds} s in turn\n")
    wanted = [word for word in options.only.split(",") if word]

    def is_wanted(name):
        return not wanted or any(word in name for word in wanted)

    servers = []
    try:
        for programs, name in ((options.earlier, "earlier"), (options.programs, "now")):
            servers.append(Server(programs, os.path.join(directory, name)))
        time.sleep(2)
        idle = [resident_mib(server.pid) for server in servers]
        print("| call | 0.1.0, calls/s | now, calls/s | ratio | aim | 0.1.0, CPU in µs | now, CPU in µs | ratio |\n"
              "|---|---|---|---|---|---|---|---|", flush=True)
        loads = {kind: compare(kind, servers[0], servers[1], options)
                 for kind in (Health, ReadOne, ReadApproved, ReadList, Submit, ClaimAndComplete, Approve) if is_wanted(kind.name)}
        if is_wanted("baseline"):
            print("\n| call | baseline | server, calls/s | baseline, calls/s | ratio | aim |\n|---|---|---|---|---|---|", flush=True)
            health_against_qt(servers[1], options)
            if ClaimAndComplete in loads:
                claims_against_pgbench(loads[ClaimAndComplete], options)
        if is_wanted("herd"):
            herd(servers[1], options)
        print("\nresident memory after the start: {:.1f} MiB before, {:.1f} MiB now (aim: ≤ 48); after the load: {:.1f} MiB now".format(
            *idle, resident_mib(servers[1].pid)))
    finally:
        for server in servers:
            server.stop()
        shutil.rmtree(directory, ignore_errors=True)


if __name__ == "__main__":
    main()
