#include "server/identity/login/auth_handler.h"

#include "server/identity/login/login_response.h"
#include "server/identity/login/password_proof.h"
#include "server/platform/http/refusal.h"

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

Response AuthHandler::login(const Request &request) const
{
    return loginAnswer(open(request));
}

Response AuthHandler::browserLogin(const Request &request) const
{
    requireOwnPage(m_cookie, request);
    return cookieAnswer(m_cookie, request, open(request));
}

services::OpenedSession AuthHandler::open(const Request &request) const
{
    // Missing and empty members count as wrong credentials, not as a malformed body. The published
    // schema requires both, so that generated clients send them.
    const auto body = orRefuse(codec::JsonDocument::parseObject(request.body));
    codec::ObjectReader reader(body.root());
    const QString email = reader.text(u"email").value_or(QString());
    const auto password = reader.secret(u"password");
    const auto code = reader.secret(u"code");
    orRefuse(reader.finish());
    const core::SecretBytes none;
    const auto user =
        orRefuse(m_passwords.prove(request.call, email, password ? *password : none,
                                   services::PasswordUse::Login, code ? *code : none));
    return orRefuse(m_sessions.open(request.call, user));
}

Response AuthHandler::prove(const Request &request) const
{
    const PasswordProof proof = passwordProofFrom(request, CodeIs::Optional);
    const auto user = orRefuse(m_passwords.proveAgain(request.call, proof.password, proof.code));
    orRefuse(m_sessions.renew(request.call, user));
    return Response::noContent();
}

Response AuthHandler::logout(const Request &request) const
{
    orRefuse(m_sessions.end(request.call));
    Response response = Response::noContent();
    if (m_cookie.tokenIn(request))
        m_cookie.set(response, request, {}, 0);
    return response;
}

Response AuthHandler::changePassword(const Request &request) const
{
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    const auto current = reader.secret(u"current_password");
    const auto wanted = reader.secret(u"new_password");
    reader.require(u"current_password");
    reader.require(u"new_password");
    orRefuse(reader.finish());
    orRefuse(m_passwords.change(request.call, *current, *wanted));
    return Response::noContent();
}

} // namespace sb::handlers
