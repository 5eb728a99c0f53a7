#include "server/identity/login/login_response.h"

#include "server/platform/http/refusal.h"
#include "shared/codec/json_writer.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

http::Response loginResponse(const services::OpenedSession &session)
{
    codec::JsonWriter json;
    json.beginObject()
        .key(u"token")
        .utf8(session.token.view())
        .field(u"expires_at", session.expiresAt, codec::TimeFormat::Ts)
        .key(u"user")
        .beginObject()
        .field(u"id", session.user.id)
        .field(u"email", session.user.email)
        .field(u"display_name", session.user.displayName)
        .endObject()
        .endObject();
    http::Response response = http::Response::json(json.take());
    response.secretBody = true;
    return response;
}

void requireOwnPage(const http::SessionCookie &cookie, const http::Request &request)
{
    if (!cookie.isOn)
        throw http::Refusal(
            {.code = core::ErrorCode::NotFound, .message = u"This server has no web interface."_s});
    if (!cookie.isFromOwnPage(request))
        throw http::Refusal(
            {.code = core::ErrorCode::InvalidHeader, .message = http::ownPageRule()});
}

http::Response cookieResponse(const http::SessionCookie &cookie, const http::Request &request,
                              const services::OpenedSession &session)
{
    http::Response response = http::Response::noContent();
    cookie.set(response, request, session.token.view(),
               session.expiresAt.seconds() - request.call.startedAt.seconds());
    return response;
}

} // namespace sb::handlers
