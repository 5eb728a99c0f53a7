// Approves a request and queues its job in the same transaction as the deciding vote. The request's
// values get the expiry that its workflow sets for approved requests.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"
#include "server/requests/decide/request_job.h"

#include <vector>

namespace sb::services {

class RequestDispatch
{
public:
    /// Approves the request with a guarded UPDATE. The caller must have locked or just inserted the
    /// request. Returns the job's audit event. If the quorum has not been reached, changes nothing
    /// and returns no events. A set of changes is approved as a whole or not at all, and the events
    /// of its other members are returned too.
    ///
    /// A change then fails right away if it would overwrite a newer value, unless `seenWarnings`,
    /// which the deciding approver was shown, cover that value.
    [[nodiscard]] std::vector<AuditEvent>
    dispatchAtQuorum(storage::Transaction &tx, const domain::AccessRequest &request,
                     const QStringList &seenWarnings = {}) const;
    /// Overload for callers that have already read the inputs while holding the lock.
    [[nodiscard]] std::vector<AuditEvent> dispatchAtQuorum(storage::Transaction &tx,
                                                           const domain::AccessRequest &request,
                                                           const domain::JobInputs &inputs,
                                                           const QStringList &seenWarnings) const;
};

} // namespace sb::services
