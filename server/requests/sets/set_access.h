// Ends timed access. Accesses that were approved as a set also end together.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/transactions/audit_log.h"
#include "server/requests/access_request.h"

#include <vector>

namespace sb::services {

struct EndedAccesses
{
    /// Empty if nothing was ended.
    std::vector<AuditEvent> events = {};
    /// The number of reads that can still reveal a value, but that the caller can't end.
    int remaining = 0;
};

/// Ends the timed access that `named` belongs to, which `first` started. If either request is in a
/// set, also ends the accesses of the set's other members, and stops any member that could still
/// reveal a value. If a member uses an access from another set, that set is handled the same way.
/// Members that the caller may not see or end are only counted. Does nothing if no access has ever
/// started.
[[nodiscard]] EndedAccesses endAccessesOfSet(storage::Transaction &tx, const domain::Caller &caller,
                                             const domain::AccessRequest &named,
                                             const domain::AccessRequest &first);

} // namespace sb::services
