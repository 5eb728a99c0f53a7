// Assigns a store to a request that had none when it was submitted, or whose store was merged. Its
// voters saw a different place, so the request fails unless the new place has the same environment
// and workflow.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// Places or fails each open request that has no store, if stores of its type now exist. Uses one
/// transaction per request. Returns the number of requests placed or failed.
int placeWaitingRequests(const UnitOfWork &unitOfWork, const domain::CallContext &call);

} // namespace sb::services
