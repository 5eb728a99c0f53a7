"""The first three judges. `check` runs after each step, and steps pass their results to the `check_…` functions."""

import re
from typing import NamedTuple

from access.model import (APPROVE, FOLDER_ROLE, FOLDERS, PASSWORD_LOGIN, PIPELINE_LOGIN, PROVIDER_LOGIN, REQUEST, REQUESTER, SCOPES,
                          SCOPES_OF_ENVIRONMENT, SERVICE, SHOP, Credential, address)
from access.scene import bearer
from harness import ProgramError

PROMISES = {
    "login": "Said is done: a person can log in if the account is enabled and has that way in, and not otherwise.",
    "report": "Said is done: each credential can request and vote exactly where the access report says.",
    "explain": "Said is done: “request explain” names exactly those who can vote.",
    "source": "Said is done: the access report names the groups that give a role, and the time at which it ends.",
    "repeat": "Repeating changes nothing: a login or a push without news leaves all rights equal.",
    "taken": "The intent holds: access that was taken away is gone, and nobody has access that was never given.",
    "given": "The intent holds: access that was given stays until somebody takes it away.",
    "limit": "The intent holds: an end or a scope limits a role, or the answer warns.",
    "removal": "The intent holds: the answer to a removal says who loses a role, and who still holds it.",
    "protection": "The intent holds: a protected folder needs its approvers, until somebody puts a rule above it.",
    "coverage": "Rules do as said: the coverage shows the rule and the environment that requests get.",
    "effect": "Rules do as said: the effect counts the secrets whose requests change, and says if they get weaker.",
    "reach": "Rules do as said: the effect names the grants that gain or lose secrets.",
    "shadow": "Rules do as said: the lint reports a rule that can never decide, and no rule that does.",
    "note": "Rules do as said: the lint has a note exactly if a rule decides for no known secret.",
    "shortage": "Rules do as said: the lint and “doctor” find too few approvers exactly if no request of a rule can be approved.",
    "local": "Rules do as said: a note of the lint names the environments in which a rule has too few approvers.",
    "approvers": "Rules do as said: “policy approvers” names exactly those who can approve a request of the rule.",
    "export": "Rules do as said: an export applied to an empty server with the same stores gives each secret the same rule.",
    "project": "Rules do as said: a project's access report has the grants that work in its environments, and no others.",
}

# The words with which sbctl reports that a person has a role beside the grant at hand, and that a folder's role leaves its folder.
HOLDS_OTHERWISE = r"(still|also) (has|have|holds?)\b|no effect while the user has the role"
BEYOND_FOLDER = rf"Warning:.* meant for .*{SHOP}"


class Violation(Exception):
    def __init__(self, promise, text):
        super().__init__(f"Seen: {text}\nPromised: {PROMISES[promise]}")
        self.promise = promise


def require(condition, promise, text):
    if not condition:
        raise Violation(promise, text)


class Row(NamedTuple):
    """A row of the access report, in the model's words."""
    person: str
    role: str
    scope: str
    permissions: frozenset
    groups: frozenset
    has_end: bool
    is_enabled: bool

    def __str__(self):
        return f"{self.person} holds “{self.role}” ({self.scope})" + "".join(f" through {group}" for group in sorted(self.groups))


def scope_in(text):
    parts = {} if text == "everywhere" else dict(part.split("=") for part in text.split(", "))
    require(parts in SCOPES.values(), "taken", f"The report has the scope “{text}”, which nobody has given.")
    return next(name for name, scope in SCOPES.items() if scope == parts)


def read_report(scene):
    """Returns the rows by the ID of their grant."""
    return {row["id"]: Row(row["email"].split("@")[0], row["role"], scope_in(row["scope"]), frozenset(row["permissions"]) & {REQUEST, APPROVE},
                           frozenset(row.get("from_groups", ())), "ends_at" in row, row["enabled"])
            for row in scene.admin("GET /reports/access?limit=1000")["items"] if row["email"] not in (address("admin"), address(REQUESTER))}


def check(scene):
    rows = set(read_report(scene).values())
    report_is_true(scene, rows)
    repeating_changes_nothing(scene, rows)
    for person in scene.model.people.values():
        intent_holds(scene.model, person, [row for row in rows if row.person == person.name])


def report_is_true(scene, rows):
    people = scene.model.people.values()
    users = {user["email"].split("@")[0]: user for user in scene.admin("GET /users")}
    for person in people:
        if person.has_account:
            try_ways_in(scene, person, users[person.name]["id"])
    for folder in FOLDERS:
        read = {"target_provider_type": "file", "target_secret_ref": f"{folder}db", "justification": "a try"}
        if scene.model.is_closed(folder):
            nobody_can_request(scene, read)
            continue
        request = scene.admin("POST /requests/read", read)["id"]
        explanation = scene.admin(f"GET /requests/{request}/explain")
        named = {each["user_id"] for each in explanation["eligible_approvers"]}
        roles = voting_roles(scene, folder, explanation["workflow"]["id"])
        for person in people:
            reported = rights_in_report(scene.model, rows, person, folder, roles)
            for kind, credential in person.credentials.items():
                for right, route, body in ((REQUEST, "POST /requests/read", read), (APPROVE, f"POST /requests/{request}/approve", {})):
                    status, response = scene.server.call(bearer(credential.secret), route, body)
                    require(status != 401, "given", f"{person.name}'s {kind} has ended.")
                    # A person has one vote. Only a credential that may vote learns that it is cast.
                    can = status < 300 or response["error"] == "already_voted"
                    if not can and status not in (403, 404):
                        raise ProgramError(f"{route} has answered: {response}")
                    require(can == (right in reported and right in credential.permissions), "report",
                            f"{person.name}'s {kind} {'can' if can else 'cannot'} use {right} in {folder}. The report gives {sorted(reported)}.")
                    if right == APPROVE and response.get("status") == "approved":
                        request = scene.admin("POST /requests/read", read)["id"]
            is_named = person.has_account and users[person.name]["id"] in named
            require(is_named == (APPROVE in reported), "explain", f"For {folder}, it {'names' if is_named else 'leaves out'} {person.name}.")


def voting_roles(scene, folder, workflow_id):
    """Returns the role of each group. None stands for any approver."""
    workflow = scene.admin(f"GET /workflows/{workflow_id}")
    first = scene.admin(f"GET /roles/{role_id}")["name"] if (role_id := workflow.get("approver_role_id")) else None
    require(first == FOLDER_ROLE or folder != SHOP or not scene.model.protection_decides, "protection", f"{folder} gets “{workflow['name']}”.")
    require(first != FOLDER_ROLE or folder == SHOP, "protection", f"{folder} gets the workflow of {SHOP}.")
    return {first, *(group["role_name"] for group in workflow.get("further_groups", ()))}


def nobody_can_request(scene, read):
    for person in scene.model.people.values():
        for kind, credential in person.credentials.items():
            status, response = scene.server.call(bearer(credential.secret), "POST /requests/read", read)
            require(status == 403 or (status >= 400 and "is archived" in str(response)), "taken",
                    f"In the archived project, a request with {person.name}'s {kind} gets: {response}")


def rights_in_report(model, rows, person, folder, roles):
    """Reads the report as an auditor would."""
    covering = [row for row in rows if row.person == person.name and row.is_enabled and folder in model.folders_in(row.scope)]
    rights = {permission for row in covering for permission in row.permissions}
    lacks_role = None not in roles and all(row.role not in roles for row in covering)
    return rights - {APPROVE} if lacks_role or person.name == SERVICE else rights


def try_ways_in(scene, person, user_id):
    for kind, credential in person.ended.items():
        require(scene.server.call(bearer(credential.secret), "GET /roles")[0] == 401, "taken", f"{person.name}'s former {kind} still works.")
    if person.has_password:
        check_login(person, PASSWORD_LOGIN, scene.log_in_by_password(person), has_way=not person.is_linked)
        if person.disabled_by or person.is_linked:
            # Otherwise the tries would lock the person out.
            scene.admin(f"POST /users/{user_id}/unlock")
    if person.trust is not None or PIPELINE_LOGIN in person.ended:
        check_login(person, PIPELINE_LOGIN, scene.log_in_as_pipeline(), has_way=person.trust is not None)


def check_login(person, kind, outcome, has_way=True):
    """Keeps the older of two logins, because that one must follow the changes."""
    token, refusal = outcome
    require(bool(token) == (has_way and not person.disabled_by), "login",
            f"{person.name}'s {kind} " + ("works." if token else f"is refused: {refusal}"))
    if token:
        person.credentials.setdefault(kind, Credential(token, person.trust) if kind == PIPELINE_LOGIN else Credential(token))


def repeating_changes_nothing(scene, rows):
    """Logins and pushes with news are left to the steps, so that the server can be out of date for a while."""
    model, repeated = scene.model, []
    for person in model.people.values():
        claim = model.claim_of(person)
        if person.is_linked and (person.disabled_by or person.reported.after_login(claim, model.scim_token) == person.reported):
            check_login(person, PROVIDER_LOGIN, scene.log_in_by_provider(person, claim))
            repeated.append(f"{person.name}'s login")
    for group, group_id in model.scim_groups.items():
        if model.scim_token and all(each.reported.after_push(group, group in each.groups) == each.reported for each in model.scim_users):
            scene.scim("PUT", f"Groups/{group_id}", scene.scim_group(group))
            repeated.append(f"the push of {group}")
    if repeated:
        after = set(read_report(scene).values())
        require(after == rows, "repeat", f"After {' and '.join(repeated)}, the report gains {sorted(map(str, after - rows))} "
                                         f"and loses {sorted(map(str, rows - after))}.")


def intent_holds(model, person, rows):
    """The first judge has shown that the rows are what the person can do."""
    due, excused = model.due(person), model.excused(person)
    for row in rows:
        reasons = [grant for grant in excused if (grant.role, grant.scope) == (row.role, row.scope)]
        require(reasons, "taken", f"{row}. The true groups are {sorted(person.groups)}.")
        require(row.permissions == model.roles[row.role], "taken", f"{row} with {sorted(row.permissions)}.")
        require(row.is_enabled != bool(person.disabled_by), "login", f"{row}, and counts as {'enabled' if row.is_enabled else 'disabled'}.")
        require(row.groups <= {grant.holder for grant in reasons}, "source", f"{row}, but not all of these give it.")
        require(row.has_end or not all(map(model.grants.get, reasons)), "source", f"{row} without an end.")
    for grant in sorted(due):
        same = [row for row in rows if (row.role, row.scope) == (grant.role, grant.scope)]
        require(same, "given", f"{person.name} lacks {grant}.")
        require(grant in model.grants or any(grant.holder in row.groups for row in same), "source", f"No row of {person.name} names {grant}.")
        require(model.grants.get(grant) or not all(row.has_end for row in same), "source", f"{person.name} has an end for {grant}.")


def has_line(result, *patterns):
    return any(all(re.search(pattern, line) for pattern in patterns) for line in result.text.splitlines())


def check_grant(model, grant, result):
    """Somebody who gives an end or a narrower scope to a holder means to limit the role."""
    folders = model.folders_in(grant.scope)
    person = model.people.get(grant.holder)
    held = model.due(person) if person else {other for other in model.group_roles if other.holder == grant.holder}
    for other in sorted(held - {grant}):
        reach = model.folders_in(other.scope)
        outlasts = model.grants.get(grant) and not model.grants.get(other) and reach & folders
        if other.role == grant.role and (outlasts or folders < reach):
            require(has_line(result, HOLDS_OTHERWISE), "limit", f"The answer is silent about {other}, which stays.")
            require(other.scope == grant.scope or has_line(result, grant.holder, "Grants are additive"), "limit",
                    f"Nothing warns that {other} adds to it.")
    if grant.role == FOLDER_ROLE and folders - {SHOP}:
        require(has_line(result, BEYOND_FOLDER), "limit", f"The role of {SHOP} now lets {grant.holder} approve elsewhere, without a warning.")


def check_removal(model, grant, result):
    person = model.people[grant.holder]
    has_warned = has_line(result, HOLDS_OTHERWISE, person.name)
    for other in sorted(model.due(person)):
        overlaps = model.folders_in(other.scope) & model.folders_in(grant.scope)
        if other.role == grant.role and (overlaps or has_line(result, "no longer has the role")):
            require(has_warned, "removal", f"The answer does not say that {person.name} keeps {other}.")
    require(not has_warned or any(other.role == grant.role for other in model.excused(person)), "removal",
            f"Nothing gives {person.name} the role any more, but the answer says so.")


def check_plan(model, lost_scopes, result):
    """The plan removes the project or environment through which these scopes have applied. It names their holders, and no bystander."""
    def is_named(name, role):
        return has_line(result, rf"“{name}”.* loses? the role “{role}”")

    for grant in sorted(model.group_roles):
        require(grant.scope not in lost_scopes or is_named(grant.holder, grant.role), "removal", f"The plan is silent about {grant}.")
    for name, person in model.people.items():
        for role in model.roles:
            if is_named(address(name), role):
                require(any(grant.role == role and grant.scope in SCOPES_OF_ENVIRONMENT for grant in model.excused(person)), "removal",
                        f"The plan says that {name} loses “{role}”, but no such grant depends on the project.")
            elif not person.disabled_by:
                require(not any(grant.role == role and grant.scope in lost_scopes for grant in model.due(person)), "removal",
                        f"The plan does not say that {name} loses “{role}”.")
