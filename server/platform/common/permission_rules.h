// Permission checks for routes, for granting roles, and for taking control of accounts (invariant
// S9).
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "shared/core/result.h"

#include <QString>
#include <QStringList>

namespace sb::domain {

/// Returns whether the user passes a route's permission check. A permission that can be scoped may
/// come from any grant. Others need a grant with an empty scope.
bool hasRoutePermission(const Caller &user, const QString &permission);

/// Returns whether the user may see which roles others hold.
bool maySeeGrants(const Caller &user);

/// Returns whether the user may see who the users are and which groups they are in. The permission
/// to grant roles isn't enough for that.
bool maySeePeople(const Caller &user);

/// Returns 403 missing_permission for a caller who lacks the permission, or holds it only within a
/// scope.
core::Failure lacksGlobally(const QString &permission);

/// Fails with 422 invalid_value and one detail per unknown or repeated permission. `pointer` refers
/// to the list.
core::Result<void> checkPermissionList(const QStringList &permissions, const QString &pointer);

/// Fails with 403 escalation unless the granter holds all permissions globally. Used when a user
/// grants a role, edits a role or creates a token.
core::Result<void> checkNoEscalation(const Caller &granter, const QStringList &permissions);

/// Fails with 403 escalation if the user holds one of the permissions globally, but only through
/// grants that end before `until` (std::nullopt means forever). This keeps a temporary stand-in
/// from extending their own power.
core::Result<void> checkLasts(const Caller &user, const QStringList &permissions,
                              const std::optional<core::Timestamp> &until = {});

/// Fails with 403 escalation unless the user holds every permission globally and with no end date.
/// Required for control over accounts that can later be given any role.
core::Result<void> checkHoldsAll(const Caller &user);

/// What someone who gains access to an account can do with it.
struct AccountPower
{
    /// The permissions of all its roles, whatever their scope.
    QStringList permissions = {};
    /// True if identity provider groups can give the account any role at any time.
    bool followsGroups = false;
};

/// Checks any change that could give the caller access to an account: changing its password, second
/// factor, email address, provider identity or tokens, or enabling it. Fails with 403 escalation if
/// the caller lacks a permission that the account has, or that the account can get without an
/// administrator.
/// It also fails if the caller could then play two roles in one request: as requester and voter, or
/// as two voters. Holders of a global user_role.edit are exempt from that rule, because they can
/// create such accounts anyway. Access to the account doesn't expire, so grants with an end date
/// aren't enough.
core::Result<void> checkMayTakeOver(const Caller &taker, const AccountPower &account);

/// Checks that the caller may remove these permissions from a role that has users. The requirements
/// are the same as for taking over an account with these permissions. Otherwise, the caller could
/// take over the weakened accounts and wait for someone to repair the role.
core::Result<void> checkMayWeaken(const Caller &taker, const QStringList &permissions);

} // namespace sb::domain
