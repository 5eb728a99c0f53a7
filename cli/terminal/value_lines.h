// Prints revealed values as lines that users can read and programs can decode exactly.
#pragma once

#include <optional>

#include <QByteArray>
#include <QString>

namespace sb::cli {

/// Returns `KEY=VALUE` with a line break, for a file or pipe. Values that consist of letters,
/// digits and a few symbols are written unchanged. Other text is quoted as in shellLine(), and
/// binary data becomes `base64:…`.
[[nodiscard]] QByteArray valueLine(const QString &key, QByteArrayView value);

/// Like valueLine(), but text is escaped as a JSON string, so that it can't move a terminal's
/// cursor.
[[nodiscard]] QByteArray escapedLine(const QString &key, QByteArrayView value);

/// Returns `KEY=VALUE` with the exact value and a line break, for a person to copy. Returns
/// std::nullopt if a terminal wouldn't display the whole value.
[[nodiscard]] std::optional<QByteArray> exactLine(const QString &key, QByteArrayView value);

/// Returns `KEY='VALUE'` with a line break, which shells and systemd read as exactly this value.
/// The key must be a valid variable name, and the value must not contain NUL.
[[nodiscard]] QByteArray shellLine(const QString &key, QByteArrayView value);
[[nodiscard]] bool isVariableName(const QString &key);

} // namespace sb::cli
