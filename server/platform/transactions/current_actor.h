// Rereads the caller inside a transaction. While a change waits for locks, the caller's session,
// token or grants may end, and must then no longer be honored (invariant S7).
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "server/platform/transactions/caller_repository.h"
#include "shared/core/result.h"

namespace sb::services {

/// Returns the caller as it is now. Use this for changes to sessions, tokens and grants, which may
/// be the caller's own, and call it while holding the lock that guards them. All other changes rely
/// on `checkRightsKept` instead.
///
/// `gate` names a permission that the caller must still hold globally. The system actor always
/// passes. Fails with Unauthenticated or MissingPermission.
[[nodiscard]] core::Result<domain::Caller>
currentActor(storage::Transaction &tx, const domain::CallContext &call, const QString &gate = {});

/// Whether the caller has a session or API token. The other callers have no login that could end:
/// the system, clients that haven't logged in yet, and agents, whose rights end with their claims.
[[nodiscard]] bool hasLogin(const domain::Caller &actor);

/// Runs at the end of every audited change that has not called `currentActor`. Returns
/// Unauthenticated if the caller's login or token has ended, and MissingPermission if a grant has
/// ended or changed.
[[nodiscard]] core::Result<void> checkRightsKept(const domain::Caller &before,
                                                 const std::optional<storage::LoginRights> &now);

} // namespace sb::services
