// Checks the path, store and mount of each rule against the known secrets.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Returns the active policies, targets and grants that cover no secrets or are incomplete, with
/// likely mistakes first. `secrets` must contain all known secrets.
[[nodiscard]] std::vector<api::PathCheck> pathsWithGaps(const RuleSet &rules,
                                                        const std::vector<SecretArea> &secrets);

/// Returns a check for each rule that a change added or edited, with likely mistakes first. Set
/// `isPartial` if `secrets` only contains those that the caller may list.
[[nodiscard]] std::vector<api::PathCheck> pathsWritten(const RuleSet &before, const RuleSet &after,
                                                       const std::vector<SecretArea> &secrets,
                                                       bool isPartial);

} // namespace sb::domain
