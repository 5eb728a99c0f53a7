#include "cli/audit/audit_export.h"

#include "shared/client/base_url.h"
#include "shared/client/http_stream.h"
#include "shared/contract/routes.h"

#include <memory>
#include <optional>
#include <utility>

#include <QEventLoop>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::ApiError;
using client::HttpStream;

namespace {

/// Far longer than any real event. The limit keeps a server from exhausting our memory.
constexpr qsizetype longestExportedLine = 16 * 1024 * 1024;
/// The server streams rows continuously, and only pauses while it scans for matches.
constexpr std::chrono::seconds maxSilence{60};

client::HttpRequest requestFor(const Session &session, const client::Query &filters,
                               const core::SecretBytes &token)
{
    const QString path = contract::pathOf(contract::routes::auditEvents);
    return {.url = QUrl(client::baseOf(session.server()) + path + client::queryText(filters)),
            .headers = {{"Accept"_ba, "application/x-ndjson"_ba},
                        {"Prefer"_ba, "end-line"_ba},
                        {"Authorization"_ba,
                         "Bearer " + QByteArray(token.view().data(),
                                                static_cast<qsizetype>(token.size()))}}};
}

} // namespace

client::ApiResult<void> readAuditExport(Session &session, const client::Query &filters,
                                        const std::function<bool(const QByteArray &)> &take)
{
    const auto token = orStop(session.token(), exit_codes::notLoggedIn);
    const std::unique_ptr<HttpStream> stream(
        session.http().open(requestFor(session, filters, token), maxSilence));
    QEventLoop loop;
    QByteArray rest;
    std::optional<ApiError> fault;
    const auto end = [&](const std::optional<ApiError> &error) {
        fault = error;
        stream->disconnect(&loop);
        loop.quit();
    };
    // Qt and some proxies can mistake a response that was cut off between two chunks for a complete
    // one. To detect that, we ask the server to end the export with an empty line.
    bool needsEndLine = false;
    bool isAtEndLine = false;
    QObject::connect(stream.get(), &HttpStream::opened, &loop, [&] {
        needsEndLine = stream->header("Preference-Applied"_ba).contains("end-line");
    });
    QObject::connect(stream.get(), &HttpStream::received, &loop, [&](const QByteArray &bytes) {
        const qsizetype whole = bytes.lastIndexOf('\n') + 1;
        QByteArray lines = whole > 0 ? std::exchange(rest, {}) + bytes.first(whole) : QByteArray();
        isAtEndLine = needsEndLine && (lines == "\n" || lines.endsWith("\n\n"));
        if (isAtEndLine)
            lines.chop(1);
        if (!lines.isEmpty() && !take(lines)) {
            end({});
            return;
        }
        rest += bytes.sliced(whole);
        if (rest.size() > longestExportedLine)
            end(ApiError::malformed(u"A line in the export is larger than 16 MiB."_s, 200));
    });
    QObject::connect(stream.get(), &HttpStream::ended, &loop, [&] {
        if (needsEndLine && !isAtEndLine)
            end(ApiError::unreachable(u"The export was cut off before it finished."_s));
        else if (rest.isEmpty())
            end({});
        else
            end(ApiError::malformed(u"The export ends in the middle of a line."_s, 200));
    });
    QObject::connect(stream.get(), &HttpStream::failed, &loop, end);
    loop.exec();
    if (fault)
        return std::unexpected(*fault);
    return {};
}

} // namespace sb::cli
