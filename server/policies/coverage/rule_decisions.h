// Counts the known secrets for which a policy decides, and names the policy that comes first.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Returns a decision for each policy in force that differs from `before`, itself or in its
/// workflow. `isPartial` says that `secrets` are only those that the caller may list.
[[nodiscard]] std::vector<api::RuleDecision> decisionsOf(const RuleSet &before,
                                                         const RuleSet &after,
                                                         const std::vector<SecretArea> &secrets,
                                                         bool isPartial);

} // namespace sb::domain
