// Queries for users' roles and their scopes. The `user_roles` table contains the grants, and the
// `held_roles` view omits the expired ones.
#pragma once

#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/role.h"

#include <optional>
#include <vector>

#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::storage {

namespace user_roles {

[[nodiscard]] std::optional<QUuid> findRole(Transaction &tx, const QString &name);
/// Adds a permanent grant. Returns false if the user already has a permanent grant of the role with
/// this scope.
[[nodiscard]] bool insert(Transaction &tx, const api::UserRole &grant);
[[nodiscard]] std::optional<api::UserRole> find(Transaction &tx, const QUuid &id);
/// Adds a time-limited grant, replacing any time-limited grant with the same user, role and scope.
void putEnding(Transaction &tx, const api::UserRole &grant);

/// A user's permanent and time-limited grants of one role and scope. Both can exist if the
/// permanent one came from a group.
struct Same
{
    std::optional<api::UserRole> lasting = {};
    std::optional<api::UserRole> ending = {};
};

/// Returns the user's grants of the same role with the same scope.
[[nodiscard]] Same findSame(Transaction &tx, const api::UserRole &grant);
/// Deletes up to `limit` expired grants and returns them. They already have no effect.
[[nodiscard]] std::vector<api::UserRole> removeEnded(Transaction &tx, int limit);
/// Turns a grant that came from a group into a direct one. Returns false for any other grant.
[[nodiscard]] bool keepWithoutGroup(Transaction &tx, const QUuid &id, const QString &grantedBy);
[[nodiscard]] std::vector<api::UserRole> listOfRole(Transaction &tx, const QUuid &roleId);
/// Returns false if the grant did not exist.
[[nodiscard]] bool remove(Transaction &tx, const QUuid &id);
/// Returns all permissions of the user's roles, whatever their scope.
[[nodiscard]] QStringList permissionsOf(Transaction &tx, const QUuid &userId);
/// Like `permissionsOf`, but adds secret.approve if one of the roles can approve in an emergency.
/// Also includes the roles of suspended memberships, which the next login can restore.
[[nodiscard]] QStringList powersOf(Transaction &tx, const QUuid &userId);
/// Returns whether an administrator has granted the user a role directly. Roles from groups don't
/// count.
[[nodiscard]] bool hasGrantByHand(Transaction &tx, const QUuid &userId);
/// Returns whether any user, enabled or not, has a permanent, unscoped grant of the role.
[[nodiscard]] bool isHeld(Transaction &tx, const QUuid &roleId);

/// Serializes changes of permissions on all servers until the transaction ends.
void lockChanges(Transaction &tx);

/// `ofFirst` is true if any enabled person holds the permission `first` without a scope. `ofAll` is
/// true if one of those people also holds every permission in `all` without a scope. Time-limited
/// grants don't count.
struct Holders
{
    bool ofFirst = false;
    bool ofAll = false;
};

[[nodiscard]] Holders holdersOf(Transaction &tx, const QString &first, const QStringList &all);

} // namespace user_roles

} // namespace sb::storage
