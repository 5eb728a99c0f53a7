// Formats a person's name for places where others make decisions based on it.
#pragma once

#include <QString>

namespace sb::core {

/// Returns e.g. `Ada Example (ada@example.org)`. The email address is never truncated, because some
/// people can give themselves a colleague's name. Without an address, returns just the name.
[[nodiscard]] QString personText(const QString &name, const QString &email);

} // namespace sb::core
