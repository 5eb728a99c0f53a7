// Some changes could give access to someone else's account. This applies the rule for them
// (domain::checkMayTakeOver) to that account's current state.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/database/transaction.h"
#include "shared/core/result.h"

namespace sb::services {

/// Fails with Escalation if `taker` may not make such a change. Call
/// storage::user_roles::lockChanges first, so that the account can't gain permissions before the
/// change.
[[nodiscard]] core::Result<void> checkMayTakeOver(storage::Transaction &tx,
                                                  const domain::Caller &taker, const QUuid &userId);

} // namespace sb::services
