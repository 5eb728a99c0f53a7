// The coverage: which rules the known secrets have.
#pragma once

#include "server/policies/coverage/rule_set.h"

namespace sb::domain {

/// Whether the caller may list every secret. Only such a caller learns that a rule covers no
/// secret.
[[nodiscard]] bool listsAllSecrets(const Caller &caller);

/// Returns the secrets that the caller may list. Every answer to the caller is worked out from
/// these secrets alone, so no answer reveals another secret.
[[nodiscard]] std::vector<SecretArea> secretsListedBy(const Caller &caller, const RuleSet &rules,
                                                      std::vector<SecretArea> secrets);

/// One wrong path is often in a policy, a target and a grant. Drops the checks of targets and
/// grants that repeat an earlier check, and names their rules in the text of the earlier check.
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
