// Tables scim_groups and scim_members: groups that an identity provider manages over SCIM.
#pragma once

#include "server/identity/scim/scim_group.h"
#include "server/identity/scim/scim_user_repository.h"

namespace sb::storage {

/// All writers hold the lock of LastAdmin, so that checks and changes of several calls do not mix.
namespace scim_groups {

/// Stores a new group, or changes the stored one with the same ID.
void save(Transaction &tx, const domain::ScimGroup &group);
[[nodiscard]] std::optional<domain::ScimGroup> find(Transaction &tx, const QUuid &id);
/// Returns whether another group has the name, in any letter case, or the external ID.
[[nodiscard]] bool isTaken(Transaction &tx, const domain::ScimGroup &group);
/// Returns nullopt for an attribute that no filter can use. Oldest first.
[[nodiscard]] std::optional<ScimList<domain::ScimGroup>>
list(Transaction &tx, const std::optional<domain::ScimFilter> &filter, const ScimSlice &slice);
void remove(Transaction &tx, const QUuid &id);

/// Returns the IDs of the members. Suspended ones are left out, so that the provider adds those
/// again who are still in the group.
[[nodiscard]] QStringList membersOf(Transaction &tx, const QUuid &groupId);
/// Returns an ID in the list that no user and no group has.
[[nodiscard]] std::optional<QString> findUnknown(Transaction &tx, const QStringList &ids);
/// Also ends their suspensions. Skips groups, because subgroups do not count. Returns the number of
/// members that did not count before.
int addMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids);
/// Removes these members, or all others. The users also lose the group if only their last login
/// has named it. Returns the number of removed members.
int removeMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids);
int removeOtherMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids);
/// Call it before `save`. The last logins of SCIM's users forget the name and the external ID that
/// the group gives up, because a later removal would miss them.
void forgetFormerNames(Transaction &tx, const domain::ScimGroup &group);
/// Ends the suspension of the account's memberships that a login names, by name or external ID.
/// Returns the name of each group whose membership has changed, and whether it is now suspended.
[[nodiscard]] std::vector<std::pair<QString, bool>>
followLogin(Transaction &tx, const QUuid &accountId, const QStringList &named, bool suspendsOthers);
/// Also forgets the groups that the user's last login has named. Returns the name of each group
/// whose membership has counted so far.
[[nodiscard]] QStringList suspendAll(Transaction &tx, const QUuid &userId);
/// Also forgets the groups that the user's last login has named.
void removeFromAll(Transaction &tx, const QUuid &userId);

} // namespace scim_groups

} // namespace sb::storage
