#include "server/identity/routes.h"
#include "server/identity/scim/scim_tokens.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

void addScimTokenRoutes(Routes &routes, const services::ScimTokens &tokens)
{
    routes.post(paths::scimTokens,
                {.auth = AuthClass::Session,
                 .permission = permissions::userRoleEdit,
                 .idempotency = Idempotency::Secret},
                [&](const Request &request) {
                    const auto wanted = newObjectFrom<api::ScimToken>(request);
                    const auto made = orRefuse(tokens.add(request.call, wanted.name));
                    return respondWithSecret(made.token, made.secret);
                });

    routes.get(paths::scimTokens,
               {.permission = permissions::userRoleEdit,
                .query = {names::limit, names::cursor},
                .admitsAuditors = true},
               [&](const Request &request) {
                   return respondWithPage(
                       request, [&](const auto &page) { return orRefuse(tokens.list(page)); });
               });

    routes.remove(paths::scimToken, {.permission = permissions::userRoleEdit},
                  [&](const Request &request) {
                      orRefuse(tokens.revoke(request.call, idOf(request)));
                      return Response::noContent();
                  });
}

} // namespace sb::handlers
