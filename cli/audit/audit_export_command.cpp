#include "cli/audit/audit_export.h"
#include "cli/audit/audit_filters.h"
#include "cli/audit/audit_mirror_command.h"
#include "cli/core/command_groups.h"
#include "cli/terminal/terminal_text.h"
#include "shared/contract/routes.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace names = contract::query_names;

namespace {

int exportAudit(Session &session, const Invocation &given)
{
    session.requireLogin();
    auto filters = auditFiltersFrom(session, given);
    for (const auto &[option, name] :
         {std::pair(u"--limit"_s, names::limit), std::pair(u"--cursor"_s, names::cursor)}) {
        if (given.has(option))
            filters.emplace_back(name, given.value(option));
    }
    QByteArray last;
    const auto exported = readAuditExport(session, filters, [&](const QByteArray &lines) {
        last = lines.sliced(lines.lastIndexOf('\n', -2) + 1);
        return writeOutput(lines);
    });
    if (exported)
        return exit_codes::done;
    const QString cursor = QJsonDocument::fromJson(last).object().value("position"_L1).toString();
    if (!cursor.isEmpty())
        printError(
            u"The export was interrupted. Resume it with --cursor %1"_s.arg(terminalSafe(cursor)));
    return session.reportError(exported.error());
}

} // namespace

std::vector<Command> auditExportCommands()
{
    std::vector<Option> options = auditFilterOptions();
    options.push_back({u"--limit"_s, u"N"_s, u"Number of rows (default: all)"_s});
    options.push_back(
        {u"--cursor"_s, u"POSITION"_s, u"Resume after the row with this “position” value"_s});
    return {{.words = {u"audit"_s, u"export"_s},
             .options = std::move(options),
             .help = u"Export the audit trail as JSON lines, oldest first\n\nIf the export is "
                     u"interrupted, it prints the position to resume from. The output never ends "
                     u"with an incomplete line."_s,
             .examples = {u"sbctl audit export --since 30d > audit.ndjson"_s},
             .run = exportAudit},
            auditMirrorCommand()};
}

} // namespace sb::cli
