#include "server/identity/roles/role_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response RoleHandler::create(const Request &request) const
{
    return respondWith(orRefuse(m_roles.add(request.call, newObjectFrom<api::Role>(request))), 201);
}

Response RoleHandler::list(const Request &request) const
{
    return respondWithPage(request, orRefuse(m_roles.list(orRefuse(pageRequestOf(request)))));
}

Response RoleHandler::get(const Request &request) const
{
    return respondWith(orRefuse(m_roles.get(idOf(request))));
}

Response RoleHandler::setPermissions(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto match = orRefuse(ifMatchOf(request));
    const auto permissions = changeFrom<api::Role>(request).permissions;
    const auto role = orRefuse(m_roles.setPermissions(request.call, id, permissions, match));
    return changedTo(role.revision);
}

Response RoleHandler::remove(const Request &request) const
{
    return removeFrom(m_roles, request);
}

} // namespace sb::handlers
