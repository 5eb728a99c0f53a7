"""The steps that change agents, stores and rules."""

from dataclasses import dataclass, replace

from agents import SETUPS, Agent
from company import SHARED_REFS
from model import DEFAULT_MOUNT, LABELS, model_name
from steps import Step, count, options


@dataclass
class AddAgent(Step):
    agent: str
    store: str
    setup: str = "named"

    @staticmethod
    def weight(model):
        return 1.5 if any(agent.is_running for agent in model.agents.values()) else 15

    @classmethod
    def draw(cls, dice):
        return cls(dice.label("a"), dice.one_of(*LABELS), dice.one_of("named", "unnamed", *SETUPS))

    def is_possible(self, model):
        store = model.stores[self.store]
        if store.is_away or len(model.agents_of(store)) >= 2:
            return False
        if self.setup == "unnamed":
            return not store.name and model.unnamed in (None, store)
        if self.setup == "named by scope" and any(agent.setup.has_name and agent.setup.sends_stores for agent in model.agents_of(store)):
            return False
        # An agent without `stores` tells no default mount.
        return store.name != "" and (self.setup != "without stores" or model.type == "file")

    def has_siblings(self, model):
        own = "" if self.setup == "unnamed" else model.stores[self.store].name or self.store
        return bool(model.known.keys() - {own})

    def run(self, company):
        model, store = company.model, company.model.stores[self.store]
        agent = model.agents[self.agent] = Agent(company.server, company.folder, self.agent, store, SETUPS[self.setup], self.has_siblings(model))
        company.callback(agent.kill)
        agent.start()
        store.name = "" if self.setup == "unnamed" else agent.store_name
        model.known[store.name] = store
        if not store.name:
            model.unnamed = store
        company.take_store_changes()

    def text(self, model):
        setup, name = SETUPS[self.setup], model.stores[self.store].name or self.store
        scope = setup.store_in_scope(name, self.has_siblings(model))
        creation = f"sbctl agent create {self.agent} --provider {model.type} --store {scope}" if scope else f"POST /agents  # {self.agent}"
        return (f"admin$ {creation}\n"
                f"{self.store}$ {f'SB_CLUSTER_NAME={name} ' if setup.has_name else ''}sb-agent  # {self.agent}"
                + ("" if setup.sends_stores else ", which sends no `stores`"))


@dataclass
class KillAgent(Step):
    agent: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.agent())

    def is_possible(self, model):
        return self.agent in model.agents and model.agents[self.agent].is_running

    def run(self, company):
        company.model.agents[self.agent].kill()

    def text(self, model):
        return f"{model.agents[self.agent].store.label}$ kill -9 ${self.agent}"


@dataclass
class StartAgent(Step):
    agent: str

    @staticmethod
    def weight(model):
        return 6 * sum(not agent.is_running and not agent.is_revoked for agent in model.agents.values())

    @classmethod
    def draw(cls, dice):
        return cls(dice.agent())

    def is_possible(self, model):
        agent = model.agents.get(self.agent)
        return agent and not (agent.is_running or agent.is_revoked or agent.store.is_away)

    def run(self, company):
        company.model.agents[self.agent].start()

    def text(self, model):
        return f"{model.agents[self.agent].store.label}$ sb-agent  # {self.agent}, as before"


def can_stray(model, agent, store, name):
    """Leaves out what the server cannot notice, as SECURITY.md says. `store` is the one whose machine runs the agent under `name`."""
    if agent.is_revoked or not agent.setup.sends_stores or store.is_away or name == (agent.store_name if agent.setup.has_name else ""):
        return False
    return store is agent.store or model.today(name) != agent.store.name


def go_astray(company, agent, store, name):
    agent.start_astray(store, name)
    company.judge.strayed(agent.stray, [row["name"] for row in company.admin("GET /stores")])


@dataclass
class StartWithName(Step):
    """The agent's own machine starts it with another SB_CLUSTER_NAME."""
    agent: str
    name: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.agent(), dice.one_of(*LABELS) + dice.one_of("", "", "-eu"))

    def is_possible(self, model):
        agent = model.agents.get(self.agent)
        return agent and can_stray(model, agent, agent.store, self.name)

    def run(self, company):
        agent = company.model.agents[self.agent]
        go_astray(company, agent, agent.store, self.name)

    def text(self, model):
        return f"{model.agents[self.agent].store.label}$ SB_CLUSTER_NAME={self.name} sb-agent  # {self.agent}, started again"


@dataclass
class StartWithoutName(Step):
    agent: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.agent())

    def is_possible(self, model):
        agent = model.agents.get(self.agent)
        return agent and can_stray(model, agent, agent.store, "")

    def run(self, company):
        agent = company.model.agents[self.agent]
        go_astray(company, agent, agent.store, "")

    def text(self, model):
        return f"{model.agents[self.agent].store.label}$ SB_CLUSTER_NAME= sb-agent  # {self.agent}, started again"


@dataclass
class StartWithIdentity(Step):
    """The machine of another store gets the agent's identity file."""
    agent: str
    store: str
    has_name: bool = True

    @classmethod
    def draw(cls, dice):
        return cls(dice.agent(), dice.one_of(*LABELS), dice.chance(0.7))

    def name_in(self, model):
        return (model.stores[self.store].name or self.store) if self.has_name else ""

    def is_possible(self, model):
        agent, store = model.agents.get(self.agent), model.stores[self.store]
        return agent and store is not agent.store and can_stray(model, agent, store, self.name_in(model))

    def run(self, company):
        go_astray(company, company.model.agents[self.agent], company.model.stores[self.store], self.name_in(company.model))

    def text(self, model):
        return f"{self.store}$ SB_CLUSTER_NAME={self.name_in(model)} sb-agent  # with the identity of {self.agent}, which is stopped"


@dataclass
class RevokeAgent(Step):
    agent: str

    @staticmethod
    def weight(_model):
        return 1.5

    @classmethod
    def draw(cls, dice):
        return cls(dice.agent())

    def is_possible(self, model):
        return self.agent in model.agents and not model.agents[self.agent].is_revoked

    def run(self, company):
        agent = company.model.agents[self.agent]
        agent.kill()
        company.admin(f"POST /agents/{agent.id}/revoke", {})
        agent.is_revoked = True
        company.take_store_changes()

    def text(self, _model):
        return f"admin$ sbctl agent revoke {self.agent}"


@dataclass
class NameStore(Step):
    """The agents of `default` come back with a name. If it is the only store, it is renamed first. Otherwise, new agents make a second store."""

    @staticmethod
    def takes_name(model):
        return list(model.known) == [""]

    def is_possible(self, model):
        store = model.unnamed
        return store and model.is_served("") and not store.is_away

    def run(self, company):
        model, store = company.model, company.model.unnamed
        if self.takes_name(model):
            company.admin(f"PUT /stores/{company.store_id('')}/name", {"name": store.label})
        for agent in model.agents_of(store):
            agent.kill()
            agent.setup = SETUPS["unlimited"]
            if not self.takes_name(model):
                company.admin(f"POST /agents/{agent.id}/revoke", {})
                agent.create(f"{agent.name}-new", has_siblings=True)
            agent.start()
        if self.takes_name(model):
            model.rename("", store.label)
        else:
            store.name = store.label
            model.known[store.name] = store
            store.unnamed_listed_mounts = store.listed_mounts
            store.turn_pages()
            for secret in store.secrets.values():
                secret.unnamed_page = secret.former_pages[-1]
            # Whatever name they have used, they stay with the store without one.
            for request in model.requests.values():
                if request.store is store:
                    request.name = ""
        company.take_store_changes()

    def text(self, model):
        label = model.unnamed.label
        how = "started again after the store was renamed" if self.takes_name(model) else f"revoked and created anew with --store {label}"
        return "\n".join(f"{label}$ SB_CLUSTER_NAME={label} sb-agent  # {agent.name}, {how}" for agent in model.agents_of(model.unnamed))


@dataclass
class RenameStore(Step):
    """A store without a name gets its label, and one with that a longer name. Agents and rules keep the former one."""
    store: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.store())

    def new_name(self, model):
        return f"{self.store}-eu" if model.stores[self.store].name else self.store

    def is_possible(self, model):
        store = model.stores[self.store]
        return store.name in ("", store.label) and store.name in model.known

    def run(self, company):
        old, new = company.model.stores[self.store].name, self.new_name(company.model)
        company.admin(f"PUT /stores/{company.store_id(old)}/name", {"name": new})
        company.model.rename(old, new)
        company.take_store_changes()

    def text(self, model):
        return f"admin$ sbctl store rename {model.type} '{model.stores[self.store].name}' {self.new_name(model)}"


@dataclass
class MergeStores(Step):
    """The store without a name lives on as a second store of the server. It may be forgotten by now."""
    # The older store stays. NameStore always makes the served store the newer one, so this swaps their ages first.
    is_served_older: bool = False

    @classmethod
    def draw(cls, dice):
        return cls(dice.labels % 2 == 1)

    @staticmethod
    def weight(model):
        return 8 if model.is_split else 0

    def is_possible(self, model):
        if not (model.is_split and model.is_served(model.unnamed.name)):
            return False
        # The merge makes the empty name an alias. The server could then no longer notice a stray without a name: see `can_stray`.
        strays = [agent.stray for agent in model.agents.values() if agent.stray and agent.store is model.unnamed]
        return not any(stray.store is not model.unnamed and not stray.store_name for stray in strays)

    def run(self, company):
        model, store = company.model, company.model.unnamed
        rows = {model_name(row["name"]): row for row in company.admin("GET /stores?with_forgotten=true")}
        former, served = rows[""], rows[store.name]
        if self.is_served_older:
            database, both = company.server.database, (former["id"], served["id"])
            database.sql(f"UPDATE stores s SET created_at = o.created_at FROM stores o WHERE s.id IN {both} AND o.id IN {both} "
                         "AND o.id <> s.id")
        merged = company.admin(f"PUT /stores/{former['id']}/name", {"name": store.name, "merge": True})
        wanted = served | {"id": (served if self.is_served_older else former)["id"]}
        for member in ("id", "agent_count", "default_mount", "auto_discover", "is_forgotten"):
            company.judge.check(merged.get(member) == wanted.get(member), "merge",
                                f"The merged store has {member} {merged.get(member)}, not {wanted.get(member)}.")
        for secret in store.secrets.values():
            secret.merge_pages(is_forgotten="" not in model.known)
        if model.known.pop("", None):
            store.listed_mounts |= store.unnamed_listed_mounts
        model.aliases[""] = store.name
        company.server.await_store_sweep()
        for request in model.requests.values():
            if request.is_open and request.store is store:
                company.judge.checked_again(request, company.status_of(request))
        company.take_store_changes()

    def text(self, model):
        return f"admin$ sbctl store rename {model.type} '' {model.unnamed.name} --merge" + ("  # as if '' were newer" if self.is_served_older else "")


@dataclass
class DropAlias(Step):
    alias: str

    @staticmethod
    def weight(model):
        return 2 * sum(map(bool, model.aliases))

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of(*dice.model.aliases))

    def is_possible(self, model):
        # The empty alias stays, because a company has at most one store without a name in its life.
        return self.alias and model.aliases.get(self.alias) in model.known and not model.has_strays

    def run(self, company):
        model, name = company.model, company.model.aliases[self.alias]
        is_used = self.alias in model.rules.store_names or any(
            agent.store_name == self.alias and (agent.setup.has_name or agent.setup.has_scope) for agent in model.agents_of(model.known[name]))
        refusal = company.server.attempt("admin", f"POST /stores/{company.store_id(name)}/drop-alias", {"alias": self.alias})[1]
        company.judge.check(bool(refusal) == is_used, "store", f"The alias {self.alias} is {'' if is_used else 'not '}in use: {refusal}")
        if not refusal:
            del model.aliases[self.alias]

    def text(self, model):
        return f"admin$ sbctl store drop-alias {model.type} {self.alias}"


@dataclass
class ForgetStore(Step):
    name: str

    @staticmethod
    def weight(model):
        return 4 * sum(not model.is_served(name) for name in model.known)

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of(*dice.model.known))

    def is_possible(self, model):
        return self.name in model.known and not model.is_served(self.name) and not model.has_strays

    def run(self, company):
        # The server may refuse, for example while a rule names the store.
        for row in company.admin("GET /stores"):
            if model_name(row["name"]) == self.name and not company.server.attempt("admin", f"DELETE /stores/{row['id']}")[1]:
                store = company.model.known.pop(self.name)
                if store.name == self.name:
                    store.turn_pages()
                company.take_store_changes()

    def text(self, model):
        return f"admin$ sbctl store forget {model.type} '{self.name}'"


@dataclass
class Discover(Step):
    """The agents work first, because a listing that overlaps a change proves nothing."""
    store: str
    mount: str = None

    @staticmethod
    def weight(model):
        return 12 if any(secret.page.is_seen and secret.has_unrecorded_change for secret in model.secrets) else 4

    @classmethod
    def draw(cls, dice):
        return cls(dice.store(), dice.place()["mount"])

    def agent_in(self, model):
        return next((agent for agent in model.agents_of(model.stores[self.store]) if agent.is_running), None)

    def is_possible(self, model):
        return self.agent_in(model) and not model.stores[self.store].is_away

    def run(self, company):
        company.work(self.store)
        agent = self.agent_in(company.model)
        mount = {"kvMount": self.mount or DEFAULT_MOUNT} if agent.store.type == "vault" else {}
        payload = {"target_provider_type": agent.store.type, "target_provider_config": mount}
        payload |= {"cluster_name": agent.store.name} if agent.store.name else {}
        job = company.admin("POST /jobs", {"job_type": "discover", "payload": payload, "agent_scope": {"agent_id": agent.id}})
        claimed = agent.claim()
        company.judge.check(claimed and claimed["id"] == job["id"], "progress", f"{agent.name} gets {claimed}, not its discovery.", store=agent.store)
        company.judge.discovered(agent.store, mount.get("kvMount"), agent.carry_out(claimed))
        company.check_pages()
        # The server may learn of such an agent's store only now.
        if not agent.setup.sends_stores:
            company.take_store_changes()

    def text(self, model):
        return ("# The agents work.\n" if count(model, lambda request: request.is_due) else "") + (
            f"admin$ sbctl job discover {model.type}"
            + options(cluster=model.stores[self.store].name, agent_id=self.agent_in(model).name, config=self.mount and f"kvMount={self.mount}"))


@dataclass
class AllowListing(Step):
    store: str
    is_allowed: bool

    @classmethod
    def draw(cls, dice):
        return cls(dice.store(), dice.chance(0.7))

    def is_possible(self, model):
        return model.type == "vault" and model.stores[self.store].allows_listing != self.is_allowed

    def run(self, company):
        store = company.model.stores[self.store]
        store.backend.allow_listing(self.is_allowed)
        store.allows_listing = self.is_allowed

    def text(self, _model):
        return f"{self.store}$ bao policy write agent …  # {'with' if self.is_allowed else 'without'} the right to list"


@dataclass
class SetPolicy(Step):
    """The new policy has the highest priority. With `approvals` None, the policy for this match is only deleted."""
    match: str
    approvals: int

    @classmethod
    def draw(cls, dice):
        matches = [f"cluster_name={label}" for label in LABELS] + ["environment_type=prod", f"secret_ref_prefix={SHARED_REFS[1]}", "type=read"]
        return cls(dice.one_of(*matches), dice.one_of(None, 0, 1, 2))

    def is_possible(self, model):
        return self.approvals != dict(model.rules.policies).get(self.match)

    def run(self, company):
        model, policies = company.model, company.admin("GET /policies")
        for policy in policies:
            if policy["name"] == self.match:
                company.admin(f"DELETE /policies/{policy['id']}")
        kept = tuple(each for each in model.rules.policies if each[0] != self.match)
        if self.approvals is not None:
            company.admin("POST /policies", {"name": self.match, "selector": dict([self.match.split("=")]),
                                             "priority": max(policy["priority"] for policy in policies) + 1,
                                             "workflow_id": company.ids[f"workflow {self.approvals}"]})
            kept += ((self.match, self.approvals),)
        model.rules = replace(model.rules, policies=kept)

    def text(self, model):
        lines = [f"admin$ sbctl policy delete {self.match}"] if self.match in dict(model.rules.policies) else []
        if self.approvals is not None:
            lines.append(f"admin$ sbctl policy create {self.match} --match {self.match} --workflow approvals-{self.approvals} --priority $highest")
        return "\n".join(lines)


@dataclass
class SetTarget(Step):
    """Says which store is production. With `name` None, the target is removed."""
    name: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of("prod", "prod", "stage", None))

    def is_possible(self, model):
        return model.rules.production != self.name

    def run(self, company):
        target = {"provider_type": company.model.type, "cluster_name": self.name, "secret_ref_prefix": "shop/"}
        company.admin(f"PUT /environments/{company.ids['prod']}/targets", {"targets": [target] if self.name else []})
        company.model.rules = replace(company.model.rules, production=self.name)

    def text(self, model):
        if not self.name:
            return "admin$ sbctl environment set-targets shop/prod --target none"
        return f"admin$ sbctl environment set-targets shop/prod --target provider_type={model.type},cluster_name={self.name},secret_ref_prefix=shop/"


@dataclass
class ToggleGrant(Step):
    """Lets Dana request in a store, or takes that back."""
    name: str

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of("dev", "stage"))

    def rules_after(self, model):
        return replace(model.rules, grants=tuple(sorted(set(model.rules.grants) ^ {self.name})))

    def run(self, company):
        rules, key = company.model.rules, f"grant {self.name}"
        if self.name in rules.grants:
            company.admin(f"DELETE /user-roles/{company.ids[key]}")
        else:
            grant = {"user_id": company.ids["dana"], "role_id": company.ids["role developer"], "scope": {"cluster_name": self.name}}
            company.ids[key] = company.admin("POST /user-roles", grant)["id"]
        company.model.rules = self.rules_after(company.model)

    def is_possible(self, model):
        # What becomes of a request whose requester loses the grant is the subject of other tests.
        def needs_grant(request):
            return request.person == "dana" and not request.is_revealed and (request.is_open or request.kind == "read")
        return self.name not in model.rules.grants or not count(model, needs_grant)

    def text(self, model):
        if self.name in model.rules.grants:
            return f"admin$ sbctl grant remove $grant  # Dana's for {self.name}"
        return f"admin$ sbctl grant add dana@example.org developer --scope cluster_name={self.name}"
