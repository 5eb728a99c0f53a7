#include "server/identity/oidc/user_identity_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response UserIdentityHandler::get(const Request &request) const
{
    return respondWith(orRefuse(m_identities.get(idOf(request))));
}

Response UserIdentityHandler::link(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto wanted = newObjectFrom<api::UserIdentity>(request);
    orRefuse(m_identities.link(request.call, id, wanted.subject));
    return Response::noContent();
}

Response UserIdentityHandler::unlink(const Request &request) const
{
    orRefuse(m_identities.unlink(request.call, idOf(request)));
    return Response::noContent();
}

} // namespace sb::handlers
