// Compares a pending request's rule with the one that applies to its secret today.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request.h"

namespace sb::services {

/// Fails with WrongState if the request's rule lacks something that a new request would need, or if
/// no rule matches anymore. The message says what the requester should do.
[[nodiscard]] core::Result<void> checkRuleIsCurrent(storage::Transaction &tx,
                                                    const domain::AccessRequest &request);

} // namespace sb::services
