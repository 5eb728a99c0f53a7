// Display texts for secrets that agents have discovered.
#pragma once

#include "shared/api/discovered_secret.h"

#include <QJsonObject>

namespace sb::console {

/// Returns the KV mount in which an agent found the secret. Empty: the agent's default mount.
[[nodiscard]] QString mountOf(const api::DiscoveredSecret &secret);
/// Returns `ID PATH`, the argument that makes the `secrets` page open a secret.
[[nodiscard]] QString secretArgument(const QUuid &id, const QString &path);
/// Returns e.g. `app:shop, tier:web`.
[[nodiscard]] QString labelsText(const QJsonObject &labels);

} // namespace sb::console
