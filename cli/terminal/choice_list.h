// A list at the terminal from which the user chooses one row: by typing a part of it, with the
// arrow keys, or by its number.
#pragma once

#include "cli/terminal/table.h"

#include <functional>
#include <optional>

namespace sb::cli {

struct FoundRows
{
    std::vector<QStringList> rows = {};
    bool hasMore = false;
};

struct ChoiceList
{
    QString question = {};
    /// Columns of the rows. Titles are shown unless all are empty.
    std::vector<TableColumn> columns = {};
    /// All rows, for a short list.
    std::vector<QStringList> rows = {};
    /// Finds rows with the typed words, for a list that is too long for `rows`. It is called when
    /// the user stops typing.
    std::function<FoundRows(const QString &words)> find = {};
    /// Label of the row that accepts the typed text, for example "Another secret: %1". If empty,
    /// only existing rows can be chosen.
    QString typedAnswerLabel = {};
    /// Shown if there are no rows at all.
    QString emptyText = {};
};

struct Choice
{
    /// Index into `rows`, or into the rows of the last call of `find`. nullopt: the typed text is
    /// the answer.
    std::optional<std::size_t> row = {};
    QString text = {};
};

/// Returns nullopt after Ctrl+D. Ctrl+C ends the program.
[[nodiscard]] std::optional<Choice> choose(const ChoiceList &list);

} // namespace sb::cli
