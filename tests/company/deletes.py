"""The steps around the delete of a secret. Only every third seed takes them, and then takes many."""

from dataclasses import dataclass

from company import OTHER_MOUNT, PRODUCTION_REF, SHARED_REFS
from model import Request
from people import Change
from steps import Step, count, options, typed


def place_of(secret):
    return {"name": secret.store.name, "ref": secret.ref, "mount": secret.mount if secret.mount == OTHER_MOUNT else None}


def deletable(model):
    return [secret for secret in model.secrets if secret.page.is_present and secret.ref != PRODUCTION_REF]


@dataclass
class Delete(Step):
    label: str
    name: str
    ref: str = SHARED_REFS[0]
    mount: str = None
    person: str = "paul"

    @staticmethod
    def weight(model):
        return 12 if deletable(model) else 1

    @classmethod
    def draw(cls, dice):
        # Most other steps are about the first secret.
        known = [secret for secret in deletable(dice.model) for _ in range(6 if secret.ref == SHARED_REFS[0] else 1)]
        place = place_of(dice.one_of(*known)) if known and dice.chance(0.85) else {"name": dice.typed_name(), **dice.place()}
        return cls(dice.label("r"), **place, person=dice.person(place["name"]))

    def run(self, company):
        company.submit(Request(self.label, "delete", self.person, self.name, self.mount, self.ref))

    def text(self, _model):
        return f"{self.person}$ sbctl delete {self.ref}{options(store=typed(self.name), kv_mount=self.mount)}  # {self.label}"


@dataclass
class UndoDelete(Step):
    """Also tries a delete that was undone before."""
    label: str
    delete: str

    @staticmethod
    def fits(request):
        return request.kind == "delete" and request.secret

    @staticmethod
    def weight(model):
        undone = [request.undone for request in model.requests.values()]
        return sum(1 if request in undone else 20 for request in model.requests.values() if UndoDelete.fits(request))

    @classmethod
    def draw(cls, dice):
        standing = dice.request(lambda request: cls.fits(request) and request.secret.deleted_by is request)
        return cls(dice.label("r"), standing if standing and dice.chance(0.7) else dice.request(cls.fits))

    def is_possible(self, model):
        return self.delete in model.requests and self.fits(model.requests[self.delete])

    def run(self, company):
        delete = company.model.requests[self.delete]
        company.submit(Request(self.label, "restore", "paul", None, delete.mount, delete.ref, undone=delete))

    def text(self, _model):
        return f"paul$ sbctl request undo ${self.delete}  # {self.label}"


class CreateAgain(Step):
    """Draws a change of a secret that a request has deleted, or is about to delete. Some have its old password."""

    @staticmethod
    def secrets(model):
        waiting = [request.store.secret(request.mount, request.ref) for request in model.requests.values()
                   if request.kind == "delete" and request.is_open and request.store]
        return waiting + [secret for secret in model.secrets if secret.deleted_by]

    @staticmethod
    def weight(model):
        return 5 * len(CreateAgain.secrets(model))

    @classmethod
    def draw(cls, dice):
        return Change(dice.label("r"), **place_of(dice.one_of(*cls.secrets(dice.model))), **dice.one_of({"pastes": True}, {"due": 5}))


@dataclass
class VoteWithOldClient(Step):
    """That client shows a delete as a change."""
    request: str

    @staticmethod
    def fits(request):
        return request.kind == "delete" and request.status == "pending"

    @staticmethod
    def weight(model):
        return 10 * count(model, VoteWithOldClient.fits)

    @classmethod
    def draw(cls, dice):
        return cls(dice.request(cls.fits))

    def is_possible(self, model):
        return self.request in model.requests and self.fits(model.requests[self.request])

    def run(self, company):
        request = company.model.requests[self.request]
        for person in ("ann", "ben"):
            response = company.server.attempt(person, f"POST /requests/{request.id}/approve", {})[0]
            company.judge.check(not response, "old programs", f"The vote of {person} counts for {request}, which they have not seen.",
                                request=request)

    def text(self, _model):
        return "\n".join(f"{person}$ sbctl-0.5.0 approve ${self.request}" for person in ("ann", "ben"))


@dataclass
class ToggleOldAgent(Step):
    """An agent starts again without the ability to delete, or with it."""
    agent: str

    @staticmethod
    def weight(model):
        return 6 if any(agent.is_old and agent.is_running for agent in model.agents.values()) else 1.5

    @classmethod
    def draw(cls, dice):
        return cls(next((agent.name for agent in dice.model.agents.values() if agent.is_old and agent.is_running), None) or dice.agent())

    def is_possible(self, model):
        agent = model.agents.get(self.agent)
        return agent and agent.is_running and not agent.store.is_away

    def run(self, company):
        agent = company.model.agents[self.agent]
        agent.is_old = not agent.is_old
        agent.start()

    def text(self, model):
        agent = model.agents[self.agent]
        return f"{agent.store.label}$ kill ${self.agent}; sb-agent{'' if agent.is_old else '-0.5.0'}  # {self.agent}"


@dataclass
class CrashInDelete(Step):
    """The agents work. One dies after its delete or restore, before it reports. Somebody `recreates` the deleted secret before the next claim."""
    recreates: bool = False

    @staticmethod
    def fits(request):
        return request.is_due and request.needs_ability

    @staticmethod
    def weight(model):
        return 8 if count(model, CrashInDelete.fits) else 0

    @classmethod
    def draw(cls, dice):
        return cls(dice.chance(0.5))

    def is_possible(self, model):
        return count(model, self.fits)

    def run(self, company):
        company.work(crash=True, is_victim=lambda request: request.needs_ability,
                     meanwhile=(lambda request: self.recreate(company, request)) if self.recreates else None)

    @staticmethod
    def recreate(company, request):
        secret = request.reached
        if request.kind != "delete" or not secret.version or secret.store.backend.read(secret)[0] is not None:
            return
        company.judge.deleted_unreported(request, secret)
        # Vault then counts from 1 again. An undo recognises that only by times within a minute.
        if secret.store.type == "vault" and not count(company.model, lambda other: other.is_open and other.undone):
            secret.store.backend.destroy(secret)
            secret.life += 1
        company.write_by_hand(secret, {"PASSWORD": company.new_value("hand"), "OLD": company.new_value("hand")})

    def text(self, _model):
        return ("# The agents work. One gets kill -9 after a delete or restore, before it reports."
                + " Somebody creates the deleted secret again in the store." * self.recreates + " The agent starts again.")
