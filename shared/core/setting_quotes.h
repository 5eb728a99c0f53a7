// Detects settings whose value is still wrapped in quotes. Shells and systemd strip the quotes, but
// other programs don't.
#pragma once

#include <QString>

namespace sb::core {

/// Returns an error message that names the setting if its value is quoted, or an empty string if it
/// isn't.
[[nodiscard]] QString validateQuotes(const QString &name, const QString &value);

} // namespace sb::core
