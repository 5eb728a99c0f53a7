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
    /// If empty, confirms every user of the access whose removal can be confirmed.
    QStringList usernames = {};
};

/// Queues a removal job for each of this access's database users that has ended. Returns the audit
/// events.
[[nodiscard]] std::vector<AuditEvent> queueRemovalsOfAccess(storage::Transaction &tx,
                                                            const QUuid &accessId);

/// Queues removal jobs for up to `limit` database users that have ended, including those whose last
/// job failed or was lost. Returns the number of jobs.
int queueDueRemovals(const UnitOfWork &unitOfWork, const domain::CallContext &system, int limit);

/// Records the caller's confirmation that these users are gone, and returns the request. Leases
/// that may still exist in Vault are revoked regardless. Fails with NotFound, InvalidValue or
/// WrongState.
[[nodiscard]] core::Result<domain::AccessRequest>
confirmRemoval(const UnitOfWork &unitOfWork, const RequestQuery &query,
               const domain::CallContext &call, const QUuid &requestId,
               const RemovalConfirmation &confirmation);

} // namespace sb::services
