"""Real requests and votes in every place of the scene. They are the only source for what the rules do."""

from dataclasses import dataclass, field
from typing import NamedTuple

from access.model import ELSEWHERE, KNOWN_SECRETS, NEW_SECRETS, REQUESTER, SERVICE
from access.scene import bearer
from harness import ProgramError

READ, CHANGE = "read", "change"


class Way(NamedTuple):
    """A request that a requester can make."""
    secret: str
    kind: str

    def __str__(self):
        return f"a {self.kind} of {self.secret}"


@dataclass
class Trial:
    """What has become of a request."""
    rule: str
    workflow: dict
    approvals: int
    project: str
    # Such as “shop/prod”, or None.
    environment: str
    voters: set = field(default_factory=set)
    in_emergency: set = field(default_factory=set)
    # Those who are shown the request, and those who can make it themselves.
    viewers: set = field(default_factory=set)
    requesters: set = field(default_factory=set)
    # After all votes. None if that depends on somebody without a login.
    is_approved: bool = False


class Trials:
    """`results` has a trial for each way that the server accepts."""

    def __init__(self, scene, rows):
        self.scene, self.rows, self.results = scene, rows, {}
        self.rules = {rule["id"]: rule for rule in scene.admin("GET /policies")}
        self.workflows = {workflow["id"]: workflow for workflow in scene.admin("GET /workflows")}
        self.projects = {project["name"]: project["id"] for project in scene.admin("GET /projects") if project["status"] == "active"}
        self.users = scene.admin("GET /users")
        # The first judge shows that people without a row can do nothing.
        holders = [scene.model.people[name] for name in sorted({row.person for row in rows if row.is_enabled} - {SERVICE})]
        self.logins = {person.name: person.login for person in holders if person.login}
        self.absent = {person.name for person in holders if not person.login}

        environments = scene.admin("GET /environments")
        self.production = {f"{self.project_with(each['project_id'])}/{each['name']}" for each in environments if each["type"] == "prod"}
        targets = {target["secret_ref_prefix"] for each in environments for target in each["targets"]}
        secrets = [*KNOWN_SECRETS, *NEW_SECRETS, *([f"{ELSEWHERE}new"] if ELSEWHERE in targets else [])]
        for way in [*(Way(secret, READ) for secret in secrets), *(Way(secret, CHANGE) for secret in KNOWN_SECRETS)]:
            self.attempt(way)

    def project_with(self, project_id):
        return next((name for name, each in self.projects.items() if each == project_id), None)

    def person_with(self, key):
        return next(user["email"].split("@")[0] for user in self.users if key in (user["id"], user["email"], user.get("display_name")))

    def decided_by(self, rule):
        return {way: trial for way, trial in self.results.items() if trial.rule == rule}

    def submit(self, way, token=None):
        """Returns None for a refusal."""
        body = {"target_provider_type": "file", "target_secret_ref": way.secret, "justification": "a try"}
        route, values = ("POST /requests/read", {}) if way.kind == READ else ("POST /requests", {"key_values": {"KEY": "new value"}})
        status, response = self.scene.server.call(bearer(token or self.scene.server.tokens[REQUESTER]), route, body | values)
        if status >= 300 and not (token and status == 403) and "is archived" not in str(response):
            raise ProgramError(f"The server has refused {way}: {response}")
        return response if status < 300 else None

    def attempt(self, way):
        if not (request := self.submit(way)):
            return
        project, environment = self.project_with(request["target_scope"].get("project_id")), request["target_scope"].get("environment")
        trial = self.results[way] = Trial(self.rules[request["policy_id"]]["name"], self.workflows[request["workflow_id"]],
                                          request["required_approvals"], project, f"{project}/{environment}" if environment else None)
        if self.absent:
            self.ask_for_absent(request, trial)
        if way.kind == READ and (environment or way.secret in KNOWN_SECRETS):
            trial.requesters = {name for name, login in self.logins.items() if self.submit(way, login)}
        self.let_vote(way, request, trial)

    def let_vote(self, way, request, trial):
        """Once a request is approved, the remaining people get an equal one."""
        acts = [("approve", {}, trial.voters)]
        if trial.workflow.get("emergency_role_id"):
            acts.append(("emergency", {"reason": "a try"}, trial.in_emergency))
        for act, body, able in acts:
            for name, login in (self.logins | {"admin": self.scene.server.tokens["admin"]}).items():
                if request["status"] != "pending":
                    request = self.submit(way)
                status, response = self.scene.server.call(bearer(login), f"POST /requests/{request['id']}/{act}", body)
                # On a slow machine, a login gets too old for an emergency. Only a holder of the role is told so.
                if status < 300 or response["error"] == "fresh_login_required":
                    able.add(name)
                elif status not in (403, 404):
                    raise ProgramError(f"For {way}, {name}'s “{act}” has got: {response}")
                if status != 404:
                    trial.viewers.add(name)
                if status < 300:
                    request = response
                if act == "approve" and request["status"] == "approved":
                    trial.is_approved = True

    def ask_for_absent(self, request, trial):
        """A login would bring the server news. So the request's explanation speaks for these people, and the first judge checks that."""
        explanation = self.scene.admin(f"GET /requests/{request['id']}/explain")
        trial.voters |= self.absent & {self.person_with(each["user_id"]) for each in explanation["eligible_approvers"]}
        trial.in_emergency |= self.absent & set(map(self.person_with, explanation.get("emergency_approvers", ())))
        if trial.voters:
            trial.is_approved = None
