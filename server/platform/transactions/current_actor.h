// Reads the caller again inside a transaction. A change may wait for locks, and meanwhile the
// caller's session, token or grants may end. They then no longer count (invariant S7).
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "shared/core/result.h"

namespace sb::services {

/// For changes of sessions, tokens and grants, which may be the caller's own. Call this while
/// holding the lock that guards them. All other changes leave it to `checkCallerAgain`.
///
/// `gate` names a permission that the caller must still hold globally. The system actor always
/// passes. Returns Unauthenticated or MissingPermission.
[[nodiscard]] core::Result<domain::Caller>
currentActor(storage::Transaction &tx, const domain::CallContext &call, const QString &gate = {});

/// UnitOfWork runs this at the end of each audited change, unless the change has called
/// `currentActor`. Returns Unauthenticated if the caller's login or token has ended, and
/// MissingPermission if a grant has ended or changed.
[[nodiscard]] core::Result<void> checkCallerAgain(storage::Transaction &tx,
                                                  const domain::CallContext &call);

} // namespace sb::services
