// Parses what agents report about themselves in heartbeats and claims (docs/agent-protocol.md).
#pragma once

#include "shared/codec/json_reader.h"

#include <optional>

#include <QJsonArray>
#include <QStringList>

namespace sb::handlers {

/// Returns the body's `stores` member, if present. Validation errors are recorded in `reader`.
[[nodiscard]] std::optional<QJsonArray> storesFrom(codec::ObjectReader &reader);
/// Returns the body's `abilities` member. Omits abilities that this server doesn't know, and those
/// that depend on an ability that the agent lacks.
[[nodiscard]] QStringList abilitiesFrom(codec::ObjectReader &reader);

} // namespace sb::handlers
