#include "server/identity/roles/user_role_handler.h"

#include "server/platform/rest/claimed_identity.h"
#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using http::orRefuse;
using http::Request;
using http::Response;

namespace {

api::UserRole grantFrom(const Request &request)
{
    auto grant = newObjectFrom<api::WrittenUserRole>(request);
    if (!grant.grantedBy.isNull())
        orRefuse(checkClaimedIdentity(request.call.actor, grant.grantedBy, u"/granted_by"_s));
    return grant;
}

} // namespace

Response UserRoleHandler::create(const Request &request) const
{
    return respondWith(orRefuse(m_grants.add(request.call, grantFrom(request))), 201);
}

Response UserRoleHandler::listOf(const Request &request, const std::optional<QUuid> &userId) const
{
    const auto page = orRefuse(pageRequestOf(request));
    return respondWithPage(request, orRefuse(m_grants.list(request.call, userId, page)));
}

Response UserRoleHandler::list(const Request &request) const
{
    return listOf(request, std::nullopt);
}

Response UserRoleHandler::listOfUser(const Request &request) const
{
    return listOf(request, orRefuse(request.pathUuid(u"id")));
}

Response UserRoleHandler::remove(const Request &request) const
{
    orRefuse(m_grants.remove(request.call, orRefuse(request.pathUuid(u"id"))));
    return Response::noContent();
}

} // namespace sb::handlers
