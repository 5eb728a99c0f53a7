// Stops a whole set of changes when one of its members is rejected, withdrawn or expires.
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/access_request.h"

#include <vector>

namespace sb::services {

/// Returns the request that a rejection or withdrawal of the locked `request` should end first.
/// That's `request` itself, unless it's a member of a set of changes that can no longer be stopped
/// while another can. In that case, it prefers a member that `caller` may vote on. Returns
/// NotPending for a withdrawal once an agent has fetched any member.
[[nodiscard]] core::Result<domain::AccessRequest>
requestToStop(storage::Transaction &tx, const domain::Caller &caller,
              const domain::AccessRequest &request, domain::RequestStatus to);

/// Call this when the locked request `ended` has just ended. If it is in a set of changes, moves
/// the remaining members to the status `to`. Once an agent has fetched any member, an expiry or a
/// failure no longer affects the others. Returns an audit event for each stopped member.
[[nodiscard]] std::vector<AuditEvent> stopRestOfSet(storage::Transaction &tx,
                                                    const domain::AccessRequest &ended,
                                                    domain::RequestStatus to);

/// Stops up to `limit` sets of changes in which an older server has ended a single member. Returns
/// their number.
int stopPartlyEndedSets(const UnitOfWork &unitOfWork, const domain::CallContext &system, int limit);

} // namespace sb::services
