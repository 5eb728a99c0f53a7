// Creates, changes and deletes roles: named sets of permissions.
#pragma once

#include "server/identity/roles/access_results.h"
#include "server/platform/common/page.h"
#include "server/platform/common/revision_match.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/role.h"

namespace sb::services {

/// Members that are unset are left unchanged.
struct RoleEdit
{
    std::optional<QString> description = {};
    /// Replaces all permissions.
    std::optional<QStringList> permissions = {};
};

class RoleAdmin
{
public:
    explicit RoleAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Returns InvalidValue for an invalid name, description or permission, Escalation for a
    /// permission that the caller does not hold globally, and Conflict for a name that is taken.
    [[nodiscard]] core::Result<api::Role> add(const domain::CallContext &call,
                                              const api::Role &role) const;
    /// `get` and `list` also count each role's holders if the caller may see all grants.
    [[nodiscard]] core::Result<api::Role> get(const domain::CallContext &call,
                                              const QUuid &id) const;
    [[nodiscard]] core::Result<domain::Page<api::Role>> list(const domain::CallContext &call,
                                                             const domain::PageRequest &page) const;
    /// Edits a role. Returns Escalation if the caller doesn't globally hold the added permissions,
    /// or isn't allowed to take the removed ones away from the role's users. Returns LastAdmin if
    /// afterwards nobody could grant a removed permission again, or nobody could assign roles at
    /// all. Returns PreconditionFailed if the role's revision doesn't match `match`.
    [[nodiscard]] core::Result<api::WithAccess<api::Role>>
    change(const domain::CallContext &call, const QUuid &id, const RoleEdit &edit,
           const domain::RevisionMatch &match) const;
    /// Deletes the role and its assignments to users. Returns WrongState for a system role,
    /// Conflict if a workflow or an open request needs the role, and Escalation, LastAdmin and
    /// PreconditionFailed as `change` does.
    [[nodiscard]] core::Result<api::AccessResponse>
    remove(const domain::CallContext &call, const QUuid &id,
           const domain::RevisionMatch &match) const;

private:
    /// `permissions` must differ from the role's current ones.
    [[nodiscard]] core::Result<void> setPermissions(storage::Transaction &tx,
                                                    const domain::Caller &actor,
                                                    const api::Role &role,
                                                    const QStringList &permissions) const;
    [[nodiscard]] bool isGranted(storage::Transaction &tx, const QUuid &id) const;
    /// Returns Escalation if the role has users and the caller may not take these permissions from
    /// them (domain::checkMayWeaken).
    [[nodiscard]] core::Result<void> checkTaking(storage::Transaction &tx,
                                                 const domain::Caller &actor, const QUuid &id,
                                                 const QStringList &removed) const;
    /// Returns LastAdmin if any of the removed permissions is no longer part of any role.
    [[nodiscard]] core::Result<void> checkNoneLost(storage::Transaction &tx,
                                                   const QStringList &removed) const;
    [[nodiscard]] core::Result<api::Role> findForEdit(storage::Transaction &tx, const QUuid &id,
                                                      const domain::RevisionMatch &match) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
