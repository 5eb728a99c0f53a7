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

/// Checks the permissions that the routes for the individual objects require. Their services check
/// the scopes.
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
    /// used by something else. Returns NotFound if the folder isn't protected. Returns Conflict if
    /// the policy or the environment to be deleted has to stay, while a request needs the role, and
    /// for objections as in `protect`.
    [[nodiscard]] core::Result<api::Protection>
    unprotect(const domain::CallContext &call, const api::ProtectionRemoval &input) const;

private:
    [[nodiscard]] core::Result<api::Protection>
    saveOrTry(const domain::CallContext &call, bool isDryRun,
              const std::function<core::Result<api::Protection>()> &attempt) const;

    ProtectionParts m_parts;
};

} // namespace sb::services
