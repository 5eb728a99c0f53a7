// CSV by RFC 4180, for spreadsheets.
#pragma once

#include <QByteArray>
#include <QStringList>

namespace sb::codec {

/// Returns a row in UTF-8 with its CRLF. An apostrophe precedes text that a spreadsheet would run
/// as a formula.
[[nodiscard]] QByteArray csvRow(const QStringList &cells);
/// The same for the first row of a file.
[[nodiscard]] QByteArray csvHeading(const QStringList &titles);

} // namespace sb::codec
