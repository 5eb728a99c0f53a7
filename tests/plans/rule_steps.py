"""Roles, grants, projects and rules, alone and in series."""

from pathlib import Path

from company_rows import id_of
from harness import ProgramError
from stage import API, at_scale, once, repeated

SERIES = 100


def try_series(stage, calls):
    responses = stage.api("POST dry-run", {"calls": calls}, Prefer="lint-once")["answers"]
    if len(responses) != len(calls) or any(response["status"] >= 400 for response in responses):
        raise ProgramError(f"The dry run of {len(calls)} calls has {len(responses)} answers. The last: {responses[-1:]}")


def add_and_remove(stage, collection, bodies):
    calls = [{"method": "POST", "path": API + collection, "body": body, "new_id": id_of("new", number)} for number, body in enumerate(bodies)]
    try_series(stage, calls)
    calls = [{"method": "DELETE", "path": f"{API}{collection}/{each}"} for each in stage.api("POST apply", {"calls": calls})["new_ids"].values()]
    try_series(stage, calls)
    stage.api("POST apply", {"calls": calls})


@repeated
def grants(stage):
    # No open request waits for this role.
    grant = {"user_id": id_of("crowd", 0), "role_id": stage.roles["developer"], "scope": {"project_id": stage.team.project_id}}
    stage.api("DELETE " + stage.create("user-roles", **grant)[0])


@repeated
def roles(stage):
    path, role = stage.create("roles", name=stage.name(), permissions=["secret.approve", "secret.list"])
    grant = {"user_id": stage.team.lead.id, "role_id": role["id"], "scope": {"secret_ref_prefix": stage.team.folder}}
    granted, _ = stage.create("user-roles", **grant, ends_at="2099-01-01T00:00:00Z")
    stage.api("GET " + path)
    stage.api("PUT " + path, {"description": "New."})
    stage.api(f"PUT {path}/permissions", {"permissions": ["secret.approve"]})
    stage.api("DELETE " + granted)
    stage.api("DELETE " + path)


@repeated
def projects(stage):
    project_path, project = stage.create("projects", name=stage.name())
    path, _ = stage.create("environments", project_id=project["id"], name="live", type="dev")
    stage.api(f"PUT {path}/targets", {"targets": [{"provider_type": "vault", "secret_ref_prefix": project["name"] + "/"}]})
    stage.api(f"PUT {path}/type", {"type": "prod"})
    stage.api(f"PUT {path}/watch", {"outside_changes": True, "max_age_seconds": 86400})
    stage.api("GET " + path)
    stage.api("DELETE " + path)
    stage.api(f"PUT {project_path}/status", {"status": "archived"})


@repeated
def rules(stage):
    workflow_path, workflow = stage.create("workflows", name=stage.name(), min_approvers=2, emergency_role_id=stage.roles["on call"],
                                           notification_channels=["email:team@example.org"])
    path, _ = stage.create("policies", name=stage.name(), workflow_id=workflow["id"], priority=500, selector={"secret_ref_prefix": stage.team.folder})
    stage.api("PUT " + workflow_path, stage.api("GET " + workflow_path) | {"min_approvers": 1})
    stage.api("PUT " + path, stage.api("GET " + path) | {"priority": 600})
    for route in (f"GET {path}/approvers", f"GET {path}/approvers?emergency=true", "DELETE " + path, "DELETE " + workflow_path):
        stage.api(route)


@once
def protection(stage):
    team = stage.company.teams[15]
    for first, is_dry in ((0, True), (0, False), (10, False)):
        stage.api("POST protections", {"folder": f"{team.agent.store}:{team.folder}dev/", "approvals": 2, "anyway": True, "weaken": True,
                                       "approvers": [f"crowd{first + number}@example.org" for number in range(20)], "dry_run": is_dry})
    new = {"folder": f"{team.agent.store}:{stage.name()}/prod/", "weaken": True}
    stage.api("POST protections", new | {"approver_groups": ["leads"], "production": True, "anyway": True})
    stage.api("POST protections/remove", new | {"environment": True})


@once
def short_series(stage):
    add_and_remove(stage, "roles", [{"name": stage.name()}])


@at_scale
def series_of_policies(stage):
    add_and_remove(stage, "policies", [{"name": stage.name(), "workflow_id": id_of("workflow prod", 0), "priority": 500,
                                        "selector": {"secret_ref_prefix": f"folder-{number}/"}} for number in range(SERIES)])


@at_scale
def series_of_grants(stage):
    add_and_remove(stage, "user-roles", [{"user_id": id_of("crowd", number), "role_id": stage.roles["approver"],
                                          "scope": {"secret_ref_prefix": stage.team.folder}} for number in range(SERIES)])


@at_scale
def configuration_as_code(stage):
    token, configuration = (Path(stage.server.directory, name) for name in ("token", "company.yaml"))
    token.touch(0o600)
    token.write_text(stage.admin["Authorization"].split()[1])
    login = {"SB_SERVER": stage.server.url, "SB_TOKEN_FILE": str(token), "HOME": stage.server.directory}
    configuration.write_text(stage.run("sbctl", "export", "--stores", **login))
    stage.run("sbctl", "diff", "-f", configuration.name, **login)
