"""The steps that happen beside the broker: agents work, stores change, and programs die."""

from dataclasses import dataclass

from company import OTHER_MOUNT, SHARED_REFS
from model import DEFAULT_MOUNT
from steps import Step, count


@dataclass
class Work(Step):
    """Until this step, the agents are held and approved requests queue. An agent runs several jobs at once, so they may end `backwards`."""
    first: str = None
    backwards: bool = False
    crash: bool = False

    @staticmethod
    def weight(model):
        return 20 if count(model, lambda request: request.is_due and model.is_served(request.name)) else 3

    @classmethod
    def draw(cls, dice):
        return cls(dice.store(), dice.chance(0.4), dice.chance(0.08))

    def is_possible(self, model):
        return count(model, lambda request: request.is_due)

    def run(self, company):
        company.work(self.first, self.backwards, self.crash)

    def text(self, _model):
        return ("# The agents work" + (f", first those of {self.first}" if self.first else "") + "."
                + " Later jobs end first." * self.backwards + " One gets kill -9 before it reports, and starts again." * self.crash)


@dataclass
class ByHand(Step):
    """Somebody acts in the store itself."""
    store: str
    action: str
    ref: str = SHARED_REFS[0]
    mount: str = None

    # What to type, in Vault and in a directory.
    COMMANDS = {"write": ("bao kv put {path} PASSWORD=…", "edit {path}.json"),
                "write the same": ("bao kv put {path} …  # the same values", "touch {path}.json"),
                "label": ("bao kv metadata put -custom-metadata checked=yes {path}", "chmod 640 {path}.json"),
                "delete": ("bao kv delete {path}", "mv {path}.json {path}.json.away"),
                "undelete": ("bao kv undelete -versions $last {path}", "mv {path}.json.away {path}.json"),
                "create again": ("bao kv metadata delete {path}; bao kv put {path} PASSWORD=…", "rm {path}.json; edit {path}.json")}

    @staticmethod
    def weight(_model):
        return 9

    @classmethod
    def draw(cls, dice):
        noticed = [secret for secret in dice.model.secrets if secret.deleted and not secret.page.is_present]
        if noticed and dice.chance(0.7):
            secret = dice.one_of(*noticed)
            return cls(secret.store.label, "undelete", secret.ref, secret.mount if secret.mount == OTHER_MOUNT else None)
        return cls(dice.store(), dice.one_of("write", "write", "delete", *cls.COMMANDS), **dice.place())

    def is_possible(self, model):
        secret = model.stores[self.store].secret(self.mount, self.ref)
        if self.action == "create again" and count(model, lambda request: request.is_open and request.undone and request.undone.secret is secret):
            return False
        return secret.deleted if self.action == "undelete" else self.action == "write" or secret.version

    def run(self, company):
        secret = company.model.stores[self.store].secret(self.mount, self.ref)
        backend = secret.store.backend
        if self.action == "label":
            backend.label(secret)
            # A file's status change time can't tell this from a write.
            if secret.store.type == "file":
                company.judge.written_by_hand(secret)
        elif self.action == "delete":
            backend.delete(secret)
            secret.version.was_deleted = True
            secret.lose_version()
            company.judge.written_by_hand(secret)
        elif self.action == "undelete":
            backend.undelete(secret)
            secret.deleted.was_deleted = True
            if secret.deleted_by:
                secret.deleted_by.is_kept = False
            secret.become(secret.deleted)
            company.judge.written_by_hand(secret)
        elif self.action == "write the same":
            company.write_by_hand(secret, secret.version.values)
        else:
            if self.action == "create again":
                backend.destroy(secret)
                secret.life += 1
            company.write_by_hand(secret, {"PASSWORD": company.new_value("hand"), "OLD": company.new_value("hand")})

    def text(self, model):
        path = f"{self.mount or DEFAULT_MOUNT}/{self.ref}" if model.type == "vault" else self.ref
        return f"{self.store}$ " + self.COMMANDS[self.action][model.type == "file"].format(path=path)


@dataclass
class ToggleStore(Step):
    """A store goes away, or comes back."""
    store: str

    @staticmethod
    def weight(model):
        return 8 if any(store.is_away for store in model.stores.values()) else 1

    @classmethod
    def draw(cls, dice):
        return cls(next((store.label for store in dice.model.stores.values() if store.is_away), None) or dice.store())

    def is_possible(self, model):
        # The server delays a job that is returned twice, by its clock.
        return model.stores[self.store].is_away or not model.stores[self.store].was_missed

    def run(self, company):
        store = company.model.stores[self.store]
        store.is_away = not store.is_away
        store.backend.set_away(store.is_away)
        # An agent that has missed its store looks for it again after some seconds.
        if not store.is_away:
            for agent in company.model.agents_of(store):
                if agent.is_running:
                    agent.await_readiness()

    def text(self, model):
        commands = ("bao operator seal", "bao operator unseal") if model.type == "vault" else ("mv secrets away", "mv away secrets")
        return f"{self.store}$ {commands[model.stores[self.store].is_away]}"


@dataclass
class KillServer(Step):
    @staticmethod
    def weight(_model):
        return 0.3

    def run(self, company):
        company.server.kill()
        company.server.start()
        company.check_all()

    def text(self, _model):
        return "admin$ kill -9 $server; sb-server serve"
