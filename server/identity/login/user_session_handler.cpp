#include "server/identity/login/user_session_handler.h"

#include "server/platform/rest/object_response.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response UserSessionHandler::list(const Request &request) const
{
    const QUuid userId = idOf(request);
    const auto page = orRefuse(pageRequestOf(request));
    return respondWithPage(request, orRefuse(m_sessions.list(request.call, userId, page)));
}

Response UserSessionHandler::endOthers(const Request &request) const
{
    const int ended = orRefuse(m_sessions.endOthers(request.call, idOf(request)));
    return respondWith(api::EndedSessions{.count = ended});
}

Response UserSessionHandler::end(const Request &request) const
{
    const QUuid userId = idOf(request);
    const QUuid sessionId = orRefuse(request.pathUuid(contract::path_names::sessionId));
    orRefuse(m_sessions.end(request.call, userId, sessionId));
    return Response::noContent();
}

} // namespace sb::handlers
