// Texts about a rule's paths and channels.
#pragma once

#include "shared/api/coverage.h"

namespace sb::console {

/// Returns `covers 2 secrets at “crm/”: crm/db and crm/mail.`
[[nodiscard]] QString coveredText(const api::PathCheck &path, bool isPartial);
/// Reduces each URL to its host, because a webhook's URL is a credential.
[[nodiscard]] QStringList withHostsOnly(QStringList channels);

} // namespace sb::console
