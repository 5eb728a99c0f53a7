// The coverage: which rules the known secrets have.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Only such a caller learns that a rule covers nothing.
[[nodiscard]] bool listsAllSecrets(const Caller &caller);

/// Returns the secrets that the caller may list. Everything that a caller learns is worked out from
/// these alone, so no answer depends on the others.
[[nodiscard]] std::vector<SecretArea> secretsListedBy(const Caller &caller, const RuleSet &rules,
                                                      std::vector<SecretArea> secrets);

/// One wrong path is often in a policy, a target and a grant. The first check then names the
/// others.
[[nodiscard]] std::vector<api::PathCheck> withoutRepeats(const std::vector<api::PathCheck> &checks);

/// `secrets` are those that the caller may list.
[[nodiscard]] api::Coverage coverageOf(const RuleSet &rules, const std::vector<SecretArea> &secrets,
                                       const Caller &caller);

/// Returns the folders whose names contain `search`, in any letter case. In a store without
/// slashes, a folder ends with `-` or `_`.
[[nodiscard]] api::FolderList foldersOf(const RuleSet &rules,
                                        const std::vector<SecretArea> &secrets,
                                        const Caller &caller, const QString &search,
                                        std::size_t limit);

} // namespace sb::domain
