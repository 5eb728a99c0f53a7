// Assigns a store to a request that had none when it was submitted, or whose store was merged. The
// request's voters saw a different location, so the request fails unless the new location has the
// same environment and workflow.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// For each open request without a store, assigns one or fails the request, provided that stores of
/// its type now exist. Uses one transaction per request. Returns the number of requests that were
/// assigned a store or failed.
int placeWaitingRequests(const UnitOfWork &unitOfWork, const domain::CallContext &call);

} // namespace sb::services
