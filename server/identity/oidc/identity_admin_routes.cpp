// Routes that link the identity provider's accounts to users, and its groups to roles.
#include "server/identity/oidc/group_role_admin.h"
#include "server/identity/oidc/identity_admin.h"
#include "server/identity/roles/access_response.h"
#include "server/identity/routes.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

void addUserIdentityRoutes(Routes &routes, const services::IdentityAdmin &identities,
                           const services::RemovalAdvice &advice)
{
    const Route userEdit{.permission = permissions::userEdit};

    routes.get(paths::userIdentity, userEdit, [&](const Request &request) {
        return respondWith(orRefuse(identities.get(idOf(request))));
    });

    // Linking an account decides who can log in as its owner, so this has the same requirements as
    // setting a password.
    routes.put(paths::userIdentity,
               {.auth = AuthClass::Session, .permission = permissions::userEdit},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   const auto wanted = newObjectFrom<api::UserIdentity>(request);
                   return respondToRemoval(request, advice, {.userId = id}, [&] {
                       return orRefuse(identities.link(request.call, id, wanted.subject));
                   });
               });

    routes.remove(paths::userIdentity, userEdit, [&](const Request &request) {
        return respondToRemoval(request, advice, {.userId = idOf(request)}, [&] {
            return orRefuse(identities.unlink(request.call, idOf(request)));
        });
    });
}

void addGroupRoleRoutes(Routes &routes, const services::GroupRoleAdmin &roles,
                        const services::RemovalAdvice &advice)
{
    routes.post(
        paths::groupRoles,
        {.auth = AuthClass::Session,
         .permission = permissions::userRoleEdit,
         .idempotency = Idempotency::Replay},
        [&](const Request &request) {
            return respondWith(
                orRefuse(roles.add(request.call, newObjectFrom<api::GroupRoleResponse>(request))),
                201);
        });

    routes.get(paths::groupRoles,
               {.permission = permissions::userEdit,
                .query = {names::limit, names::cursor},
                .admitsAuditors = true},
               [&](const Request &request) {
                   return respondWithPage(request,
                                          [&](const auto &page) { return roles.list(page); });
               });

    routes.remove(paths::groupRole, {.permission = permissions::userRoleEdit},
                  [&](const Request &request) {
                      return respondToRemoval(request, advice, {}, [&] {
                          return orRefuse(roles.remove(request.call, idOf(request)));
                      });
                  });
}

} // namespace sb::handlers
