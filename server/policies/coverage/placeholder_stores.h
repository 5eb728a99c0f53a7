// Rules can be written for a store before its first agent connects. Placeholders for such stores
// let a preview compare those rules too.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Returns a placeholder for each store name and type that is mentioned by an enabled policy, a
/// target or one of the `grants`, but doesn't exist yet. A server without stores always gets one.
/// Placeholders have a null ID.
[[nodiscard]] std::vector<RuleStore>
placeholderStoresOf(const RuleSet &before, const RuleSet &after,
                    const std::vector<const GrantGroup *> &grants);

} // namespace sb::domain
