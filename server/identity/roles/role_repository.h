// Queries for the `roles` table.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/role.h"

#include <optional>
#include <span>

#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::storage {

/// Reasons why a role cannot be deleted.
struct RoleUse
{
    /// Name of a workflow that needs approvers with this role. Empty if there is none.
    QString workflow = {};
    /// A pending or approved request needs approvers with this role.
    bool byOpenRequest = false;
    /// The name of a workflow that uses this as its emergency role.
    QString emergencyWorkflow = {};
    /// This is the emergency role of a workflow or of a pending request.
    bool isForEmergencies = false;
    /// The role's holders still have to complete the review of an emergency approval.
    bool byOpenReview = false;
};

namespace roles {

/// Returns false if the name is taken.
[[nodiscard]] bool insert(Transaction &tx, const api::Role &role);
[[nodiscard]] std::optional<api::Role> find(Transaction &tx, const QUuid &id);
/// Locks the row until the transaction ends, so that no new request can refer to the role.
[[nodiscard]] std::optional<api::Role> findForUpdate(Transaction &tx, const QUuid &id);
/// Prevents the deletion of the role until the transaction ends. Returns false if there is no
/// such role.
[[nodiscard]] bool lockForUse(Transaction &tx, const QUuid &id);
/// Oldest first.
[[nodiscard]] domain::Page<api::Role> list(Transaction &tx, const domain::PageRequest &page);
/// Sets `holderCount` of each role.
void countHolders(Transaction &tx, std::span<api::Role> roles);
/// Returns those of `permissions` that aren't part of any role.
[[nodiscard]] QStringList withoutRole(Transaction &tx, const QStringList &permissions);
/// Replaces the role's permissions and increments its revision.
void setPermissions(Transaction &tx, const QUuid &id, const QStringList &permissions);
void setDescription(Transaction &tx, const QUuid &id, const QString &description);
[[nodiscard]] RoleUse useOf(Transaction &tx, const QUuid &id);
/// Deletes the role and its assignments to users.
void remove(Transaction &tx, const QUuid &id);

} // namespace roles

} // namespace sb::storage
