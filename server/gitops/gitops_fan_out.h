// Starts the observation of applications after a patch was executed.
#pragma once

#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"

#include <vector>

namespace sb::services {

class GitopsFanOut
{
public:
    /// Creates one observation for each application that a mapping assigns to the patch. Runs in
    /// the transaction that marks the request as executed, and returns the audit events. Does
    /// nothing for reads, which cause no rollout, or for deletes and restores.
    [[nodiscard]] std::vector<AuditEvent> start(storage::Transaction &tx,
                                                const domain::AccessRequest &request) const;
};

} // namespace sb::services
