// The rule for changes that can open somebody else's account (domain::checkMayTakeOver), with the
// account as it is now.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "shared/core/result.h"

namespace sb::services {

/// Fails with Escalation. Call it after storage::user_roles::lockChanges, so that the account
/// cannot gain permissions before the change.
[[nodiscard]] core::Result<void> checkMayTakeOver(storage::Transaction &tx,
                                                  const domain::Caller &taker, const QUuid &userId);

} // namespace sb::services
