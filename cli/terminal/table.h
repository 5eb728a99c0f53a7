// Aligned tables, with two spaces between columns. Cells are passed through terminalSafe().
#pragma once

#include <vector>

#include <QString>
#include <QStringList>

namespace sb::cli {

/// Formats a table for scripts, without truncating anything. If there are no rows, returns just the
/// header line.
[[nodiscard]] QString tableText(const QStringList &head, const std::vector<QStringList> &rows);

/// How a column is truncated when the table is wider than the terminal. Kinds that are listed
/// earlier are truncated more.
enum class Cut {
    /// Explanatory text, such as a reason. Truncated at the end.
    Detail,
    /// Truncated at the end.
    Name,
    /// Truncated at the start, because the end of a path is the most informative part.
    Path,
    Never,
};

struct TableColumn
{
    QString title = {};
    Cut cut = Cut::Name;
    /// An optional column is omitted if it's empty, or if keeping it would truncate another column.
    bool isOptional = false;
    /// Whether to wrap the text instead of truncating it.
    bool isWrapped = false;
    /// Whether overlong text stays intact and pushes the rest of its row to the next line. Use this
    /// for names that people copy, in at most one column.
    bool isKeptWhole = false;
};

/// Formats a table for a terminal of `width` cells.
[[nodiscard]] QString fittedTable(std::vector<TableColumn> columns,
                                  const std::vector<QStringList> &rows, int width);

} // namespace sb::cli
