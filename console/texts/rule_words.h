// What the server says about policies and workflows, in the words of the console's pages.
#pragma once

#include "shared/api/coverage.h"

namespace sb::console {

/// Splits the server's `1 of a + 1 of b` into its groups.
[[nodiscard]] QStringList groupsIn(const QString &needs);
/// Returns `1 of a and 1 of b` for it.
[[nodiscard]] QString requirementText(const QString &needs);
/// For a sentence that the server sends without its parts. Names in quotes stay as they are.
[[nodiscard]] QString inRuleWords(const QString &sentence);
/// For the server's text about who must approve. Writes groups as `1 of “a” and 1 of “b”`, and
/// leaves out the workflow.
[[nodiscard]] QString approvalInRuleWords(QString text);
/// Returns `covers 2 secrets at “crm/”: crm/db and crm/mail.`
[[nodiscard]] QString coveredText(const api::PathCheck &path, bool isPartial);
/// Leaves only the host of each URL, because the URL of a webhook is a credential.
[[nodiscard]] QStringList withHostsOnly(QStringList channels);

} // namespace sb::console
