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

/// Returns the fewest changes that move the policy at `from` directly before the one at `before`.
/// `policies.size()` moves it to the end. The result is empty when the policy is already there.
/// `policies` must be in evaluation order. Neighbours without a gap between them are shifted too.
/// The moved policy comes last.
[[nodiscard]] std::vector<PriorityChange> movedPolicy(const std::vector<api::Policy> &policies,
                                                      std::size_t from, std::size_t before);

} // namespace sb::console
