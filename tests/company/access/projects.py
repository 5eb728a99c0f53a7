"""Steps that change the project “billing” and its environment. They touch no grant, but change what grants cover."""

import json
from dataclasses import dataclass

from access import judges, rule_judge
from access.grants import apply
from access.model import BILLING, ELSEWHERE, SCOPES_OF_ENVIRONMENT
from access.steps import Step, repeated


def change(scene, *arguments):
    """Only at a terminal does `sbctl` show the whole effect, which it takes from a dry run."""
    needs_yes = not scene.trials and arguments[:2] != ("project", "archive")
    return rule_judge.changed(scene, scene.sbctl(*arguments, *(["--yes"] if needs_yes else []), at_terminal=bool(scene.trials)))


def environment(kind, *folders):
    return {"name": "prod", "type": kind, "targets": [{"provider_type": "file", "secret_ref_prefix": folder} for folder in folders]}


def apply_projects(scene, with_billing=True):
    model = scene.model
    # A file cannot take the type “prod” away, which the environment may have kept.
    prod = environment(model.billing_type, BILLING) if model.billing_type else environment("prod", ELSEWHERE)
    billing = {"name": "billing", "status": "archived" if model.is_archived else "active", "environments": [prod] if model.has_environment else []}
    shop = {"name": "shop", "environments": [environment("other", *model.folders_of_shop)]}
    projects = [shop, billing] if with_billing else [shop]
    plan = scene.trials and scene.sbctl("apply", "--dry-run", "--weaken", "--prune", "-f", "-", typed=json.dumps({"projects": projects}))
    result = apply(scene, projects=projects)
    rule_judge.changed(scene, plan)
    return result


def set_targets(scene, name, *folders):
    change(scene, "environment", "set-targets", name, *repeated("--target", (f"provider_type=file,secret_ref_prefix={each}" for each in folders)))


def forget_environment(model):
    """Returns the scopes that have applied through it."""
    scopes = [scope for scope in SCOPES_OF_ENVIRONMENT if model.folders_in(scope) and not model.is_archived]
    model.has_environment, model.billing_type = False, None
    return scopes


@dataclass
class MoveBilling(Step):
    """Gives the folder's environment a type, or takes the folder out of it. That changes what three scopes cover."""
    type: str
    weight = 0.6

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of("prod", "staging", None))

    def is_possible(self, model):
        return model.has_environment and self.type != model.billing_type

    def run(self, scene):
        set_targets(scene, "billing/prod", BILLING if self.type else ELSEWHERE)
        if self.type:
            change(scene, "environment", "set-type", "billing/prod", "--type", self.type)
        scene.model.billing_type = self.type


@dataclass
class ProjectStep(Step):
    by_file: bool = False
    weight = 0.6

    @classmethod
    def draw(cls, dice):
        return cls(dice.chance(0.6))


class DeleteEnvironment(ProjectStep):
    def is_possible(self, model):
        return model.has_environment

    def run(self, scene):
        scopes = forget_environment(scene.model)
        result = apply_projects(scene) if self.by_file else change(scene, "environment", "delete", "billing/prod")
        judges.check_plan(scene.model, scopes, result)


class CreateEnvironment(ProjectStep):
    """The grants for its name and its type apply again."""
    weight = 4

    def is_possible(self, model):
        return not model.has_environment

    def run(self, scene):
        scene.model.has_environment, scene.model.billing_type = True, "prod"
        if self.by_file:
            judges.check_plan(scene.model, [], apply_projects(scene))
        else:
            change(scene, "environment", "create", "billing", "prod", "--type", "prod")
            set_targets(scene, "billing/prod", BILLING)


class ArchiveProject(ProjectStep):
    def is_possible(self, model):
        return not model.is_archived

    def run(self, scene):
        scopes = ["environment", *(scope for scope in SCOPES_OF_ENVIRONMENT if scene.model.folders_in(scope))]
        scene.model.is_archived = True
        result = apply_projects(scene) if self.by_file else change(scene, "project", "archive", "billing")
        judges.check_plan(scene.model, scopes, result)


@dataclass
class PruneProject(Step):
    """A file that leaves the project out archives it, and deletes its environment."""
    weight = 0.4

    def is_possible(self, model):
        return not model.is_archived

    def run(self, scene):
        scopes = forget_environment(scene.model)
        scene.model.is_archived = True
        judges.check_plan(scene.model, scopes, apply_projects(scene, with_billing=False))


class RestoreProject(ProjectStep):
    weight = 4

    def is_possible(self, model):
        return model.is_archived

    def run(self, scene):
        scene.model.is_archived = False
        if self.by_file:
            judges.check_plan(scene.model, [], apply_projects(scene))
        else:
            change(scene, "project", "activate", "billing")


KINDS = [MoveBilling, DeleteEnvironment, CreateEnvironment, ArchiveProject, PruneProject, RestoreProject]
