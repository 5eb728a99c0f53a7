// Stops a whole set of changes when one of its members is rejected, withdrawn or expires.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"

#include <vector>

namespace sb::services {

/// Returns the request that a rejection or withdrawal of the locked `request` should end first.
/// That's normally `request` itself. In a set of changes, if `request` can no longer be stopped,
/// it's another member that still can, preferably one that `caller` may vote on. Returns NotPending
/// for a withdrawal once an agent has fetched any member.
[[nodiscard]] core::Result<domain::AccessRequest>
requestToStop(storage::Transaction &tx, const domain::Caller &caller,
              const domain::AccessRequest &request, domain::RequestStatus to);

/// Call this right after ending the locked request `ended`. If it is in a set of changes, moves the
/// remaining members to the status `to`. Once an agent has fetched any member, an expiry or a
/// failure no longer affects the others. Returns an audit event for each stopped member.
[[nodiscard]] std::vector<AuditEvent> stopRestOfSet(storage::Transaction &tx,
                                                    const domain::AccessRequest &ended,
                                                    domain::RequestStatus to);

} // namespace sb::services
