#include "server/identity/login/login_response.h"
#include "server/identity/login/password_proof.h"
#include "server/identity/login/password_service.h"
#include "server/identity/routes.h"
#include "server/platform/http/session_cookie.h"
#include "server/platform/rest/routes.h"
#include "shared/contract/browser_routes.h"
#include "shared/contract/routes.h"

namespace sb::handlers {

namespace {

services::OpenedSession openPasswordSession(const services::PasswordService &passwords,
                                            const services::SessionService &sessions,
                                            const Request &request)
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
    const auto user = orRefuse(passwords.prove(request.call, email, password ? *password : none,
                                               services::PasswordUse::Login, code ? *code : none));
    return orRefuse(sessions.open(request.call, user));
}

} // namespace

void addLoginRoutes(Routes &routes, const services::PasswordService &passwords,
                    const services::SessionService &sessions, const http::SessionCookie &cookie)
{
    const Route login{
        .auth = AuthClass::Public, .workerPool = WorkerPool::Password, .bodyLimit = smallBodyLimit};

    routes.post(paths::login, login, [&](const Request &request) {
        return loginResponse(openPasswordSession(passwords, sessions, request));
    });

    // The web interface gets a cookie instead of the token.
    routes.post(paths::browserLogin, login, [&](const Request &request) {
        requireOwnPage(cookie, request);
        return cookieResponse(cookie, request, openPasswordSession(passwords, sessions, request));
    });

    routes.post(paths::freshLogin,
                {.auth = AuthClass::Session,
                 .workerPool = WorkerPool::Password,
                 .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    const PasswordProof proof = passwordProofFrom(request, CodeIs::Optional);
                    const auto user =
                        orRefuse(passwords.proveAgain(request.call, proof.password, proof.code));
                    orRefuse(sessions.renew(request.call, user));
                    return Response::noContent();
                });

    routes.post(
        paths::logout,
        {.auth = AuthClass::Session, .duringPasswordChange = true, .duringSecondFactorSetup = true},
        [&](const Request &request) {
            orRefuse(sessions.end(request.call));
            Response response = Response::noContent();
            if (cookie.tokenIn(request))
                cookie.set(response, request, {}, 0);
            return response;
        });

    routes.post(paths::password,
                {.auth = AuthClass::Session,
                 .workerPool = WorkerPool::Password,
                 .bodyLimit = smallBodyLimit,
                 .duringPasswordChange = true,
                 .duringSecondFactorSetup = true},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    codec::ObjectReader reader(body.root());
                    const auto current = reader.secret(u"current_password");
                    const auto wanted = reader.secret(u"new_password");
                    reader.require(u"current_password");
                    reader.require(u"new_password");
                    orRefuse(reader.finish());
                    orRefuse(passwords.change(request.call, *current, *wanted));
                    return Response::noContent();
                });
}

} // namespace sb::handlers
