// The documents in which the server describes its SCIM 2.0 support (RFC 7643, sections 5 to 7).
#pragma once

#include <QJsonArray>
#include <QJsonObject>

namespace sb::handlers {

/// Maximum number of results in one response.
inline constexpr int maxScimPageSize = 200;

[[nodiscard]] QJsonObject scimServiceConfig();
[[nodiscard]] QJsonArray scimResourceTypes();
[[nodiscard]] QJsonArray scimSchemas();

} // namespace sb::handlers
