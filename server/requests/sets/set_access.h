// Ends timed access. Access that was approved as a set also ends as one.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"

#include <vector>

namespace sb::services {

struct EndedAccesses
{
    /// Empty if no running access was ended.
    std::vector<AuditEvent> events = {};
    /// The number of accesses that are running or can still start, but that the caller can't end.
    int remaining = 0;
};

/// Ends the access that `first` started and `named` belongs to, along with those of all members of
/// their sets. If any was running, also stops the members whose access hasn't started yet. Skips
/// accesses that the caller may not see or end.
[[nodiscard]] EndedAccesses endAccessesOfSet(storage::Transaction &tx, const domain::Caller &caller,
                                             const domain::AccessRequest &named,
                                             const domain::AccessRequest &first);

} // namespace sb::services
