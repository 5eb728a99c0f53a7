// Computes the priority changes that move a policy in the evaluation order.
#pragma once

#include "shared/api/policy.h"

#include <vector>

namespace sb::console {

struct PriorityChange
{
    QUuid policyId = {};
    int priority = 0;

    bool operator==(const PriorityChange &) const = default;
};

/// Returns the fewest priority changes that move the policy at `from` to just before the one at
/// `before`. Pass `policies.size()` to move it to the end. The result is empty if the policy is
/// already there. `policies` must be in evaluation order. If there's no gap at the destination,
/// neighbours are shifted too. The moved policy's change comes last.
[[nodiscard]] std::vector<PriorityChange> movedPolicy(const std::vector<api::Policy> &policies,
                                                      std::size_t from, std::size_t before);

} // namespace sb::console
