"""The steps of requesters and approvers."""

import base64
from dataclasses import dataclass

from company import PRODUCTION_REF, SHARED_REFS
from model import Request
from steps import Step, count, options, typed


@dataclass
class Change(Step):
    """`name` is the store as the requester types it. None leaves it out, and "" is the store without a name."""
    label: str
    name: str
    ref: str = SHARED_REFS[0]
    mount: str = None
    person: str = "paul"
    due: int = None
    tomorrow: bool = False
    removes: bool = False
    corrects: str = None
    # A pasted file: it has the password that the store has or has deleted, and another value for OLD.
    pastes: bool = False

    @staticmethod
    def weight(_model):
        return 14

    @classmethod
    def draw(cls, dice):
        name, removes = dice.typed_name(), dice.chance(0.12)
        return cls(dice.label("r"), name, **dice.place(), person=dice.person(name), removes=removes, tomorrow=dice.chance(0.04),
                   due=None if removes else dice.one_of(None, None, 5, 365),
                   corrects=dice.request(lambda request: request.is_open) if dice.chance(0.1) else None)

    def is_possible(self, model):
        if self.pastes:
            return model.store_called(self.name) and self.pasted_version(model)
        corrected = model.requests.get(self.corrects)
        return not self.corrects or corrected and corrected.is_open and corrected.person == self.person and corrected.kind in ("change", "removal")

    def pasted_version(self, model):
        secret = model.store_called(self.name).secret(self.mount, self.ref)
        return secret.version or secret.deleted

    def run(self, company):
        values = {"OLD": None} if self.removes else {"PASSWORD": company.new_value(self.label)}
        if self.pastes:
            values = self.pasted_version(company.model).values | {"OLD": values["PASSWORD"]}
        company.submit(Request(self.label, "removal" if self.removes else "change", self.person, self.name, self.mount, self.ref, values,
                               self.due, self.tomorrow, repeated={values["PASSWORD"]} if self.pastes else set()),
                       company.model.requests.get(self.corrects))

    def text(self, model):
        command = f"correct ${self.corrects}" if self.corrects else f"patch {model.type} {self.ref}"
        keys = "--remove OLD" if self.removes else "--env-file same-password.env" if self.pastes else "--key PASSWORD"
        return (f"{self.person}$ sbctl request {command} {keys}"
                + options(cluster=typed(self.name), kv_mount=self.mount, due=self.due and f"{self.due}d", not_before=self.tomorrow and "'in 1d'")
                + f"  # {self.label}" + (f", now for {self.ref}" if self.corrects else ""))


@dataclass
class Read(Step):
    label: str
    name: str
    ref: str = SHARED_REFS[0]
    mount: str = None
    person: str = "paul"

    @staticmethod
    def weight(_model):
        return 7

    @classmethod
    def draw(cls, dice):
        name = dice.typed_name()
        return cls(dice.label("r"), name, **dice.place(), person=dice.person(name))

    def run(self, company):
        company.submit(Request(self.label, "read", self.person, self.name, self.mount, self.ref))

    def text(self, model):
        return f"{self.person}$ sbctl request read {model.type} {self.ref}{options(cluster=typed(self.name), kv_mount=self.mount)}  # {self.label}"


@dataclass
class Undo(Step):
    label: str
    change: str

    @staticmethod
    def fits(request):
        # The agent recognises a secret that was created again by times within a minute, so the result would depend on the machine.
        return request.kind in ("change", "removal") and request.before and request.life == request.secret.life

    @staticmethod
    def weight(model):
        return 5 if model.type == "vault" and count(model, Undo.fits) else 0

    @classmethod
    def draw(cls, dice):
        return cls(dice.label("r"), dice.request(cls.fits))

    def is_possible(self, model):
        change = model.requests.get(self.change)
        return change and self.fits(change) and not count(model, lambda request: request.undone is change)

    def run(self, company):
        change = company.model.requests[self.change]
        company.submit(Request(self.label, "undo", "paul", None, change.mount, change.ref, change.values, undone=change))

    def text(self, _model):
        return f"paul$ sbctl request undo ${self.change} --anyway  # {self.label}"


@dataclass
class Approve(Step):
    """The people vote in this order, until the request is approved."""
    request: str
    people: str = "ann ben"

    @staticmethod
    def weight(model):
        return 40 * count(model, lambda request: request.status == "pending")

    @classmethod
    def draw(cls, dice):
        return cls(dice.request(lambda request: request.status == "pending"), dice.one_of(*["ann ben"] * 6, "ann ann", "paul ben", "dana ben"))

    def is_possible(self, model):
        return self.request in model.requests and model.requests[self.request].status == "pending"

    def run(self, company):
        request = company.model.requests[self.request]
        company.judge.check_status(request, company.status_of(request))
        for person in self.people.split():
            if request.status == "pending":
                company.judge.voted(request, person, company.server.attempt(person, f"POST /requests/{request.id}/approve", request.vote)[0])

    def text(self, model):
        voters = self.people.split()
        if self.people == Approve.people:
            voters = voters[:model.requests[self.request].approvals]
        flag = " --delete" if model.requests[self.request].vote else ""
        return "\n".join(f"{person}$ sbctl request approve ${self.request}{flag}" for person in voters)


@dataclass
class Stop(Step):
    """The requester withdraws a request, or an approver rejects it."""
    request: str
    rejects: bool = False

    @staticmethod
    def fits(request):
        return request.is_open or request.kind == "read" and request.status == "executed" and not request.is_revealed

    @staticmethod
    def weight(model):
        return 1.5 * count(model, Stop.fits)

    @classmethod
    def draw(cls, dice):
        return cls(dice.request(cls.fits), dice.chance(0.5))

    def is_possible(self, model):
        return self.request in model.requests and self.fits(model.requests[self.request])

    def run(self, company):
        request = company.model.requests[self.request]
        company.judge.check_status(request, company.status_of(request))
        if not self.fits(request):
            return
        if self.rejects:
            company.judge.stopped(request, "rejected", company.server.attempt("ben", f"POST /requests/{request.id}/reject", {"reason": "no"})[1])
        else:
            company.judge.stopped(request, "cancelled", company.server.attempt(request.person, f"POST /requests/{request.id}/cancel", {})[1])

    def text(self, model):
        if self.rejects:
            return f"ben$ sbctl request reject ${self.request} --reason no"
        return f"{model.requests[self.request].person}$ sbctl request cancel ${self.request}"


@dataclass
class Reveal(Step):
    """Also tries a read that was stopped or revealed before."""
    request: str

    @staticmethod
    def weight(model):
        return 8 * count(model, lambda request: request.kind == "read" and request.secret and not request.is_revealed)

    @classmethod
    def draw(cls, dice):
        return cls(dice.request(lambda request: request.kind == "read" and request.secret))

    def is_possible(self, model):
        return self.request in model.requests and model.requests[self.request].secret

    def run(self, company):
        request, values = company.model.requests[self.request], {}
        for wrap in company.server.attempt(request.person, f"GET /requests/{request.id}/wraps")[0] or []:
            if shown := company.server.attempt(request.person, f"POST /requests/{request.id}/wraps/{wrap['id']}/consume")[0]:
                values[shown["key_name"]] = base64.b64decode(shown["value"]).decode()
        company.judge.revealed(request, values)

    def text(self, model):
        return f"{model.requests[self.request].person}$ sbctl reveal ${self.request}"


@dataclass
class Probe(Step):
    """Dana tries to learn what production has."""
    name: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of(None, "prod"))

    def is_possible(self, model):
        return model.rules.grants

    def run(self, company):
        def preview_of(ref):
            preview, refusal = company.server.attempt("dana", "POST /requests/preview", company.place_of(self.name, None, ref))
            return refusal["detail"] if refusal else f"the warnings {preview['warnings']}"
        company.judge.probed(self.name, [preview_of(PRODUCTION_REF), preview_of("shop/nowhere")])
        company.judge.listed_for_dana(company.server.ask("dana", "GET /secrets")["items"])

    def text(self, model):
        return "".join(f"dana$ sbctl request read {model.type} {ref}{options(cluster=self.name)}  # only its preview\n"
                       for ref in (PRODUCTION_REF, "shop/nowhere")) + "dana$ sbctl secret list"
