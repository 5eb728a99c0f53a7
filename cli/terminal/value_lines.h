// Prints revealed values as lines that users can read and programs can decode exactly.
#pragma once

#include <optional>

#include <QByteArray>
#include <QString>

namespace sb::cli {

/// Returns `KEY=VALUE` with a line break. Values of letters, digits and a few signs are written as
/// they are. Other text is a JSON string, which most readers of .env files accept. Binary data is
/// `base64:…`. No output character can move a terminal's cursor.
[[nodiscard]] QByteArray valueLine(const QString &key, QByteArrayView value);

/// Returns `KEY=VALUE` with a line break and exactly this value, for a person to copy. Returns
/// nullopt if a terminal would not show all of the value.
[[nodiscard]] std::optional<QByteArray> exactLine(const QString &key, QByteArrayView value);

/// Returns `KEY='VALUE'` with a line break, which gives a shell and systemd exactly this value. The
/// key must be the name of a variable, and the value must not contain NUL.
[[nodiscard]] QByteArray shellLine(const QString &key, QByteArrayView value);
[[nodiscard]] bool isVariableName(const QString &key);

} // namespace sb::cli
