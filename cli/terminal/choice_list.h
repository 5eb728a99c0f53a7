// An interactive list from which the user picks one row, by typing part of it, using the arrow
// keys, or entering its number.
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
    /// Searches for rows that match the typed words, for lists that are too long for `rows`. Called
    /// when the user stops typing.
    std::function<FoundRows(const QString &words)> find = {};
    /// Label of the row that accepts the typed text, for example "Another secret: %1". If empty,
    /// only existing rows can be chosen.
    QString typedAnswerLabel = {};
    /// Shown if there are no rows at all.
    QString emptyText = {};
};

struct Choice
{
    /// Index into `rows`, or into the result of the last `find` call. std::nullopt if the user
    /// chose the typed text.
    std::optional<std::size_t> row = {};
    QString text = {};
};

/// Shows the list and returns the user's choice, or std::nullopt after Ctrl+D. Ctrl+C ends the
/// program.
[[nodiscard]] std::optional<Choice> choose(const ChoiceList &list);

} // namespace sb::cli
