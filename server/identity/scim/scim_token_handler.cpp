#include "server/identity/scim/scim_token_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response ScimTokenHandler::create(const Request &request) const
{
    const auto wanted = newObjectFrom<api::ScimToken>(request);
    const auto made = orRefuse(m_tokens.add(request.call, wanted.name));
    return answerWithSecret(made.token, made.secret);
}

Response ScimTokenHandler::list(const Request &request) const
{
    return respondWithPage(request, orRefuse(m_tokens.list(orRefuse(pageRequestOf(request)))));
}

Response ScimTokenHandler::revoke(const Request &request) const
{
    orRefuse(m_tokens.revoke(request.call, idOf(request)));
    return Response::noContent();
}

} // namespace sb::handlers
