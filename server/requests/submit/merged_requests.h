// Checks the open requests of two stores that were merged. Their voters saw a different location,
// so a request fails unless the merged store gives it the same environment and workflow.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/platform/transactions/audit_log.h"

#include <vector>

namespace sb::services {

/// Call this in the transaction of the merge. Returns the audit events.
[[nodiscard]] std::vector<AuditEvent> recheckMergedRequests(storage::Transaction &tx,
                                                            const QUuid &storeId);

} // namespace sb::services
