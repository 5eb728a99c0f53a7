// Counts the known secrets for which a policy wins, and names any policy that takes precedence over
// it.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Returns a decision for each active policy that differs from `before`, or whose workflow does.
/// Set `isPartial` if `secrets` only contains those that the caller may list.
[[nodiscard]] std::vector<api::RuleDecision> decisionsOf(const RuleSet &before,
                                                         const RuleSet &after,
                                                         const std::vector<SecretArea> &secrets,
                                                         bool isPartial);

} // namespace sb::domain
