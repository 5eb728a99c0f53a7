#include "server/audit/audit_export.h"
#include "server/audit/audit_query.h"
#include "server/audit/routes.h"
#include "server/identity/login/authentication.h"
#include "server/platform/rest/prefer_header.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

const QByteArray lineType = "application/x-ndjson";

storage::AuditFilter auditFilterFrom(const Request &request)
{
    return {.actor = request.queryText(names::actor),
            .action = request.queryText(names::action),
            .resource = request.queryText(names::resource),
            .correlationId =
                orRefuse(uuidQuery(request, names::correlationId, UuidForm::DashedOrHex)),
            .since = orRefuse(timeQuery(request, names::since)),
            .until = orRefuse(timeQuery(request, names::until)),
            .secretId = orRefuse(uuidQuery(request, names::secretId)),
            .withoutJobSteps = orRefuse(flagQuery(request, names::withoutJobSteps))};
}

/// Returns whether the Accept header lists `application/x-ndjson`, regardless of its q-value.
bool wantsLines(const Request &request)
{
    const QByteArray accepted = request.header("accept").value_or(QByteArray());
    for (const QByteArray &range : accepted.split(',')) {
        if (range.split(';').first().trimmed().compare(lineType, Qt::CaseInsensitive) == 0)
            return true;
    }
    return false;
}

/// Returns the event as a single-line JSON object. An export can be resumed from its `position`.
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
    AuditExportStream(services::AuditExport rows, bool hasEndLine)
        : m_rows(std::move(rows)), m_hasEndLine(hasEndLine)
    {}

    [[nodiscard]] http::Piece next() override;

private:
    services::AuditExport m_rows;
    bool m_hasEndLine;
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
    if (piece.isLast && m_hasEndLine)
        piece.bytes += '\n';
    return piece;
}

Response exportLines(const services::UnitOfWork &unitOfWork,
                     const services::Authentication &authentication, const Request &request,
                     const storage::AuditFilter &filter)
{
    services::ExportRequest wanted{.filter = filter};
    if (const auto limit = request.queryText(names::limit)) {
        bool isNumber = false;
        wanted.limit = limit->toLongLong(&isNumber);
        if (!isNumber || *wanted.limit < 1)
            http::refuse(ErrorCode::InvalidQuery, u"must be a whole number of at least 1"_s,
                         names::limit);
    }
    if (const auto cursor = request.queryText(names::cursor)) {
        wanted.after = domain::eventPositionFromText(*cursor);
        if (!wanted.after)
            http::refuse(ErrorCode::InvalidQuery, u"must be the position of an event"_s,
                         names::cursor);
    }
    services::AuditExport rows(unitOfWork, authentication, request.call.actor, std::move(wanted));
    orRefuse(rows.check());
    Response response{.contentType = lineType};
    const bool hasEndLine = preferenceOf(request, "end-line").has_value();
    if (hasEndLine)
        response.headers.emplace_back("Preference-Applied", "end-line");
    response.stream.source = std::make_shared<AuditExportStream>(std::move(rows), hasEndLine);
    return response;
}

} // namespace

void addAuditRoutes(Routes &routes, const services::AuditQuery &query,
                    const services::UnitOfWork &unitOfWork,
                    const services::Authentication &authentication)
{
    // Returns one page, newest first. With `Accept: application/x-ndjson` it returns all events,
    // oldest first.
    routes.get(paths::auditEvents,
               {.permission = permissions::auditRead,
                .query = {names::actor, names::action, names::resource, names::correlationId,
                          names::since, names::until, names::secretId, names::withoutJobSteps,
                          names::limit, names::cursor}},
               [&](const Request &request) {
                   const auto filter = auditFilterFrom(request);
                   if (wantsLines(request))
                       return exportLines(unitOfWork, authentication, request, filter);
                   const auto list = [&](const auto &page) {
                       return orRefuse(query.list(request.call.actor, filter, page));
                   };
                   return respondWithPage(request, list, largeRowsPerBatch);
               });

    routes.get(paths::auditActors,
               {.permission = permissions::auditRead, .query = {names::limit, names::cursor}},
               [&](const Request &request) {
                   const auto wanted = orRefuse(keyPageRequestOf(request, {domain::KeyKind::Text}));
                   return respondWithPage(request, wanted, [&](const auto &page) {
                       return orRefuse(query.listActors(page));
                   });
               });
}

} // namespace sb::handlers
