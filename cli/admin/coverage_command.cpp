// `sbctl coverage`.
#include "cli/core/command_groups.h"
#include "cli/core/parsed_object.h"
#include "cli/core/session.h"
#include "cli/terminal/table.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/coverage.h"
#include "shared/contract/routes.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Formats a row as a paragraph, for a terminal that is too narrow for the table.
QString coverageParagraph(const api::CoverageRow &row, int width)
{
    const QString &environment = row.rules.environment;
    const QString heading = u"%1  %2, %3"_s.arg(
        row.folder, row.secrets == 1 ? u"1 secret"_s : u"%1 secrets"_s.arg(row.secrets),
        environment.isEmpty() ? u"no environment"_s : QString(u"environment "_s + environment));
    const QString &change = row.rules.change.text;
    const QString &read = row.rules.read.text;
    QStringList facts = change == read ? QStringList{u"change and read: "_s + change}
                                       : QStringList{u"change: "_s + change, u"read: "_s + read};
    if (!row.note.isEmpty())
        facts.append(row.note);
    const QString indent = u"  "_s;
    QStringList lines = markedRows(terminalSafe(heading), width);
    for (const QString &fact : std::as_const(facts)) {
        for (const QString &line : wrapped(terminalSafe(fact), width - cellsOf(indent)))
            lines.append(indent + line);
    }
    return lines.join(u'\n') + u'\n';
}

/// Formats the rows as a table, or as paragraphs if the table is too wide. Nothing is truncated,
/// because that could hide part of a folder's protection.
QString coverageText(const std::vector<api::CoverageRow> &rows)
{
    std::vector<QStringList> lines;
    lines.reserve(rows.size());
    for (const api::CoverageRow &row : rows)
        lines.push_back({row.folder, QString::number(row.secrets),
                         row.rules.environment.isEmpty() ? u"none"_s : row.rules.environment,
                         row.rules.change.text, row.rules.read.text, row.note});
    QString text = tableText(
        {u"FOLDER"_s, u"SECRETS"_s, u"ENVIRONMENT"_s, u"CHANGE"_s, u"READ"_s, u"NOTE"_s}, lines);
    const auto width = terminalWidth();
    const auto fits = [&](const QString &line) { return cellsOf(line) <= *width; };
    if (!width || std::ranges::all_of(text.split(u'\n'), fits))
        return text;
    text.clear();
    for (const api::CoverageRow &row : rows)
        text += coverageParagraph(row, *width);
    return text;
}

int showCoverage(Session &session, const Invocation &given)
{
    session.requireLogin();
    const auto response = session.get(contract::pathOf(contract::routes::coverage));
    if (session.form() == OutputForm::Json)
        return session.showObject(response.value, {});
    const auto coverage = parsed<api::Coverage>(response.value.toObject());
    if (given.value(u"-o"_s) != "csv"_L1) {
        (void)writeOutput(coverageText(coverage.rows).toUtf8());
    } else if (terminalWidth()) {
        const QString text = QString::fromUtf8(api::coverageCsv(coverage.rows));
        for (const QString &line : text.split(u"\r\n"_s, Qt::SkipEmptyParts))
            print(terminalSafe(line));
    } else {
        (void)writeOutput(api::coverageCsv(coverage.rows));
    }
    for (const api::PathCheck &path : coverage.paths)
        printNote(terminalSafe(path.text));
    for (const QString &unlisted : coverage.gaps)
        printNote(terminalSafe(unlisted));
    return exit_codes::done;
}

} // namespace

std::vector<Command> coverageCommands()
{
    return {{.words = {u"coverage"_s},
             .options = {{u"-o"_s, u"table|json|csv"_s,
                          u"Output format; workflows and policies appear only in JSON and CSV "
                          u"(default: table)"_s}},
             .help = u"Show the approvals required for known secrets\n\nSecrets with the same "
                     u"rules share a row. The command also reports, on standard error, any rules "
                     u"that cover no secrets and any stores whose secrets are not listed. The "
                     u"output includes only secrets that you have permission to list."_s,
             .examples = {u"sbctl coverage"_s, u"sbctl coverage -o csv > coverage.csv"_s},
             .run = showCoverage}};
}

} // namespace sb::cli
