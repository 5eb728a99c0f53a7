#pragma once

#include "server/platform/rest/object_response.h"
#include "shared/api/access_result.h"

namespace sb::handlers {

/// Returns 204, or 200 with the result if there is one and the caller prefers
/// `return=representation`.
inline http::Response respondWithAccess(const http::Request &request,
                                        const api::AccessAnswer &answer)
{
    if (!answer.access || !wantsRepresentation(request))
        return http::Response::noContent();
    http::Response response = respondWith(answer);
    response.headers.emplace_back("Preference-Applied", "return=representation");
    return response;
}

} // namespace sb::handlers
