// The effect of a change: the difference between the coverages of two sets of rules.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Compares the two rule sets. `secrets` are those that the caller may list, with their stores as
/// of `before`. The result's `paths` is empty. Its `keptRules` is a generic sentence without
/// request IDs, and hasn't been added to `lines` yet.
[[nodiscard]] api::Effect effectOf(const RuleSet &before, const RuleSet &after,
                                   const std::vector<SecretArea> &secrets, const Caller &caller);

} // namespace sb::domain
