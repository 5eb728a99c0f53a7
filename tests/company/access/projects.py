"""Steps that change the project “billing” and its environment. They touch no grant, but change what grants cover."""

from dataclasses import dataclass

from access import judges
from access.grants import apply
from access.model import BILLING, SCOPES_OF_ENVIRONMENT, SHOP
from access.steps import Step

# The environment's target while BILLING is outside it.
ELSEWHERE = "elsewhere/"


def environment(kind, folder):
    return {"name": "prod", "type": kind, "targets": [{"provider_type": "file", "secret_ref_prefix": folder}]}


def apply_projects(scene, with_billing=True):
    model = scene.model
    prod = environment(model.billing_type, BILLING) if model.billing_type else environment("other", ELSEWHERE)
    billing = {"name": "billing", "status": "archived" if model.is_archived else "active", "environments": [prod] if model.has_environment else []}
    return apply(scene, projects=[{"name": "shop", "environments": [environment("other", SHOP)]}, *([billing] if with_billing else [])])


def set_target(scene, folder):
    scene.sbctl("environment", "set-targets", "billing/prod", "--target", f"provider_type=file,secret_ref_prefix={folder}")


def forget_environment(model):
    """Returns the scopes that have applied through it."""
    scopes = [scope for scope in SCOPES_OF_ENVIRONMENT if model.folders_in(scope) and not model.is_archived]
    model.has_environment, model.billing_type = False, None
    return scopes


@dataclass
class MoveBilling(Step):
    """Gives the folder's environment a type, or takes the folder out of it. That changes what two scopes cover."""
    type: str
    weight = 0.6

    @classmethod
    def draw(cls, dice):
        return cls(dice.one_of("prod", "staging", None))

    def is_possible(self, model):
        return model.has_environment and self.type != model.billing_type

    def run(self, scene):
        set_target(scene, BILLING if self.type else ELSEWHERE)
        if self.type:
            scene.sbctl("environment", "set-type", "billing/prod", "--type", self.type)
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
        answer = apply_projects(scene) if self.by_file else scene.sbctl("environment", "delete", "billing/prod")
        judges.plan_answered(scene.model, scopes, answer)


class CreateEnvironment(ProjectStep):
    """The grants for its name and its type apply again."""
    weight = 4

    def is_possible(self, model):
        return not model.has_environment

    def run(self, scene):
        scene.model.has_environment, scene.model.billing_type = True, "prod"
        if self.by_file:
            judges.plan_answered(scene.model, [], apply_projects(scene))
        else:
            scene.sbctl("environment", "create", "billing", "prod", "--type", "prod")
            set_target(scene, BILLING)


class ArchiveProject(ProjectStep):
    def is_possible(self, model):
        return not model.is_archived

    def run(self, scene):
        scopes = ["environment", *(scope for scope in SCOPES_OF_ENVIRONMENT if scene.model.folders_in(scope))]
        scene.model.is_archived = True
        answer = apply_projects(scene) if self.by_file else scene.sbctl("project", "archive", "billing")
        judges.plan_answered(scene.model, scopes, answer)


@dataclass
class PruneProject(Step):
    """A file that leaves the project out archives it, and deletes its environment."""
    weight = 0.4

    def is_possible(self, model):
        return not model.is_archived

    def run(self, scene):
        scopes = forget_environment(scene.model)
        scene.model.is_archived = True
        judges.plan_answered(scene.model, scopes, apply_projects(scene, with_billing=False))


class RestoreProject(ProjectStep):
    weight = 4

    def is_possible(self, model):
        return model.is_archived

    def run(self, scene):
        scene.model.is_archived = False
        if self.by_file:
            judges.plan_answered(scene.model, [], apply_projects(scene))
        else:
            scene.sbctl("project", "activate", "billing")


KINDS = [MoveBilling, DeleteEnvironment, CreateEnvironment, ArchiveProject, PruneProject, RestoreProject]
