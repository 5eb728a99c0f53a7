// Roles of users, each with a scope. Table user_roles has the grants. The view held_roles leaves
// out those whose end has passed.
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
/// Adds a grant without an end. Returns false if the user already has such a grant of the role
/// with this scope.
[[nodiscard]] bool insert(Transaction &tx, const api::UserRole &grant);
[[nodiscard]] std::optional<api::UserRole> find(Transaction &tx, const QUuid &id);
/// Adds a grant with an end. It replaces the one with an end that has the same user, role and
/// scope.
void putEnding(Transaction &tx, const api::UserRole &grant);

/// A user can have both if a group has added the one without an end.
struct Same
{
    std::optional<api::UserRole> lasting = {};
    std::optional<api::UserRole> ending = {};
};

/// Returns the user's grants of the same role with the same scope.
[[nodiscard]] Same findSame(Transaction &tx, const api::UserRole &grant);
/// Deletes up to `limit` grants whose end has passed, and returns them. They count nowhere
/// anyway.
[[nodiscard]] std::vector<api::UserRole> removeEnded(Transaction &tx, int limit);
/// Makes a grant that comes from a group independent of it. Returns false for other grants.
[[nodiscard]] bool keepWithoutGroup(Transaction &tx, const QUuid &id, const QString &grantedBy);
[[nodiscard]] std::vector<api::UserRole> listOfRole(Transaction &tx, const QUuid &roleId);
/// Returns false if the grant did not exist.
[[nodiscard]] bool remove(Transaction &tx, const QUuid &id);
/// Returns all permissions of the user's roles, whatever their scope.
[[nodiscard]] QStringList permissionsOf(Transaction &tx, const QUuid &userId);
/// The same, with secret.approve if one of the roles can approve in an emergency. It includes the
/// roles of suspended memberships, which the next login can restore.
[[nodiscard]] QStringList powersOf(Transaction &tx, const QUuid &userId);
/// Returns whether an administrator has granted the user a role. Those of groups do not count.
[[nodiscard]] bool hasGrantByHand(Transaction &tx, const QUuid &userId);
/// Returns whether any user, enabled or not, has the role without a scope and an end.
[[nodiscard]] bool isHeld(Transaction &tx, const QUuid &roleId);

/// Serializes changes of permissions on all servers until the transaction ends.
void lockChanges(Transaction &tx);

/// Of the enabled people who hold `first` without a scope: whether there is any, and whether
/// any holds all of `all` without a scope. Grants with an end do not count.
struct Holders
{
    bool ofFirst = false;
    bool ofAll = false;
};

[[nodiscard]] Holders holdersOf(Transaction &tx, const QString &first, const QStringList &all);

} // namespace user_roles

} // namespace sb::storage
