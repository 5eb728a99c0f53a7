#include "cli/admin/audit_filters.h"
#include "cli/core/command_groups.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/base_url.h"
#include "shared/client/http_stream.h"
#include "shared/contract/routes.h"

#include <memory>

#include <QEventLoop>
#include <QJsonDocument>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::ApiError;
using client::HttpStream;
namespace names = contract::query_names;

namespace {

/// The server sends rows without pauses, except while it scans for matches.
constexpr std::chrono::seconds maxSilence{60};

client::HttpRequest requestFor(const Session &session, const client::Query &filters,
                               const core::SecretBytes &token)
{
    const QString path = contract::pathOf(contract::routes::auditEvents);
    return {.url = QUrl(client::baseOf(session.server()) + path + client::queryText(filters)),
            .headers = {{"Accept"_ba, "application/x-ndjson"_ba},
                        {"Authorization"_ba,
                         "Bearer " + QByteArray(token.view().data(),
                                                static_cast<qsizetype>(token.size()))}}};
}

/// Writes only complete lines, so that an interrupted export can be resumed.
class ExportedLines
{
public:
    /// Returns false if standard output fails.
    bool take(const QByteArray &bytes)
    {
        m_rest += bytes;
        const qsizetype end = m_rest.lastIndexOf('\n') + 1;
        if (end == 0)
            return true;
        const qsizetype begin = m_rest.lastIndexOf('\n', end - 2) + 1;
        m_last = m_rest.mid(begin, end - begin);
        const bool isWritten = writeOutput(QByteArrayView(m_rest).first(end));
        m_rest.remove(0, end);
        return isWritten;
    }

    /// Returns the cursor to resume after the last line. Empty if there was none.
    [[nodiscard]] QString cursor() const
    {
        return QJsonDocument::fromJson(m_last).object().value("position"_L1).toString();
    }

private:
    QByteArray m_rest;
    QByteArray m_last;
};

int exportAudit(Session &session, const Invocation &given)
{
    session.requireLogin();
    const auto token = orStop(session.token(), exit_codes::notLoggedIn);
    auto filters = auditFiltersFrom(session, given);
    for (const auto &[option, name] :
         {std::pair(u"--limit"_s, names::limit), std::pair(u"--cursor"_s, names::cursor)}) {
        if (given.has(option))
            filters.emplace_back(name, given.value(option));
    }
    const std::unique_ptr<HttpStream> stream(
        session.http().open(requestFor(session, filters, token), maxSilence));
    QEventLoop loop;
    ExportedLines lines;
    QObject::connect(stream.get(), &HttpStream::received, &loop, [&](const QByteArray &bytes) {
        if (!lines.take(bytes))
            loop.exit(exit_codes::done);
    });
    QObject::connect(stream.get(), &HttpStream::ended, &loop, [&] { loop.exit(exit_codes::done); });
    QObject::connect(stream.get(), &HttpStream::failed, &loop, [&](const ApiError &error) {
        const QString cursor = lines.cursor();
        if (!cursor.isEmpty())
            printError(u"The export was interrupted. Continue it with --cursor %1"_s.arg(
                harmless(cursor)));
        loop.exit(session.complain(error));
    });
    return loop.exec();
}

} // namespace

std::vector<Command> auditExportCommands()
{
    std::vector<Option> options = auditFilterOptions();
    options.push_back({u"--limit"_s, u"N"_s, u"Number of rows (default: all)"_s});
    options.push_back(
        {u"--cursor"_s, u"POSITION"_s, u"Continue after the row with this “position”"_s});
    return {{.words = {u"audit"_s, u"export"_s},
             .options = std::move(options),
             .help =
                 u"Export the audit trail, oldest first, as lines of JSON\n\n"
                 u"An interrupted export prints the position with which you can continue it. The "
                 u"output never ends with an incomplete line."_s,
             .examples = {u"sbctl audit export --since 30d > audit.ndjson"_s},
             .run = exportAudit}};
}

} // namespace sb::cli
