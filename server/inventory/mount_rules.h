// Derives the state of a store's mounts from its agents' reports.
#pragma once

#include "shared/api/store.h"

#include <QJsonObject>

namespace sb::domain {

/// Sets `reportedMount` and `mountNote`. `agentMounts` contains each reported mount once, plus an
/// empty string if some agent doesn't report one.
void judgeMounts(api::Store &store, QStringList agentMounts);

/// Describes the failed discoveries of additional mounts and folders, given their errors by mount
/// name. Empty if there are none.
[[nodiscard]] QString mountErrorsText(const QJsonObject &errors);

} // namespace sb::domain
