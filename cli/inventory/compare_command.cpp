// `sbctl compare`: shows how the keys and plain values of two secrets or two folders differ.
#include "cli/core/command_groups.h"
#include "cli/core/near_secrets.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/watch/comparison_wait.h"
#include "cli/terminal/table.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Never truncates a value, because two values may only differ at the end. If the table is too
/// wide, each side gets its own line instead.
QString comparisonForTerminal(const QStringList &head, const std::vector<QStringList> &rows,
                              int width)
{
    std::vector<TableColumn> columns;
    for (const QString &title : head)
        columns.push_back({.title = title, .cut = Cut::Never});
    const QString table = fittedTable(columns, rows, width);
    if (std::ranges::all_of(table.split(u'\n'),
                            [&](const QString &line) { return cellsOf(line) <= width; }))
        return table;
    QStringList lines;
    for (const QStringList &row : rows) {
        lines.append(terminalSafe(row[0]));
        for (const QString &line : alignedLines({{head[1], row[1]}, {head[2], row[2]}}))
            lines.append(u"  "_s + line);
    }
    return lines.join(u'\n') + u'\n';
}

void printComparison(const api::Comparison &comparison, bool showsAll)
{
    const QStringList head{u"KEY"_s, terminalSafe(comparison.left.title.toUpper()),
                           terminalSafe(comparison.right.title.toUpper())};
    std::vector<QStringList> rows;
    for (const api::ComparisonRow &row : comparison.rows) {
        if (showsAll || row.needsAttention())
            rows.push_back({row.label, row.left.text, row.right.text});
    }
    const auto width = terminalWidth();
    if (!width)
        (void)writeOutput(tableText(head, rows).toUtf8());
    else if (!rows.empty())
        (void)writeOutput(comparisonForTerminal(head, rows, *width).toUtf8());
    if (!comparison.summaryText.isEmpty())
        (width ? print : printNote)(terminalSafe(comparison.summaryText));
}

/// Follows the server's last note, which says that the side doesn't match any secret.
void suggestOtherSide(Session &session, const api::ComparedSide &side)
{
    if (side.isKnown)
        return;
    const QString suggestion = side.name.endsWith(u'/')
                                   ? nearFolderText(session, side.name.section(u':', -1))
                                   : nearSecretsText(session, side.name);
    if (!suggestion.isEmpty())
        printNote(suggestion.trimmed());
}

int runComparison(Session &session, const Invocation &given)
{
    const api::ComparisonInput sides{.left = given.argument(u"left"_s),
                                     .right = given.argument(u"right"_s)};
    if (sides.left.trimmed().isEmpty() || sides.right.trimmed().isEmpty())
        stop(u"Specify two secrets or two folders."_s);
    session.requireLogin();
    const api::Comparison comparison = session.orStop(awaitComparison(session, sides));
    if (session.form() == OutputForm::Json) {
        (void)session.showObject(comparison.source, {});
    } else {
        printComparison(comparison, given.has(u"--all"_s));
        for (const QString &note : comparison.notes)
            printNote(terminalSafe(note));
        suggestOtherSide(session, comparison.left);
        suggestOtherSide(session, comparison.right);
    }
    if (comparison.hasDifference)
        return exit_codes::refused;
    return comparison.isComplete ? exit_codes::done : exit_codes::unavailable;
}

} // namespace

std::vector<Command> compareCommands()
{
    return {{.words = {u"compare"_s},
             .positionals = {u"left"_s, u"right"_s},
             .options = {{u"--all"_s, {}, u"Also show keys that are the same or hidden"_s}},
             .help =
                 u"Compare two secrets or two folders\n\nAgents read both sides first, which needs "
                 u"no approval. Only the values of plain keys are shown and compared. For any "
                 u"other key, you only see whether it exists.\n\nA folder's name ends with “/”, or "
                 u"with “*” in Azure and Google. Subfolders are included.\n\nExits with 1 if there "
                 u"is a difference. Otherwise, exits with 7 if something couldn't be compared."_s,
             .examples = {u"sbctl compare shop/staging/app shop/prod/app"_s,
                          u"sbctl compare /shop/staging/ /shop/prod/ --all"_s},
             .run = runComparison}};
}

} // namespace sb::cli
