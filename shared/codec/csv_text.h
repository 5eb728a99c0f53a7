// Writes CSV (RFC 4180) for use in spreadsheets.
#pragma once

#include <QByteArray>
#include <QStringList>

namespace sb::codec {

/// Returns a row in UTF-8, including its CRLF. Text that a spreadsheet would run as a formula is
/// prefixed with an apostrophe.
[[nodiscard]] QByteArray csvRow(const QStringList &cells);
/// Like `csvRow`, but for the first row of a file, so it starts with a byte order mark.
[[nodiscard]] QByteArray csvHeading(const QStringList &titles);

} // namespace sb::codec
