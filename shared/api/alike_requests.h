// Decides which requests a person may vote on with a single confirmation. Each request still gets
// its own vote. resources/web/alike_requests.js implements the same rules.
#pragma once

#include "shared/api/access_request.h"

#include <vector>

namespace sb::api {

/// The maximum batch size. Nobody would read a longer list before confirming it.
inline constexpr int maxAtOnce = 50;

/// Returns a sentence that explains why `request` can't be decided together with `first`, or an
/// empty string if it can. Callers must also check `first` against itself.
[[nodiscard]] QString whyNotTogether(const AccessRequest &first, const AccessRequest &request);

/// Like whyNotTogether(), but for a batch that the client proposes. Proposed batches also exclude
/// requests with a colleague's comment or a value problem, although users can still select those by
/// ID. A set is always proposed whole.
[[nodiscard]] QString whyNotProposed(const AccessRequest &first, const AccessRequest &request);

/// Proposes a batch that consists of `chosen` and the oldest requests in `others` that can be
/// decided with it, without duplicates. Empty if `chosen` must be decided alone. The batch is
/// sorted oldest first, so that a newer value is written last.
[[nodiscard]] std::vector<AccessRequest> alikeRequests(const AccessRequest &chosen,
                                                       const std::vector<AccessRequest> &others);

/// True if a member of a set has a colleague's comment, a value problem or a warning above `info`.
[[nodiscard]] bool needsAttention(const AccessRequest &member);

/// True if the confirmation for a set must leave this member unselected, or ask about it
/// separately. A warning causes this only if the member is for production or has no environment.
[[nodiscard]] bool startsUnselected(const AccessRequest &member);

/// Sorts the members of a set for a confirmation. Those that need attention come first, and
/// otherwise the oldest do.
[[nodiscard]] std::vector<AccessRequest> inConfirmationOrder(std::vector<AccessRequest> members);

/// Returns a sentence that counts the members that need someone else's approval, or an empty string
/// if there are none. `decidable` is the number of members that the caller can vote on.
[[nodiscard]] QString otherApproversText(const RequestSet &set, int decidable);

/// Returns a count of each kind of request, such as `Total: 9 changes, 1 read of all keys.` It
/// helps when the list doesn't fit on the screen.
[[nodiscard]] QString totalText(const std::vector<AccessRequest> &requests);

} // namespace sb::api
