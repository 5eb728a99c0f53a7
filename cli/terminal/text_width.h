// Width of text in the cells of a terminal. Wide characters, such as Japanese and emoji, take two
// cells. Combining accents take none.
#pragma once

#include <optional>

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

/// Breaks a terminal-safe line with another person's text into rows of at most `cells` cells. Each
/// row after the first begins with a mark, so that none can pass for a line of sbctl. Without
/// `cells`, the line stays whole.
[[nodiscard]] QStringList markedRows(const QString &line, std::optional<int> cells);

} // namespace sb::cli
