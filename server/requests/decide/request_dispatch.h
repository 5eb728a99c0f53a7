// Approves a request and queues its job in the transaction of the deciding vote. The request's
// values get the expiry that its workflow sets for approved requests.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"
#include "server/requests/decide/request_job.h"

#include <optional>

namespace sb::services {

class RequestDispatch
{
public:
    /// Runs the guarded UPDATE on the request, which the caller must have locked or just inserted.
    /// Returns the audit event of the job. Returns nullopt without any change when the quorum is
    /// not reached.
    [[nodiscard]] std::optional<AuditEvent>
    dispatchAtQuorum(storage::Transaction &tx, const domain::AccessRequest &request) const;
    /// The same, for a caller who has read the inputs under the lock.
    [[nodiscard]] std::optional<AuditEvent> dispatchAtQuorum(storage::Transaction &tx,
                                                             const domain::AccessRequest &request,
                                                             const domain::JobInputs &inputs) const;
};

} // namespace sb::services
