// Queries for the `group_roles` table and the grants in `user_roles` that are derived from it. The
// `user_groups` view lists each user's groups.
#pragma once

#include "server/identity/scim/scim_group.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"
#include "shared/api/group_role.h"
#include "shared/api/role.h"

#include <optional>
#include <vector>

#include <QStringList>

namespace sb::storage {

/// A grant with the name of its role.
struct NamedGrant
{
    api::UserRole grant = {};
    QString roleName = {};
};

namespace group_roles {

/// Returns false if the group already has the role with this scope.
[[nodiscard]] bool insert(Transaction &tx, const api::GroupRole &role);
[[nodiscard]] std::optional<api::GroupRole> find(Transaction &tx, const QUuid &id);
[[nodiscard]] std::optional<api::GroupRole> findSame(Transaction &tx, const api::GroupRole &role);
/// Oldest first.
[[nodiscard]] domain::Page<api::GroupRole> list(Transaction &tx, const domain::PageRequest &page);
[[nodiscard]] std::vector<api::GroupRole> listOfRole(Transaction &tx, const QUuid &roleId);
/// Returns false if there was none.
[[nodiscard]] bool remove(Transaction &tx, const QUuid &id);
/// Binds a new SCIM group to the existing group roles that have its name.
void bind(Transaction &tx, const domain::ScimGroup &group);
/// Updates the group name in the roles that are bound to this SCIM group. Roles that aren't bound
/// to it keep the old name.
void rename(Transaction &tx, const domain::ScimGroup &group, const QString &before);
/// Returns whether any group has a role, or any user still has a grant that came from a group.
[[nodiscard]] bool isUsed(Transaction &tx);

/// Stores the groups that the provider reported for a person. nullopt means that there were too
/// many to fit in the token, which counts as none.
void setGroups(Transaction &tx, const QString &issuer, const QUuid &userId,
               const std::optional<QStringList> &groups);
/// Returns whether the user may be missing a role, because their groups didn't fit in the token.
[[nodiscard]] bool hasTooManyGroups(Transaction &tx, const QUuid &userId);
/// Deletes the group-derived grants that no group provides anymore, for one user or for all.
[[nodiscard]] std::vector<NamedGrant> removeLapsed(Transaction &tx,
                                                   const std::optional<QUuid> &userId);
/// Reinserts a deleted grant, marked as coming from a group.
void restore(Transaction &tx, const api::UserRole &grant);
/// Adds any group-derived grants that are missing, for one user or for all.
[[nodiscard]] std::vector<NamedGrant> addMissing(Transaction &tx,
                                                 const std::optional<QUuid> &userId);

} // namespace group_roles

} // namespace sb::storage
