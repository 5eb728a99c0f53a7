// What the reports of a store's agents mean for its mounts.
#pragma once

#include "shared/api/store.h"

#include <QJsonObject>

namespace sb::domain {

/// Sets `reportedMount` and `mountNote`. `agentMounts` has each reported mount once, and an empty
/// text if an agent reports none.
void judgeMounts(api::Store &store, QStringList agentMounts);

/// Describes the failed discoveries of additional mounts and folders, given their errors by mount
/// name. Empty if there are none.
[[nodiscard]] QString mountErrorsText(const QJsonObject &errors);

} // namespace sb::domain
