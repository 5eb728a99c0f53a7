// Aligned tables, with two spaces between columns. Texts are passed through terminalSafe().
#pragma once

#include <vector>

#include <QString>
#include <QStringList>

namespace sb::cli {

/// Formats a table for programs: complete texts of any width. Without rows, the result is only the
/// header line.
[[nodiscard]] QString tableText(const QStringList &head, const std::vector<QStringList> &rows);

/// How a column gets narrower when the table is wider than the terminal. The first kinds lose most.
enum class Cut {
    /// Explains the row, for example a reason. Loses its end.
    Detail,
    /// Loses its end.
    Name,
    /// The end of a path tells most, so it loses its start.
    Path,
    Never,
};

struct TableColumn
{
    QString title = {};
    Cut cut = Cut::Name;
    /// Left out if it is empty, and before any other column is cut.
    bool isOptional = false;
    /// Continues on the next line instead of losing its end.
    bool isWrapped = false;
    /// A longer text stays whole, and the rest of its row moves to the next line. This is for names
    /// that people copy, in at most one column.
    bool isKeptWhole = false;
};

/// Formats a table for a terminal of `width` cells.
[[nodiscard]] QString fittedTable(std::vector<TableColumn> columns,
                                  const std::vector<QStringList> &rows, int width);

} // namespace sb::cli
