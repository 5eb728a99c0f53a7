// What agents report about themselves with heartbeats and claims (docs/agent-protocol.md).
#pragma once

#include "shared/codec/json_reader.h"

#include <optional>

#include <QJsonArray>
#include <QStringList>

namespace sb::handlers {

/// Returns the member `stores`, if the body has one. The reader records the faults.
[[nodiscard]] std::optional<QJsonArray> storesFrom(codec::ObjectReader &reader);
/// Returns the member `abilities`. Leaves out words that this server does not know, and abilities
/// that build on an ability which the agent lacks.
[[nodiscard]] QStringList abilitiesFrom(codec::ObjectReader &reader);

} // namespace sb::handlers
