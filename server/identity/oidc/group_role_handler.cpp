#include "server/identity/oidc/group_role_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response GroupRoleHandler::create(const Request &request) const
{
    return respondWith(
        orRefuse(m_roles.add(request.call, newObjectFrom<api::WrittenGroupRole>(request))), 201);
}

Response GroupRoleHandler::list(const Request &request) const
{
    return respondWithPage(request, orRefuse(m_roles.list(orRefuse(pageRequestOf(request)))));
}

Response GroupRoleHandler::remove(const Request &request) const
{
    orRefuse(m_roles.remove(request.call, idOf(request)));
    return Response::noContent();
}

} // namespace sb::handlers
