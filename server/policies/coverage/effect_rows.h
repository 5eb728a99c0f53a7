// The effect of a change: the difference between the coverages of two sets of rules.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// `secrets` are the secrets that the caller may list, with the stores that they have in `before`.
/// In the result, `paths` is empty. `keptRules` is a general sentence without IDs of requests, and
/// is not yet among `lines`.
[[nodiscard]] api::Effect effectOf(const RuleSet &before, const RuleSet &after,
                                   const std::vector<SecretArea> &secrets, const Caller &caller);

} // namespace sb::domain
