#include "server/identity/roles/access_response.h"
#include "server/identity/roles/grant_admin.h"
#include "server/identity/routes.h"
#include "server/platform/rest/claimed_identity.h"
#include "server/platform/rest/query_values.h"
#include "server/platform/rest/routes.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

api::UserRole grantFrom(const Request &request)
{
    auto grant = newObjectFrom<api::GrantResponse>(request);
    if (!grant.grantedBy.isNull())
        orRefuse(checkClaimedIdentity(request.call.actor, grant.grantedBy, u"/granted_by"_s));
    return grant;
}

Response grantPage(const services::GrantAdmin &grants, const Request &request,
                   const std::optional<QUuid> &userId)
{
    const auto roleId = orRefuse(uuidQuery(request, names::roleId));
    return respondWithPage(request, [&](const auto &page) {
        return orRefuse(grants.list(request.call, userId, roleId, page));
    });
}

} // namespace

void addGrantRoutes(Routes &routes, const services::GrantAdmin &grants,
                    const services::RemovalAdvice &advice)
{
    const Route byRole{.query = {names::roleId, names::limit, names::cursor}};

    // API tokens may revoke assignments but not create them.
    routes.post(paths::userRoles,
                {.auth = AuthClass::Session,
                 .permission = permissions::userRoleEdit,
                 .idempotency = Idempotency::Replay},
                [&](const Request &request) {
                    return respondWith(orRefuse(grants.add(request.call, grantFrom(request))), 201);
                });

    routes.get(paths::userRoles, byRole,
               [&](const Request &request) { return grantPage(grants, request, std::nullopt); });

    routes.remove(paths::userRole, {.permission = permissions::userRoleEdit},
                  [&](const Request &request) {
                      return respondToRemoval(request, advice, {.grantId = idOf(request)}, [&] {
                          return orRefuse(grants.remove(request.call, idOf(request)));
                      });
                  });

    routes.get(paths::userRolesOf, byRole,
               [&](const Request &request) { return grantPage(grants, request, idOf(request)); });
}

} // namespace sb::handlers
