// Queues the jobs that remove temporary database users. Such a job belongs to the store and not to
// a request, so it runs whatever has become of the request and its requester.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// Queues a job for each user of this access that has ended. Returns the audit events.
[[nodiscard]] std::vector<AuditEvent> queueRemovalsOfAccess(storage::Transaction &tx,
                                                            const QUuid &accessId);

/// Queues jobs for up to `limit` users that have ended, including those whose last job failed or
/// was lost. Returns their number.
int queueDueRemovals(const UnitOfWork &unitOfWork, const domain::CallContext &system, int limit);

} // namespace sb::services
