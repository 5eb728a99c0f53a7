// Table group_roles, and the grants in user_roles that follow from it. The view user_groups has the
// groups of each user.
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
/// Binds the roles with the name of a new group to it.
void bind(Transaction &tx, const domain::ScimGroup &group);
/// Gives the roles of a group its new name. Roles that are not bound to it keep theirs.
void rename(Transaction &tx, const domain::ScimGroup &group, const QString &before);
/// Returns whether groups give any role, or have given one that somebody still has.
[[nodiscard]] bool isUsed(Transaction &tx);

/// Stores the groups that the provider has named for a person.
void setGroups(Transaction &tx, const QString &issuer, const QUuid &userId,
               const QStringList &groups);
/// Deletes the grants from groups that no group gives any more, of one user or of all.
[[nodiscard]] std::vector<NamedGrant> removeLapsed(Transaction &tx,
                                                   const std::optional<QUuid> &userId);
/// Puts back a deleted grant, as one that comes from a group.
void restore(Transaction &tx, const api::UserRole &grant);
/// Adds the grants that groups give, of one user or of all, unless the user has them already.
[[nodiscard]] std::vector<NamedGrant> addMissing(Transaction &tx,
                                                 const std::optional<QUuid> &userId);

} // namespace group_roles

} // namespace sb::storage
