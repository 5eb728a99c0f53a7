"""Runs that must break no promise: each a style of provider and steps, below the fault that it has shown."""

from access.accounts import CreateToken, Disable, Enable, EndLogins, Invite, Link, LogIn, RevokeToken, SetPassword, ToggleTrust, Unlink
from access.directory import DeleteGroup, DeleteUser, Join, Leave, PushGroup, PushMember, PushUser, RenameGroup, Return, StartScim, StopScim
from access.grants import AddGrant, DeleteRole, MapGroup, Protect, ReachEnd, RemoveGrant, SetRole, UnmapGroup
from access.projects import ArchiveProject, CreateEnvironment, DeleteEnvironment, MoveBilling, PruneProject, RestoreProject
from access.rules import Appoint, CopyToNewServer, CreateRule, MoveFolder, MoveRule, RemoveRule, RenameStore, SetEmergencyRole, SetFurtherGroup

MEMBER = [Join("ana"), LogIn("ana"), MapGroup("leads", "approver")]
SCIM = [StartScim(), PushUser("ana"), PushGroup()]

SCENARIOS = [
    # A scope narrowed nothing, without a warning.
    ("ids", [AddGrant("ben", "approver", until="end"), AddGrant("ben", "approver", scope="folder", until="end")]),
    # The same happened in a file, for a person and for a group.
    ("names", [*MEMBER, AddGrant("ana", "approver", scope="shop", by_file=True), MapGroup("leads", "approver", scope="shop"),
               AddGrant("ana", "approver", until="end", by_file=True)]),
    # An end gave a folder's role everywhere, and ended nothing.
    ("names", [Protect("ben"), AddGrant("ben", "shop/prod approvers", until="end"), ReachEnd()]),
    # An invitation gave a folder's role everywhere, without a warning.
    ("no provider", [Protect("ben"), Invite("kim", "shop/prod approvers")]),
    # Once SCIM was stopped, nothing ended its memberships. The rest of the scenario brings one back in both ways.
    ("names", [Join("kim"), StartScim(), PushUser("kim"), PushGroup(), Leave("kim"), StopScim(), LogIn("kim"), Protect("ben", group="leads"),
               Join("kim"), LogIn("kim"), LogIn("kim", has_claim=False), Leave("kim"), LogIn("kim"), Join("kim"), StartScim(), PushMember("kim")]),
    # SCIM removed a member from a group with an externalId, and her login and token kept its role.
    ("mixed", [*MEMBER, *SCIM, CreateToken("ana"), Leave("ana"), PushGroup()]),
    # The same happened if only a login had reported the membership, and after a rename.
    ("names", [*MEMBER, Leave("ana"), *SCIM, PushMember("ana")]),
    ("mixed", [*MEMBER, Leave("ana"), *SCIM, RenameGroup(), PushMember("ana")]),
    # A role that was removed, or had ended, came back from a group at the next login.
    ("names", [AddGrant("ana", "approver"), *MEMBER, RemoveGrant("ana", "approver"), AddGrant("ana", "approver"),
               AddGrant("ana", "approver", until="end"), ReachEnd()]),
    # So did one that a file or `protect` had removed.
    ("ids", [Join("ben"), LogIn("ben"), Protect("ben", group="leads-id"), RemoveGrant("ben", "shop/prod approvers", scope="folder", by_file=True),
             Protect("ben", group="leads-id"), Protect(None, group="leads-id")]),
    # An administrator “enabled” somebody whom the provider had deactivated.
    ("names", [LogIn("ana"), StartScim(), PushUser("ana", is_active=False), Enable("ana")]),
    # A plan deleted a role without a word about its holders.
    ("no provider", [AddGrant("ben", "helpers"), DeleteRole(by_file=True)]),
    # So did plans that deleted an environment or archived a project.
    ("names", [*MEMBER, MapGroup("leads", "developer", scope="production"), AddGrant("ben", "helpers", scope="environment"),
               DeleteEnvironment(by_file=True), CreateEnvironment(), ArchiveProject(by_file=True), RestoreProject(), PruneProject(),
               RestoreProject(by_file=True), CreateEnvironment(by_file=True), ArchiveProject(), DeleteEnvironment()]),
    # Somebody who returned in another group approved again. The last return brings no word about any group.
    ("names", [*MEMBER, *SCIM, Return("ana", group="ops"), Return("ana"), Return("ana", has_claim=False), LogIn("ana")]),
    # After a rename of the store, `protect` made a temporary approver permanent. And a rule behind the protection got no warning.
    ("no provider", [Protect("ben"), AddGrant("ben", "shop/prod approvers", scope="folder", until="end"), RenameStore(), Protect("ben"), ReachEnd(),
                     CreateRule("shop folder")]),
    # A new rule never decided, without a warning, behind a rule for production. The last one decides only for new secrets.
    ("no provider", [CreateRule("production"), CreateRule("billing folder", approvals=2, role="security"), MoveRule("billing folder", 200),
                     RemoveRule("production"), CreateRule("billing")]),
    # A rule for a project must not decide for a folder that no target covers.
    ("no provider", [Protect("ben"), MoveBilling(None), CreateRule("project shop")]),
    # People of another project counted for a further group and for emergencies.
    ("no provider", [Protect("ben", approvals=1), Appoint("ana", "security", scope="project billing"),
                     Appoint("ana", "on-call", scope="project billing"), SetFurtherGroup("shop/prod"), SetEmergencyRole("shop/prod"),
                     Appoint("ben", "on-call", scope="project shop")]),
    # The approvers of two folders counted together, although no request could get both votes. At last, only “shop/prod” lacks one.
    ("no provider", [Appoint("ana", "security", scope="shop"), Appoint("ben", "security", scope="billing"),
                     CreateRule("project shop", approvals=2, role="security"), Appoint("ana", "security", scope="billing")]),
    # A project's report listed the grants for other folders, and a move named only the winners.
    ("no provider", [AddGrant("ana", "developer", scope="pay"), AddGrant("ben", "helpers", scope="project billing"), MoveFolder()]),
    # On a new server, rules with the same priority ranked at random.
    ("no provider", [CreateRule("pay", approvals=2), CreateRule("billing reads"), CreateRule("billing folder"), CreateRule("billing"),
                     CopyToNewServer()]),
    # These two have shown no fault. They take access away in the ways that a few seeds would miss.
    ("no provider", [AddGrant("ci", "helpers", scope="production"), CreateToken("ci"), ToggleTrust(), SetRole([], by_file=True),
                     SetRole(["secret.request"]), MoveBilling("staging"), ToggleTrust(), RevokeToken("ci"), SetPassword("ben"), Disable("ben")]),
    ("names", [Link("ana"), *MEMBER, *SCIM, EndLogins("ana", "provider"), Unlink("ana"), UnmapGroup("leads", "approver"),
               MapGroup("leads", "helpers"), DeleteGroup(), DeleteUser("ana")]),
]
