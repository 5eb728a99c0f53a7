// What the server supports of SCIM 2.0, as it describes itself (RFC 7643, sections 5 to 7).
#pragma once

#include <QJsonArray>
#include <QJsonObject>

namespace sb::handlers {

/// Largest number of results in one answer.
inline constexpr int maxScimPageSize = 200;

[[nodiscard]] QJsonObject scimServiceConfig();
[[nodiscard]] QJsonArray scimResourceTypes();
[[nodiscard]] QJsonArray scimSchemas();

} // namespace sb::handlers
