#pragma once

#include "server/identity/roles/removal_advice.h"
#include "server/platform/rest/object_response.h"
#include "shared/api/access_result.h"

namespace sb::handlers {

/// Returns 204, or 200 with the result if there is one and the caller prefers
/// `return=representation`.
inline http::Response respondWithAccess(const http::Request &request,
                                        const api::AccessResponse &body)
{
    if (!body.access || !wantsRepresentation(request))
        return http::Response::noContent();
    http::Response response = respondWith(body);
    response.headers.emplace_back("Preference-Applied", "return=representation");
    return response;
}

/// Runs `remove`, a change that can take access away, and responds like `respondWithAccess`. The
/// warnings from `advice` are only computed if the caller wants the result, so other callers don't
/// have to wait for them.
inline http::Response respondToRemoval(const http::Request &request,
                                       const services::RemovalAdvice &advice,
                                       const services::RemovalTarget &target,
                                       const services::RemovalAdvice::Removal &remove)
{
    const bool wantsAdvice = wantsRepresentation(request) && !request.call.isPartOfSeries;
    return respondWithAccess(
        request, wantsAdvice ? advice.around(request.call.actor, target, remove) : remove());
}

} // namespace sb::handlers
