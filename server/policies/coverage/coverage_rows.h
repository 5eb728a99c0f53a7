// Computes coverage, which shows the rules that apply to the known secrets.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Returns whether the caller may list every secret. Other callers don't get to see that a rule
/// covers no secrets.
[[nodiscard]] bool listsAllSecrets(const Caller &caller);

/// Returns the secrets that the caller may list. All results for the caller are computed from these
/// secrets alone, so they can't reveal any others.
[[nodiscard]] std::vector<SecretArea> secretsListedBy(const Caller &caller, const RuleSet &rules,
                                                      std::vector<SecretArea> secrets);

/// Merges checks of the same path, because a wrong path is often repeated in a policy, a target and
/// a grant. A target's or grant's check is dropped if it repeats an earlier one, and its rule is
/// mentioned in the earlier check's text instead.
[[nodiscard]] std::vector<api::PathCheck> withoutRepeats(const std::vector<api::PathCheck> &checks);

/// `secrets` must be the secrets that the caller may list.
[[nodiscard]] api::Coverage coverageOf(const RuleSet &rules, const std::vector<SecretArea> &secrets,
                                       const Caller &caller);

/// Returns the folders whose names contain `search`, ignoring case. In a store whose names can't
/// contain slashes, a folder ends with `-` or `_`.
[[nodiscard]] api::FolderList foldersOf(const RuleSet &rules,
                                        const std::vector<SecretArea> &secrets,
                                        const Caller &caller, const QString &search,
                                        std::size_t limit);

} // namespace sb::domain
