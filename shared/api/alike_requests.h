// Which requests a person may decide with one confirmation. Each gets its own vote.
// resources/web/alike_requests.js has the same rule.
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
/// requests with a colleague's comment or a problem value, which users can still name by ID. A set
/// is always proposed whole.
[[nodiscard]] QString whyNotProposed(const AccessRequest &first, const AccessRequest &request);

/// Proposes a batch: `chosen` and the oldest of `others` that can be decided with it, each once.
/// Empty if `chosen` must be decided alone. The oldest comes first, so that a newer value is
/// written last.
[[nodiscard]] std::vector<AccessRequest> alikeRequests(const AccessRequest &chosen,
                                                       const std::vector<AccessRequest> &others);

/// True if a member of a set has a colleague's comment, a problem value or a warning above `info`.
[[nodiscard]] bool needsAttention(const AccessRequest &member);

/// True if a set's confirmation must leave this member unselected, or ask about it separately.
/// Warnings only have this effect in production or without an environment.
[[nodiscard]] bool startsUnselected(const AccessRequest &member);

/// Orders the members of a set for a confirmation: those that need attention first, then the
/// oldest first.
[[nodiscard]] std::vector<AccessRequest> inConfirmationOrder(std::vector<AccessRequest> members);

/// Returns `3 more need other approvers.`, or nothing if the caller can vote on every member that
/// needs approval. `decidable` is the number of members on which the caller can vote.
[[nodiscard]] QString otherApproversText(const RequestSet &set, int decidable);

/// Counts each kind, because a list of requests is longer than the screen: `In total: 9 writes, 1
/// read of all keys.`
[[nodiscard]] QString totalText(const std::vector<AccessRequest> &requests);

} // namespace sb::api
