// Permission checks for routes, for granting, and for power over accounts (invariant S9).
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

/// The permission to grant roles does not show who the users are, or which groups they are in.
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

/// Fails with 403 escalation if the user holds one of the permissions globally, but only until a
/// time before `until`. nullopt is for ever. Otherwise a stand-in could make their own power last.
core::Result<void> checkLasts(const Caller &user, const QStringList &permissions,
                              const std::optional<core::Timestamp> &until = {});

/// Fails with 403 escalation unless the user holds every permission globally and without an end.
/// For power over accounts that can get any role later.
core::Result<void> checkHoldsAll(const Caller &user);

/// What an account can do for somebody who gets into it.
struct AccountPower
{
    /// The permissions of all its roles, whatever their scope.
    QStringList permissions = {};
    /// Groups of the identity provider can give it any role at any time.
    bool followsGroups = false;
};

/// The rule for every change that can open an account to the caller: its password, second factor,
/// address, identity at the provider, tokens, and enabling it. Fails with 403 escalation if the
/// caller lacks a permission that the account has or can get without an administrator.
/// It also fails if the caller could then act twice in one request: as requester and voter, or as
/// two voters. Holders of a global user_role.edit are exempt, because they can create such accounts
/// anyway. The way into the account stays open, so grants with an end are not enough.
core::Result<void> checkMayTakeOver(const Caller &taker, const AccountPower &account);

/// Checks that the caller may take these permissions from the users of a role. It needs the same as
/// taking over an account that has them. Otherwise, the caller could take over the weaker accounts
/// and wait until somebody repairs the role.
core::Result<void> checkMayWeaken(const Caller &taker, const QStringList &permissions);

} // namespace sb::domain
