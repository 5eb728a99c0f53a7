// Responses of the routes that change a request.
#pragma once

#include "server/platform/rest/routes.h"
#include "server/requests/query/request_query.h"
#include "shared/api/request_text.h"

namespace sb::handlers {

/// Approvals are only included in the response to a GET for a single request.
inline Response respondWithoutApprovals(const QString &pagesUrl, api::AccessRequest request,
                                        int status = 200)
{
    request.approvals.reset();
    request.url = api::requestUrl(pagesUrl, request.id);
    return respondWith(request, status);
}

/// Returns route options that replay a stored response only while the caller may still see the
/// access request named in the URL.
inline Route replayedIfVisible(const services::RequestQuery &query)
{
    return {.idempotency = Idempotency::Replay, .replayCheck = [&query](const Request &request) {
                orRefuse(query.get(request.call, idOf(request)));
                return Response::noContent();
            }};
}

} // namespace sb::handlers
