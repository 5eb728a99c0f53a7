// Removes temporary database users. A removal job belongs to the store rather than to a request, so
// it runs no matter what has happened to the request and its requester.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"

namespace sb::services {

class RequestQuery;

struct RemovalConfirmation
{
    QString reason = {};
    /// Empty means all users of the access that can be confirmed.
    QStringList usernames = {};
};

/// Queues a job for each user of this access that has ended. Returns the audit events.
[[nodiscard]] std::vector<AuditEvent> queueRemovalsOfAccess(storage::Transaction &tx,
                                                            const QUuid &accessId);

/// Queues jobs for up to `limit` users that have ended, including those whose last job failed or
/// was lost. Returns their number.
int queueDueRemovals(const UnitOfWork &unitOfWork, const domain::CallContext &system, int limit);

/// Records the caller's confirmation that these users are gone, and returns the request. Leases
/// that may still exist in Vault are revoked regardless. Fails with NotFound, InvalidValue or
/// WrongState.
[[nodiscard]] core::Result<domain::AccessRequest>
confirmRemoval(const UnitOfWork &unitOfWork, const RequestQuery &query,
               const domain::CallContext &call, const QUuid &requestId,
               const RemovalConfirmation &confirmation);

} // namespace sb::services
