#include "server/identity/login/user_token_handler.h"

#include "server/platform/rest/object_response.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response UserTokenHandler::list(const Request &request) const
{
    const QUuid userId = idOf(request);
    const auto page = orRefuse(pageRequestOf(request));
    return respondWithPage(request, orRefuse(m_tokens.list(request.call, userId, page)));
}

Response UserTokenHandler::create(const Request &request) const
{
    const QUuid userId = idOf(request);
    const auto wanted = newObjectFrom<api::NewApiToken>(request);
    const auto made = orRefuse(m_tokens.add(request.call, userId, wanted));
    return answerWithSecret(made.token, made.secret);
}

Response UserTokenHandler::revoke(const Request &request) const
{
    const QUuid userId = idOf(request);
    const QUuid tokenId = orRefuse(request.pathUuid(u"token_id"));
    orRefuse(m_tokens.revoke(request.call, userId, tokenId));
    return Response::noContent();
}

Response UserTokenHandler::revokeAll(const Request &request) const
{
    const int revoked = orRefuse(m_tokens.revokeAll(request.call, idOf(request)));
    return respondWith(api::RevokedTokens{.count = revoked});
}

} // namespace sb::handlers
