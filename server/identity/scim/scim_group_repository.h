// Queries for the `scim_groups` and `scim_members` tables, which contain the groups that an
// identity provider manages through SCIM.
#pragma once

#include "server/identity/scim/scim_group.h"
#include "server/identity/scim/scim_user_repository.h"

namespace sb::storage {

/// All writers hold the LastAdmin lock, so that the checks and changes of concurrent calls don't
/// interleave.
namespace scim_groups {

/// Stores a new group, or changes the stored one with the same ID.
void save(Transaction &tx, const domain::ScimGroup &group);
[[nodiscard]] std::optional<domain::ScimGroup> find(Transaction &tx, const QUuid &id);
/// Returns whether another group has the same name (ignoring case) or the same external ID.
[[nodiscard]] bool isTaken(Transaction &tx, const domain::ScimGroup &group);
/// Lists the matching groups, oldest first. Returns nullopt if the filter's attribute isn't
/// supported.
[[nodiscard]] std::optional<ScimList<domain::ScimGroup>>
list(Transaction &tx, const std::optional<domain::ScimFilter> &filter, const ScimSlice &slice);
void remove(Transaction &tx, const QUuid &id);

/// Returns the members' IDs. Suspended members are omitted, so that the provider re-adds those who
/// are still in the group.
[[nodiscard]] QStringList membersOf(Transaction &tx, const QUuid &groupId);
/// Returns an ID from the list that belongs to neither a user nor a group, if there is one.
[[nodiscard]] std::optional<QString> findUnknown(Transaction &tx, const QStringList &ids);
/// Adds the members and lifts any suspensions. Skips groups, because nested groups are ignored.
/// Returns the number of members that were added or unsuspended.
int addMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids);
/// `removeMembers` removes the listed users from the group, and `removeOtherMembers` removes
/// everyone else. This includes users who are only in the group because their last login reported
/// it. Both return the number of members removed.
int removeMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids);
int removeOtherMembers(Transaction &tx, const QUuid &groupId, const QStringList &ids);
/// When a group's name or external ID changes, removes the old values from the groups that SCIM
/// users' last logins reported. Otherwise, removing a member later would miss those entries. Call
/// this before `save`.
void forgetFormerNames(Transaction &tx, const domain::ScimGroup &group);
/// Unsuspends the account's memberships in the groups that a login reported by name or external ID.
/// With `suspendsOthers`, also suspends all its other memberships. Returns the name of each group
/// whose membership changed, and whether it is now suspended.
[[nodiscard]] std::vector<std::pair<QString, bool>>
followLogin(Transaction &tx, const QUuid &accountId, const QStringList &named, bool suspendsOthers);
/// Suspends all of the user's memberships, and clears the groups that their last login reported.
/// Returns the names of the groups whose membership was active until now.
[[nodiscard]] QStringList suspendAll(Transaction &tx, const QUuid &userId);
/// Removes the user from all groups, and clears the groups that their last login reported.
void removeFromAll(Transaction &tx, const QUuid &userId);

} // namespace scim_groups

} // namespace sb::storage
