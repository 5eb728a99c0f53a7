// Administration of roles that groups of the identity provider give.
#pragma once

#include "server/identity/oidc/group_roles.h"
#include "server/identity/roles/access_results.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class GroupRoleAdmin
{
public:
    explicit GroupRoleAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Gives everybody in the group the role, at once. Returns the existing one if the group
    /// already has this role with this scope. Returns InvalidValue and Escalation like
    /// GrantAdmin::add.
    [[nodiscard]] core::Result<api::GroupRoleResponse> add(const domain::CallContext &call,
                                                           const api::GroupRole &role) const;
    /// Oldest first.
    [[nodiscard]] domain::Page<api::GroupRole> list(const domain::PageRequest &page) const;
    /// Takes the role from everybody who has it only through this group. Returns NotFound, or
    /// LastAdmin when no administrator would be left.
    [[nodiscard]] core::Result<api::AccessResponse> remove(const domain::CallContext &call,
                                                           const QUuid &id) const;

private:
    const UnitOfWork &m_unitOfWork;
    GroupRoles m_effects;
};

} // namespace sb::services
