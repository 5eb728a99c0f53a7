// Checks the path, store and mount of each rule against the known secrets.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Returns the policies, targets and grants in force that cover none of the secrets or are
/// incomplete, mistakes first. `secrets` must be all known secrets.
[[nodiscard]] std::vector<api::PathCheck> pathsWithGaps(const RuleSet &rules,
                                                        const std::vector<SecretArea> &secrets);

/// Returns a check for each rule that a change has written, mistakes first. `isPartial` says that
/// `secrets` are only those that the caller may list.
[[nodiscard]] std::vector<api::PathCheck> pathsWritten(const RuleSet &before, const RuleSet &after,
                                                       const std::vector<SecretArea> &secrets,
                                                       bool isPartial);

} // namespace sb::domain
