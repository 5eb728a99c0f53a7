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

    /// Assigns a role. An assignment with the same user, role and scope is returned instead of
    /// created again. Returns InvalidValue for an unknown user, role or project, or an invalid
    /// scope. Returns Escalation when the role contains a permission that the caller does not hold
    /// globally for as long. A grant with an end sets the end of the existing one, and may return
    /// LastAdmin, or WrongState if only a group gives the role.
    [[nodiscard]] core::Result<api::GrantResponse> add(const domain::CallContext &call,
                                                       const api::UserRole &grant) const;
    /// Lists assignments, oldest first, optionally of one user or one role. Without
    /// `user_role.edit`, `user.edit` or `audit.read`, callers only see their own.
    [[nodiscard]] core::Result<domain::Page<api::HeldRole>>
    list(const domain::CallContext &call, const std::optional<QUuid> &userId,
         const std::optional<QUuid> &roleId, const domain::PageRequest &page) const;
    /// The user keeps what a group gives, too. Returns NotFound, WrongState if only a group gives
    /// the role, or LastAdmin when no administrator would be left.
    [[nodiscard]] core::Result<api::AccessResponse> remove(const domain::CallContext &call,
                                                           const QUuid &id) const;
    /// Deletes and audits up to `limit` grants whose end has passed. Returns their number.
    int removeEnded(const domain::CallContext &system, int limit) const;

private:
    using Same = storage::user_roles::Same;

    /// These store the grant, whose ID is new. They return the ID that it has then, or nothing if
    /// `same` needs no change.
    [[nodiscard]] core::Result<std::optional<QUuid>>
    putEnding(storage::Transaction &tx, api::UserRole grant, const Same &same,
              std::vector<AuditEvent> &events) const;
    [[nodiscard]] std::optional<QUuid> putLasting(storage::Transaction &tx, api::UserRole grant,
                                                  const Same &same) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
