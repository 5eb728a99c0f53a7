"""Sweepers, and the commands of sb-server. They end open requests and logins, so they come last."""

import glob
import json
import os
import re
import time

from excuses import COMMANDS_NOT_PLAYED
from harness import ProgramError, free_port, wait_for
from large_company import approval
from processes import RESTING
from stage import once

SOURCES = os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../server")


def sweeper_names():
    names = set()
    for path in glob.glob(SOURCES + "/*/sweepers.cpp"):
        with open(path, encoding="utf-8") as file:
            names.update(re.findall(r'sweepers\.add\w*\(\s*u"([\w-]+)"', file.read()))
    return names


@once
def sweepers(stage):
    # The mails of the earlier steps would take long.
    stage.sql("DELETE FROM notification_outbox")
    team = stage.team
    # All applications use this secret, so hundreds of rollouts begin at once.
    for _ in range(3):
        request = stage.call(None, team.change(team.developers[0], team.secrets["dev"][-1]))
        stage.call(None, approval(team.approvers[0], request["id"]))
        stage.finish_jobs(team.agent)
    stage.sql(f"""
        SET session_replication_role = replica;
        UPDATE access_requests SET expires_at = now() WHERE status = 'pending' AND id::text < '4';
        UPDATE secret_wraps SET expires_at = now() WHERE shredded_at IS NULL AND request_id::text > 'f';
        UPDATE request_reminders SET due_at = now() WHERE request_id::text < '6';
        UPDATE user_roles SET ends_at = now() WHERE role_id = '{stage.roles["on call"]}';
        UPDATE sessions SET expires_at = now() - interval '1 year' WHERE user_id IN (SELECT id FROM users WHERE email LIKE 'user7__@%');
        UPDATE environment_watches SET max_age_seconds = 20 * 86400""")
    target = {"name": "extra", "cluster": stage.team.agent.store, "provider_type": "vault", "scope": stage.team.folder}
    intervals = [*RESTING, "SB_WORKER_DISCOVER_INTERVAL", "SB_WORKER_GITOPS_TIMEOUT_INTERVAL", "SB_OIDC_SESSION_CHECK"]
    stage.server.restart(**dict.fromkeys(intervals, "1s"), SB_WORKER_AGENTS_STALE_AFTER="3s", SB_DISCOVER_TARGETS_JSON=json.dumps([target]))
    # No setting makes the housekeeping run again.
    wanted = dict.fromkeys(sweeper_names(), 7) | {"housekeeping": 1}

    def runs_of(sweeper):
        runs = re.findall(r'sb_sweeper_runs_total\{outcome="(\w+)",task="([\w-]+)"\} (\d+)', stage.api("GET /metrics", who={}))
        if failed := [name for outcome, name, _ in runs if outcome == "failure"]:
            raise ProgramError(f"These sweepers have failed: {', '.join(failed)}.")
        return sum(int(count) for outcome, name, count in runs if (outcome, name) == ("success", sweeper))

    try:
        for name, count in wanted.items():
            for number in range(1, count + 1):
                wait_for(lambda: runs_of(name) >= number, f"the sweeper {name} has made run {number}", pause=1)
        wait_for(lambda: stage.company.mail.count, "a mail has arrived")
    finally:
        stage.server.restart()


@once
def commands(stage):
    played = {"dev", "serve"}

    def run(command, *arguments, database=stage.server.owner, **options):
        stage.run("sb-server", command, *arguments, DATABASE_URL=database, API_ADDR=f"127.0.0.1:{free_port()}", **options)
        played.add(command)

    of_service = stage.server.database_url
    run("migrate", "--app-role", "sb_app")
    # The mock cannot answer their check of the client's secret.
    without_provider = dict.fromkeys(stage.provider.settings, "")
    run("check-config", database=of_service, **without_provider)
    # It finds the agents offline.
    run("doctor", database=of_service, codes=(0, 1), **without_provider)
    run("user", "add", "--email", "operator@example.org", "--role", "admin")
    run("move-identities", "--from", stage.provider.issuer, SB_OIDC_ISSUER=stage.provider.issuer + "/moved")
    run("archive", "--before", time.strftime("%Y-%m-%d", time.gmtime(time.time() - 710 * 86400)), "--file", "archive")
    run("backup", "--file", "backup")
    stage.sql("CREATE DATABASE restored")
    run("restore", "--file", "backup", "--app-role", "sb_app", database=stage.server.owner + "&dbname=restored")
    run("recover", database=stage.server.owner + "&dbname=restored")
    if others := set(re.findall(r"(?m)^  sb-server (\w[\w-]*)", stage.run("sb-server", "--help"))) ^ (played | set(COMMANDS_NOT_PLAYED)):
        raise ProgramError(f"The commands of sb-server differ from those that are played or excused: {', '.join(sorted(others))}.")
