// Width of text in the cells of a terminal. Wide characters, such as Japanese and emoji, take two
// cells. Combining accents take none.
#pragma once

#include <QString>
#include <QStringList>

namespace sb::cli {

[[nodiscard]] int cellsOf(QStringView text);

/// Return the text in at most `cells` cells. If it is longer, "…" replaces its end or its start.
[[nodiscard]] QString cutAtEnd(const QString &text, int cells);
[[nodiscard]] QString cutAtStart(const QString &text, int cells);

/// Breaks the text at its blanks into lines of at most `cells` cells. A longer word has a line of
/// its own.
[[nodiscard]] QStringList wrapped(const QString &text, int cells);

} // namespace sb::cli
