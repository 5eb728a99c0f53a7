// Texts about a rule's paths and channels.
#pragma once

#include "shared/api/coverage.h"

namespace sb::console {

/// Returns `covers 2 secrets at “crm/”: crm/db and crm/mail.`
[[nodiscard]] QString coveredText(const api::PathCheck &path, bool isPartial);
/// Leaves only the host of each URL, because the URL of a webhook is a credential.
[[nodiscard]] QStringList withHostsOnly(QStringList channels);

} // namespace sb::console
