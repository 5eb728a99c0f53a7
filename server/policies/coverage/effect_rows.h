// The effect of a change: the difference between the coverages of two sets of rules.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// `secrets` are those that the caller may list, in the stores of `before`. Leaves `paths` empty.
/// `keptRules` names no requests, and is not yet among the lines.
[[nodiscard]] api::Effect effectOf(const RuleSet &before, const RuleSet &after,
                                   const std::vector<SecretArea> &secrets, const Caller &caller);

} // namespace sb::domain
