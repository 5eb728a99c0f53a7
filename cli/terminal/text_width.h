// Measures text in terminal cells. Wide characters, such as Japanese and emoji, take two cells, and
// combining accents take none.
#pragma once

#include <optional>

#include <QString>
#include <QStringList>

namespace sb::cli {

[[nodiscard]] int cellsOf(QStringView text);

/// These truncate the text to at most `cells` cells, replacing its end or its start with "…".
[[nodiscard]] QString cutAtEnd(const QString &text, int cells);
[[nodiscard]] QString cutAtStart(const QString &text, int cells);

/// Wraps the text at spaces into lines of at most `cells` cells. A longer word gets a line of its
/// own.
[[nodiscard]] QStringList wrapped(const QString &text, int cells);

/// Wraps a terminal-safe line that contains another person's text into rows of at most `cells`
/// cells. Continuation rows start with a marker, so that they can't imitate sbctl's own output. If
/// `cells` is unset, the line isn't wrapped.
[[nodiscard]] QStringList markedRows(const QString &line, std::optional<int> cells);

} // namespace sb::cli
