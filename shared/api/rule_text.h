// A rule in words: where a policy applies, and what its workflow needs. The server words saved
// rules. Clients word those that are not saved yet, and those of older servers.
#pragma once

#include "shared/api/secret_name.h"
#include "shared/api/workflow.h"

namespace sb::api {

/// Returns `Folder crm/prod/`, `Reads in every production environment` or `Default rule`.
/// `projectName` is empty if the reader may not see the project. With `names`, a folder of a store
/// has the name that its secrets have.
[[nodiscard]] QString whereText(const Selector &selector, const QString &projectName,
                                const SecretNames *names = nullptr);

/// Returns `2 approvals from leads`, `1 approval from team and 1 approval from security`,
/// `1 approver` or `no approval`.
[[nodiscard]] QString needsText(const Workflow &workflow);
/// Returns `1 from team, 1 from security`, or an empty text unless several groups must approve.
[[nodiscard]] QString shortNeedsText(const Workflow &workflow);

/// Returns where the first word for production ends in a name, with the separator behind it. 0:
/// there is none. `non-prod`, `not-prod` and `pre-prod` are no such words.
[[nodiscard]] qsizetype endOfProduction(const QString &name);

} // namespace sb::api
