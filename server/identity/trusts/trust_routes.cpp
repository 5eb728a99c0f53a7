#include "server/identity/login/login_response.h"
#include "server/identity/routes.h"
#include "server/identity/trusts/trust_admin.h"
#include "server/identity/trusts/trust_login.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

void addTrustRoutes(Routes &routes, const services::TrustAdmin &trusts,
                    const services::TrustLogin &logins)
{
    routes.get(paths::userTrusts,
               {.permission = permissions::userEdit,
                .query = {names::limit, names::cursor},
                .admitsAuditors = true},
               [&](const Request &request) {
                   const QUuid userId = idOf(request);
                   return respondWithPage(request, [&](const auto &page) {
                       return orRefuse(trusts.list(userId, page));
                   });
               });

    routes.post(paths::userTrusts,
                {.auth = AuthClass::Session,
                 .permission = permissions::userEdit,
                 .idempotency = Idempotency::Replay,
                 .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    const QUuid userId = idOf(request);
                    const auto wanted = newObjectFrom<api::Trust>(request);
                    return respondWith(orRefuse(trusts.add(request.call, userId, wanted)), 201);
                });

    routes.remove(
        paths::userTrust, {.permission = permissions::userEdit}, [&](const Request &request) {
            const QUuid userId = idOf(request);
            const QUuid trustId = orRefuse(request.pathUuid(contract::path_names::trustId));
            orRefuse(trusts.remove(request.call, userId, trustId));
            return Response::noContent();
        });

    routes.post(paths::trustLogin, {.auth = AuthClass::Public, .bodyLimit = smallBodyLimit},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    codec::ObjectReader reader(body.root());
                    const QString email = reader.requiredText(u"email");
                    const auto token = reader.secret(u"token");
                    reader.require(u"token");
                    orRefuse(reader.finish());
                    return loginResponse(
                        orRefuse(logins.logIn(request.call, email, token.value())));
                });
}

} // namespace sb::handlers
