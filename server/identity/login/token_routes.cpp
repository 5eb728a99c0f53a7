// Routes for a user's API tokens and sessions. Users don't need a permission to manage their own,
// so access is checked in the services.
#include "server/identity/login/session_admin.h"
#include "server/identity/login/token_admin.h"
#include "server/identity/routes.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

void addTokenRoutes(Routes &routes, const services::TokenAdmin &tokens)
{
    routes.get(paths::userTokens, paged, [&](const Request &request) {
        const QUuid userId = idOf(request);
        return respondWithPage(request, [&](const auto &page) {
            return orRefuse(tokens.list(request.call, userId, page));
        });
    });

    routes.post(
        paths::userTokens,
        {.auth = AuthClass::Session, .idempotency = Idempotency::Secret, .needsFreshLogin = true},
        [&](const Request &request) {
            const QUuid userId = idOf(request);
            const auto wanted = newObjectFrom<api::NewApiToken>(request);
            const auto made = orRefuse(tokens.add(request.call, userId, wanted));
            return respondWithSecret(made.token, made.secret);
        });

    routes.remove(paths::userToken, [&](const Request &request) {
        const QUuid userId = idOf(request);
        const QUuid tokenId = orRefuse(request.pathUuid(u"token_id"));
        orRefuse(tokens.revoke(request.call, userId, tokenId));
        return Response::noContent();
    });

    routes.remove(paths::userTokens, [&](const Request &request) {
        return respondWith(orRefuse(tokens.revokeAll(request.call, idOf(request))));
    });
}

void addSessionRoutes(Routes &routes, const services::SessionAdmin &sessions)
{
    routes.get(paths::userSessions, paged, [&](const Request &request) {
        const QUuid userId = idOf(request);
        return respondWithPage(request, [&](const auto &page) {
            return orRefuse(sessions.list(request.call, userId, page));
        });
    });

    routes.remove(paths::userSessions, [&](const Request &request) {
        const int ended = orRefuse(sessions.endOthers(request.call, idOf(request)));
        return respondWith(api::EndedSessions{.count = ended});
    });

    routes.remove(paths::userSession, [&](const Request &request) {
        const QUuid userId = idOf(request);
        const QUuid sessionId = orRefuse(request.pathUuid(contract::path_names::sessionId));
        orRefuse(sessions.end(request.call, userId, sessionId));
        return Response::noContent();
    });
}

} // namespace sb::handlers
