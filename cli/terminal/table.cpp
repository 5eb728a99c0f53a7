#include "cli/terminal/table.h"

#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"

#include <algorithm>
#include <numeric>

namespace sb::cli {

namespace {

using Rows = std::vector<QStringList>;
using Widths = std::vector<int>;

constexpr int gap = 2;

/// Returns the text's width in a pipe. The layout of piped columns is fixed, and counts a wide
/// character as one.
int charactersOf(const QString &text)
{
    return static_cast<int>(std::count_if(text.begin(), text.end(), [](QChar c) {
        return !c.isLowSurrogate() && c.category() != QChar::Mark_NonSpacing;
    }));
}

Rows withHead(QStringList head, const Rows &rows)
{
    Rows all{std::move(head)};
    for (const QStringList &row : rows) {
        QStringList &safe = all.emplace_back();
        for (const QString &cell : row)
            safe.append(terminalSafe(cell));
    }
    return all;
}

template <typename WidthOf> Widths widthsOf(const Rows &all, WidthOf widthOf)
{
    Widths widths(static_cast<std::size_t>(all.front().size()));
    for (const QStringList &row : all) {
        for (std::size_t at = 0; at < widths.size(); ++at)
            widths[at] = std::max(widths[at], widthOf(row[static_cast<qsizetype>(at)]));
    }
    return widths;
}

template <typename WidthOf> QString aligned(const Rows &all, const Widths &widths, WidthOf widthOf)
{
    QString text;
    for (const QStringList &row : all) {
        for (qsizetype at = 0; at < row.size(); ++at) {
            text += row[at];
            if (at + 1 < row.size())
                text += QString(widths[static_cast<std::size_t>(at)] - widthOf(row[at]) + gap,
                                QLatin1Char(' '));
        }
        text += QLatin1Char('\n');
    }
    return text;
}

int totalOf(const Widths &widths)
{
    return std::accumulate(widths.begin(), widths.end(), 0) +
           gap * (static_cast<int>(widths.size()) - 1);
}

/// Returns the table's width, assuming that column `at` is truncated to a useful minimum if it's a
/// Detail column.
int totalWithShort(const std::vector<TableColumn> &columns, const Widths &widths, std::size_t at)
{
    constexpr int usefulDetailWidth = 14;
    const int spare =
        columns[at].cut == Cut::Detail ? std::max(widths[at] - usefulDetailWidth, 0) : 0;
    return totalOf(widths) - spare;
}

/// Removes empty optional columns. While the table is too wide, also removes other empty columns
/// and then optional ones, starting from the right.
void leaveOutColumns(std::vector<TableColumn> &columns, Rows &all, Widths &widths, int width)
{
    const auto isEmpty = [&](std::size_t at) {
        return std::all_of(all.begin() + 1, all.end(), [&](const QStringList &row) {
            return row[static_cast<qsizetype>(at)].isEmpty();
        });
    };
    for (const bool onlyEmpty : {true, false}) {
        for (std::size_t at = columns.size(); at-- > 0;) {
            const bool isTooWide = totalWithShort(columns, widths, at) > width;
            const bool isLeftOut = onlyEmpty ? isEmpty(at) && (columns[at].isOptional || isTooWide)
                                             : columns[at].isOptional && isTooWide;
            if (!isLeftOut)
                continue;
            const auto place = static_cast<std::ptrdiff_t>(at);
            columns.erase(columns.begin() + place);
            widths.erase(widths.begin() + place);
            for (QStringList &row : all)
                row.removeAt(static_cast<qsizetype>(at));
        }
    }
}

/// Returns the lines of one row. Only wrapped columns continue past the first line.
Rows linesOf(const QStringList &row, const std::vector<TableColumn> &columns, const Widths &widths)
{
    Rows lines{row};
    for (std::size_t at = 0; at < columns.size(); ++at) {
        const auto place = static_cast<qsizetype>(at);
        const QString &text = row[place];
        const QStringList parts =
            columns[at].isWrapped ? wrapped(text, widths[at]) : QStringList{text};
        while (lines.size() < static_cast<std::size_t>(parts.size()))
            lines.emplace_back(row.size(), QString());
        for (qsizetype line = 0; line < parts.size(); ++line)
            lines[static_cast<std::size_t>(line)][place] = columns[at].cut == Cut::Path
                                                               ? cutAtStart(parts[line], widths[at])
                                                               : cutAtEnd(parts[line], widths[at]);
    }
    return lines;
}

/// Like linesOf, but if the `isKeptWhole` column's text is too long, the rest of the row moves to a
/// new line.
Rows linesAroundWholeText(const QStringList &row, const std::vector<TableColumn> &columns,
                          const Widths &widths)
{
    Rows lines = linesOf(row, columns, widths);
    const auto at = std::ranges::find(columns, true, &TableColumn::isKeptWhole) - columns.begin();
    if (at == row.size() || lines.front()[at] == row[at])
        return lines;
    const QStringList first = lines.front().first(at) << row[at];
    std::fill_n(lines.front().begin(), at + 1, QString());
    if (lines.front().join(QString()).isEmpty())
        return {first};
    lines.insert(lines.begin(), first);
    return lines;
}

/// Shrinks the columns of one kind, widest first, until the table fits or they're down to `least`.
void narrow(const std::vector<TableColumn> &columns, Cut cut, int least, int width, Widths &widths)
{
    for (int excess = totalOf(widths) - width; excess > 0; --excess) {
        int *widest = nullptr;
        for (std::size_t at = 0; at < columns.size(); ++at) {
            if (columns[at].cut == cut && (!widest || widths[at] > *widest))
                widest = &widths[at];
        }
        if (!widest || *widest <= least)
            return;
        --*widest;
    }
}

} // namespace

QString tableText(const QStringList &head, const Rows &rows)
{
    const Rows all = withHead(head, rows);
    return aligned(all, widthsOf(all, charactersOf), charactersOf);
}

QString fittedTable(std::vector<TableColumn> columns, const Rows &rows, int width)
{
    QStringList head;
    for (const TableColumn &column : columns)
        head.append(column.title);
    Rows all = withHead(std::move(head), rows);
    const auto cells = [](const QString &text) { return cellsOf(text); };
    Widths widths = widthsOf(all, cells);
    leaveOutColumns(columns, all, widths, width);

    // Shrink all columns a little in each round, so that each stays readable for as long as
    // possible.
    struct Round
    {
        int detail, name, path;
    };

    for (const Round least : {Round{20, 16, 28}, {14, 10, 18}, {10, 8, 12}, {4, 4, 8}}) {
        narrow(columns, Cut::Detail, least.detail, width, widths);
        narrow(columns, Cut::Name, least.name, width, widths);
        narrow(columns, Cut::Path, least.path, width, widths);
    }
    Rows fitted;
    for (const QStringList &row : all) {
        for (QStringList &line : linesAroundWholeText(row, columns, widths))
            fitted.push_back(std::move(line));
    }
    return aligned(fitted, widths, cells);
}

} // namespace sb::cli
