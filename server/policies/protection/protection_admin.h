// Protects a folder in one step, or takes that back. The services of its objects make each change,
// with their own checks and audit events.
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

/// The routes of the single objects ask for these permissions. Their services check the scopes.
[[nodiscard]] core::Result<void> checkMayProtect(const domain::Caller &caller);

class ProtectionAdmin
{
public:
    explicit ProtectionAdmin(const ProtectionParts &parts) : m_parts(parts) {}

    /// Saves all or nothing. Returns InvalidTarget or ClusterAmbiguous for the folder, InvalidValue
    /// for the approvers, and the errors of the other services. Returns Conflict for objects that
    /// were made or changed by hand, and outside a dry run for an objection that is not accepted.
    [[nodiscard]] core::Result<api::Protection> protect(const domain::CallContext &call,
                                                        const api::ProtectionInput &input) const;
    /// Deletes what `protect` has made, unless it was changed by hand or something else uses it.
    /// Returns NotFound without a protection. Returns Conflict if the policy or the wanted
    /// environment must stay, while a request needs the role, and for objections as above.
    [[nodiscard]] core::Result<api::Protection>
    unprotect(const domain::CallContext &call, const api::ProtectionRemoval &input) const;

private:
    [[nodiscard]] core::Result<api::Protection>
    saveOrTry(const domain::CallContext &call, bool isDryRun,
              const std::function<core::Result<api::Protection>()> &attempt) const;

    ProtectionParts m_parts;
};

} // namespace sb::services
