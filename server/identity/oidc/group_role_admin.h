// Manages the roles that are granted to the identity provider's groups.
#pragma once

#include "server/identity/oidc/group_roles.h"
#include "server/identity/roles/access_results.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class GroupRoleAdmin
{
public:
    explicit GroupRoleAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Grants the role to everyone in the group, effective immediately. If the group already has
    /// this role with this scope, returns the existing grant. Returns InvalidValue and Escalation
    /// like GrantAdmin::add.
    [[nodiscard]] core::Result<api::GroupRoleResponse> add(const domain::CallContext &call,
                                                           const api::GroupRole &role) const;
    /// Oldest first.
    [[nodiscard]] domain::Page<api::GroupRole> list(const domain::PageRequest &page) const;
    /// Revokes the role from everyone who has it only through this group. Returns NotFound for an
    /// unknown ID, or LastAdmin if no administrator would be left.
    [[nodiscard]] core::Result<api::AccessResponse> remove(const domain::CallContext &call,
                                                           const QUuid &id) const;

private:
    const UnitOfWork &m_unitOfWork;
    GroupRoles m_effects;
};

} // namespace sb::services
