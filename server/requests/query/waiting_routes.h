// `Prefer: wait` for calls that fetch a request or a set.
#pragma once

#include "server/platform/rest/routes.h"
#include "shared/contract/request_states.h"

namespace sb::services {
class RequestWatch;
}

namespace sb::handlers {

/// Returns `respond()`. If the caller prefers to wait, adds the target's ETag. If they already have
/// that tag, waits for a change first, and returns 304 if there is none.
[[nodiscard]] Response respondOnceChanged(const Request &request, services::RequestWatch &watch,
                                          const contract::WaitTarget &target,
                                          const std::function<Response()> &respond);

/// Adds the route that waits for several requests and sets.
void addRequestStatesRoute(Routes &routes, services::RequestWatch &watch);

} // namespace sb::handlers
