// Gives a request its store if the request had none at its submission, or if its store was merged.
// The voters have then seen another place. So the request fails unless the new place has the same
// environment and workflow.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// Places or fails each open request without a store whose type has stores now, each in its own
/// transaction. Returns how many requests were placed or have failed.
int placeWaitingRequests(const UnitOfWork &unitOfWork, const domain::CallContext &call);

} // namespace sb::services
