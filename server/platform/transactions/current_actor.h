// Reads the caller again inside a transaction. A change may wait for locks, and meanwhile the
// caller's session, token or grants may end. They then no longer count (invariant S7).
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/caller_repository.h"
#include "shared/core/result.h"

namespace sb::services {

/// For changes of sessions, tokens and grants, which may be the caller's own. Call this while
/// holding the lock that guards them. All other changes leave it to `checkRightsKept`.
///
/// `gate` names a permission that the caller must still hold globally. The system actor always
/// passes. Returns Unauthenticated or MissingPermission.
[[nodiscard]] core::Result<domain::Caller>
currentActor(storage::Transaction &tx, const domain::CallContext &call, const QString &gate = {});

/// Other callers have no login that could end: the system, clients that have yet to log in, and
/// agents, whose rights end with their claims.
[[nodiscard]] bool hasLogin(const domain::Caller &actor);

/// Ends each audited change that has not called `currentActor`. Returns Unauthenticated if the
/// caller's login or token has ended, and MissingPermission if a grant has ended or changed.
[[nodiscard]] core::Result<void> checkRightsKept(const domain::Caller &before,
                                                 const std::optional<storage::LoginRights> &now);

} // namespace sb::services
