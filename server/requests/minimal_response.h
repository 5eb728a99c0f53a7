// `Prefer: return=minimal` (RFC 7240) for submitting and approving a request.
#pragma once

#include "server/platform/rest/prefer_header.h"
#include "server/requests/request_response.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace sb::handlers {

inline services::ResponseDetail preferredDetail(const Request &request)
{
    return preferenceOf(request, "return") == "minimal" ? services::ResponseDetail::Minimal
                                                        : services::ResponseDetail::Full;
}

inline Response minimalResponse(const QUuid &id, const QString &requestStatus, int status = 200)
{
    codec::JsonWriter json;
    json.beginObject().field(u"id", id).field(u"status", requestStatus).endObject();
    Response response = Response::json(json.take(), status);
    response.resourceId = core::toText(id);
    response.headers.emplace_back("Preference-Applied", "return=minimal");
    return response;
}

/// Makes an idempotent replay honor the retry's Prefer header, which may differ from the original
/// call's.
inline Route withPreferredReplay(Route route, const services::RequestQuery &query,
                                 const QString &pagesUrl)
{
    route.adaptReplay = [&query, &pagesUrl](const Request &request, const Response &stored) {
        const QJsonObject body = QJsonDocument::fromJson(stored.body).object();
        const QUuid id(body.value(u"id").toString());
        if (preferredDetail(request) == services::ResponseDetail::Minimal)
            return minimalResponse(id, body.value(u"status").toString(), stored.status);
        if (const bool isFull = body.contains(u"requester_id"); isFull)
            return stored;
        return respondWithoutApprovals(pagesUrl, orRefuse(query.get(request.call, id)),
                                       stored.status);
    };
    return route;
}

} // namespace sb::handlers
