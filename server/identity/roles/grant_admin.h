// Administration of role assignments.
#pragma once

#include "server/identity/roles/access_results.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/platform/transactions/unit_of_work.h"

#include <optional>

namespace sb::services {

class GrantAdmin
{
public:
    explicit GrantAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Grants a role. If a grant with the same user, role and scope exists, it is returned instead.
    /// Returns InvalidValue for an unknown user, role or project, or an invalid scope. Returns
    /// Escalation if the role has a permission that the caller doesn't hold globally for at least
    /// as long as the grant lasts.
    ///
    /// If `grant` has an end time, it is applied to the existing grant. That can fail with
    /// LastAdmin, or with WrongState if the user only has the role through a group.
    [[nodiscard]] core::Result<api::GrantResponse> add(const domain::CallContext &call,
                                                       const api::UserRole &grant) const;
    /// Lists assignments, oldest first, optionally of one user or one role. Without
    /// `user_role.edit`, `user.edit` or `audit.read`, callers only see their own.
    [[nodiscard]] core::Result<domain::Page<api::HeldRole>>
    list(const domain::CallContext &call, const std::optional<QUuid> &userId,
         const std::optional<QUuid> &roleId, const domain::PageRequest &page) const;
    /// Removes a grant. If a group provides the same role, the user keeps it through the group.
    /// Returns NotFound for an unknown ID, WrongState if the grant only comes from a group, or
    /// LastAdmin if no administrator would be left.
    [[nodiscard]] core::Result<api::AccessResponse> remove(const domain::CallContext &call,
                                                           const QUuid &id) const;
    /// Deletes and audits up to `limit` expired grants, and returns how many there were.
    int removeEnded(const domain::CallContext &system, int limit) const;

private:
    using Same = storage::user_roles::Same;

    /// These store a time-limited and a permanent grant, respectively. `grant` has a fresh ID, and
    /// `same` holds any existing grants of that role and scope. They return the stored grant's ID,
    /// which may be an existing one, or nullopt if nothing needs to change.
    [[nodiscard]] core::Result<std::optional<QUuid>>
    putEnding(storage::Transaction &tx, api::UserRole grant, const Same &same,
              std::vector<AuditEvent> &events) const;
    [[nodiscard]] std::optional<QUuid> putLasting(storage::Transaction &tx, api::UserRole grant,
                                                  const Same &same) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
