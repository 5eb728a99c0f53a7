// Which requests a person may decide with one confirmation. The server knows nothing of this: each
// gets a vote of its own. resources/web/alike_requests.js has the same rule.
#pragma once

#include "shared/api/access_request.h"

#include <vector>

namespace sb::api {

/// Nobody reads a longer list before confirming it.
inline constexpr int maxAtOnce = 50;

/// Returns one sentence with the reason why `request` cannot be decided together with `first`.
/// Empty if it can. `first` must pass this check with itself, too.
[[nodiscard]] QString whyNotTogether(const AccessRequest &first, const AccessRequest &request);

/// Like whyNotTogether(), for a batch that the client proposes. Such a batch also leaves out
/// requests with a colleague's comment, which users can still name by ID.
[[nodiscard]] QString whyNotProposed(const AccessRequest &first, const AccessRequest &request);

/// Proposes a batch: `chosen` and the oldest of `others` that can be decided with it, each once.
/// Empty if `chosen` must be decided alone. The oldest comes first, so that a newer value is
/// written last.
[[nodiscard]] std::vector<AccessRequest> alikeRequests(const AccessRequest &chosen,
                                                       const std::vector<AccessRequest> &others);

/// Counts each kind, because a list of requests is longer than the screen: `In total: 9 writes, 1
/// read of all keys.`
[[nodiscard]] QString totalText(const std::vector<AccessRequest> &requests);

} // namespace sb::api
