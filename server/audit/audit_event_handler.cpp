#include "server/audit/audit_event_handler.h"

#include "server/audit/audit_export.h"
#include "server/platform/rest/object_response.h"
#include "server/platform/rest/query_values.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using namespace contract;
using core::ErrorCode;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

const QByteArray lineType = "application/x-ndjson";

storage::AuditFilter auditFilterFrom(const Request &request)
{
    return {.actor = request.queryText(query_names::actor),
            .action = request.queryText(query_names::action),
            .resource = request.queryText(query_names::resource),
            .correlationId =
                orRefuse(uuidQuery(request, query_names::correlationId, UuidForm::DashedOrHex)),
            .since = orRefuse(timeQuery(request, query_names::since)),
            .until = orRefuse(timeQuery(request, query_names::until))};
}

/// Returns whether Accept lists `application/x-ndjson`, whatever its weight.
bool wantsLines(const Request &request)
{
    const QByteArray accepted = request.header("accept").value_or(QByteArray());
    for (const QByteArray &range : accepted.split(',')) {
        if (range.split(';').first().trimmed().compare(lineType, Qt::CaseInsensitive) == 0)
            return true;
    }
    return false;
}

/// Returns the event as an object without line breaks. Its `position` is where an export can
/// resume.
QByteArray lineOf(const domain::ChangeEvent &event)
{
    codec::JsonWriter json;
    json.beginObject();
    api::writeFields(json, event.audit);
    json.field(u"position", domain::toText(event.position)).endObject();
    return json.take();
}

/// One JSON object per line (application/x-ndjson).
class AuditExportStream final : public http::StreamSource
{
public:
    explicit AuditExportStream(services::AuditExport rows) : m_rows(std::move(rows)) {}

    [[nodiscard]] http::Piece next() override;

private:
    services::AuditExport m_rows;
};

http::Piece AuditExportStream::next()
{
    const auto rows = m_rows.next();
    // Aborts the connection, so that the client does not treat a partial export as complete.
    if (!rows)
        return {.isBroken = true};
    http::Piece piece{.isLast = m_rows.isOver()};
    for (const domain::ChangeEvent &row : *rows)
        piece.bytes += lineOf(row) + '\n';
    return piece;
}

} // namespace

Response AuditEventHandler::list(const Request &request) const
{
    const auto filter = auditFilterFrom(request);
    if (wantsLines(request))
        return exportLines(request, filter);
    return respondWithPage(request,
                           orRefuse(m_query.list(filter, orRefuse(pageRequestOf(request)))));
}

Response AuditEventHandler::listActors(const Request &request) const
{
    const auto page = orRefuse(keyPageRequestOf(request, {domain::KeyKind::Text}));
    return respondWithPage(request, orRefuse(m_query.listActors(page)));
}

Response AuditEventHandler::exportLines(const Request &request,
                                        const storage::AuditFilter &filter) const
{
    services::ExportRequest wanted{.filter = filter};
    if (const auto limit = request.queryText(query_names::limit)) {
        bool isNumber = false;
        wanted.limit = limit->toLongLong(&isNumber);
        if (!isNumber || *wanted.limit < 1)
            http::refuse(ErrorCode::InvalidQuery, u"must be a whole number from 1"_s,
                         query_names::limit);
    }
    if (const auto cursor = request.queryText(query_names::cursor)) {
        wanted.after = domain::eventPositionFromText(*cursor);
        if (!wanted.after)
            http::refuse(ErrorCode::InvalidQuery, u"must be the position of an event"_s,
                         query_names::cursor);
    }
    services::AuditExport rows(m_unitOfWork, m_authentication, request.call.actor,
                               std::move(wanted));
    orRefuse(rows.check());
    Response response{.contentType = lineType};
    response.stream.source = std::make_shared<AuditExportStream>(std::move(rows));
    return response;
}

} // namespace sb::handlers
