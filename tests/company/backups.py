"""The company makes a backup, goes on, and restores the backup.

The model cannot forget what the server forgets, so a restore is the last step of a run. Random runs take both steps only through `with_restore`.
"""

from dataclasses import dataclass

from harness import PASSWORD
from model import APPROVERS
from steps import Step, count


def may_go_on(request):
    return request.is_open or request.kind == "read" and request.status == "executed" and not request.is_revealed


@dataclass
class Backup:
    """What the file has."""
    statuses: dict
    agent_ids: set


@dataclass
class BackUp(Step):
    def is_possible(self, model):
        return not model.backup

    def run(self, company):
        model = company.model
        company.check_all()
        company.server.database.run_command("backup", "--file", f"{company.folder}/backup.dump")
        model.backup = Backup({request: request.status for request in model.requests.values()},
                              {agent.id for agent in model.agents.values() if not agent.is_revoked})

    def text(self, _model):
        return "admin$ sb-server backup --file backup.dump"


@dataclass
class Restore(Step):
    """Afterwards, everybody tries to go on with what was open at the backup."""

    def is_possible(self, model):
        return model.backup

    def run(self, company):
        company.check_all()
        company.model.is_restored = True
        server, backup = company.server, company.model.backup

        def check(holds, text):
            company.judge.check(holds, "restore", f"After the restore, {text}.")
        old_logins = server.tokens
        self.restore(company)
        for request, status in backup.statuses.items():
            for person in APPROVERS if status == "pending" else ():
                check(not server.attempt(person, f"POST /requests/{request.id}/approve", request.vote)[0], f"{person} can approve {request}")
            for wrap in server.attempt(request.person, f"GET /requests/{request.id}/wraps")[0] or [] if request.kind == "read" else ():
                check(not server.attempt(request.person, f"POST /requests/{request.id}/wraps/{wrap['id']}/consume")[0],
                      f"{request.person} reveals a value of {request}, which has become {request.status}")
        for agent in company.model.agents.values():
            if agent.id in backup.agent_ids and agent.is_running and company.has_jobs() and (job := agent.claim()):
                request = company.request_of(job)
                check(False, f"an agent gets {request}, which has become {request.status}")
        for request, status in backup.statuses.items():
            shown = company.admin(f"GET /requests/{request.id}")
            was_open = status in ("pending", "approved")
            # The server may have failed a request without a store just before the backup.
            if was_open and not request.store and shown["status"] == "failed":
                continue
            check(shown["status"] == ("expired" if was_open else status), f"{request} is {shown['status']}, and was {status} at the backup")
            check(not was_open or shown.get("outcome") == (None if request.kind == "read" else "unknown"),
                  f"{request} has the outcome {shown.get('outcome')}")
        for person, token in old_logins.items():
            check(server.call({"Authorization": f"Bearer {token}"}, "GET /requests")[0] == 401, f"the login of {person} still works")

    @staticmethod
    def restore(company):
        server, database = company.server, company.server.database
        server.kill()
        # With --replace, the old database would stay behind.
        database.drop()
        database.create()
        database.run_command("restore", "--file", f"{company.folder}/backup.dump")
        server.start()
        server.tokens = {person: server.call({}, "POST /auth/login", {"email": f"{person}@example.org", "password": PASSWORD})[1]["token"]
                         for person in server.tokens}

    def text(self, _model):
        return "admin$ systemctl stop sb-server; sb-server restore --replace --file backup.dump; systemctl start sb-server"


def with_restore(steps, model, source):
    """Adds both steps to every second run. `source` is a generator of its own, so that the other steps of a seed stay the same."""
    earliest = source.randrange(60) if source.random() < 0.5 else float("inf")
    for number, step in enumerate(steps):
        yield step
        if number >= earliest and count(model, may_go_on):
            yield BackUp()
    yield Restore()
