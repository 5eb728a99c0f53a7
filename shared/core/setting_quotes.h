// Settings with quotes around their value. A shell and systemd remove them, other programs do not.
#pragma once

#include <QString>

namespace sb::core {

/// Returns a message that names the setting and the quotes. Returns an empty text for a value
/// without them.
[[nodiscard]] QString validateQuotes(const QString &name, const QString &value);

} // namespace sb::core
