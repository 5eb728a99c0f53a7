// Describes a rule: where a policy applies, and what its workflow requires. The server describes
// saved rules. Clients use these functions for unsaved rules.
#pragma once

#include "shared/api/secret_name.h"
#include "shared/api/workflow.h"

namespace sb::api {

/// Returns e.g. `Folder crm/prod/`, `Reads in every production environment` or `Default rule`.
/// `projectName` is empty if the reader may not see the project. If `names` is given, a folder in a
/// specific store is named the same way as its secrets.
[[nodiscard]] QString whereText(const Selector &selector, const QString &projectName,
                                const SecretNames *names = nullptr);

/// Returns `2 approvals from leads`, `1 approval from team and 1 approval from security`,
/// `1 approver` or `no approval`.
[[nodiscard]] QString needsText(const Workflow &workflow);
/// Returns e.g. `1 from team, 1 from security`, or an empty string unless several groups must
/// approve.
[[nodiscard]] QString shortNeedsText(const Workflow &workflow);

/// Finds the first word in `name` that means production, and returns the position after that word
/// and its separator. Returns 0 if there is none. `non-prod`, `not-prod` and `pre-prod` don't
/// count.
[[nodiscard]] qsizetype endOfProduction(const QString &name);

} // namespace sb::api
