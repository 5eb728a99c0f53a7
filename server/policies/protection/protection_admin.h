// Protects a folder in one step, or removes its protection. Each object is changed through its own
// service, with that service's checks and audit events.
#pragma once

#include "server/identity/oidc/group_role_admin.h"
#include "server/identity/roles/grant_admin.h"
#include "server/identity/roles/role_admin.h"
#include "server/platform/transactions/dry_run.h"
#include "server/policies/policy_admin.h"
#include "server/policies/workflow_admin.h"
#include "server/projects/environment_admin.h"
#include "server/projects/project_admin.h"
#include "shared/api/protection.h"

namespace sb::services {

struct ProtectionParts
{
    const UnitOfWork &unitOfWork;
    const DryRun &dryRun;
    const ProjectAdmin &projects;
    const EnvironmentAdmin &environments;
    const RoleAdmin &roles;
    const GrantAdmin &grants;
    const GroupRoleAdmin &groupRoles;
    const WorkflowAdmin &workflows;
    const PolicyAdmin &policies;
};

/// Checks that the caller has every permission needed to edit a protection's objects through their
/// own routes. Scopes are checked later, by the service for each object.
[[nodiscard]] core::Result<void> checkMayProtect(const domain::Caller &caller);

class ProtectionAdmin
{
public:
    explicit ProtectionAdmin(const ProtectionParts &parts) : m_parts(parts) {}

    /// Protects a folder atomically. Returns InvalidTarget or ClusterAmbiguous for a bad folder,
    /// InvalidValue for bad approvers, and any error from the other services. Returns Conflict for
    /// objects that were created or changed manually and, except in a dry run, for an objection
    /// that wasn't accepted.
    [[nodiscard]] core::Result<api::Protection> protect(const domain::CallContext &call,
                                                        const api::ProtectionInput &input) const;
    /// Deletes the objects that `protect` created, except those that were changed manually or are
    /// used by something else. Returns NotFound if the folder isn't protected. Returns Conflict in
    /// these cases:
    /// - The policy has to stay, or the caller asked to delete an environment that has to stay.
    /// - A request still needs the role.
    /// - An objection wasn't accepted, as in `protect`.
    [[nodiscard]] core::Result<api::Protection>
    unprotect(const domain::CallContext &call, const api::ProtectionRemoval &input) const;

private:
    [[nodiscard]] core::Result<api::Protection>
    saveOrTry(const domain::CallContext &call, bool isDryRun,
              const std::function<core::Result<api::Protection>()> &attempt) const;

    ProtectionParts m_parts;
};

} // namespace sb::services
