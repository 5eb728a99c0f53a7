#include "server/identity/oidc/identity_admin.h"
#include "server/identity/roles/access_response.h"
#include "server/identity/routes.h"
#include "server/identity/users/user_admin.h"
#include "server/identity/users/user_details_admin.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/rest/routes.h"

#include <set>

namespace sb::handlers {

namespace {

/// Returns the caller's permissions that grant access to a route, in alphabetical order.
QStringList permissionsOf(const domain::Caller &identity)
{
    std::set<QString> held;
    for (const domain::Grant &grant : identity.grants) {
        for (const QString &permission : grant.permissions) {
            if (domain::hasRoutePermission(identity, permission))
                held.insert(permission);
        }
    }
    return QStringList(held.begin(), held.end());
}

Response signedInUser(const Request &request, const services::IdentityAdmin &identities)
{
    const domain::Caller &caller = request.call.actor;
    const bool isPerson = caller.kind == domain::IdentityKind::Person;
    return respondWith(
        api::SignedInUser{.id = caller.id,
                          .email = caller.email,
                          .displayName = caller.name,
                          .kind = isPerson ? api::UserKind::Person : api::UserKind::Service,
                          .mustChangePassword = caller.mustChangePassword,
                          .mustSetUpSecondFactor = caller.mustSetUpSecondFactor,
                          .permissions = permissionsOf(caller),
                          .grants = caller.grants,
                          .sessionExpiresAt = caller.sessionExpiresAt,
                          .hasPasswordLogin = caller.hasPasswordLogin,
                          .warnings = identities.warningsFor(caller)});
}

} // namespace

void addUserRoutes(Routes &routes, const services::UserAdmin &users,
                   const services::UserDetailsAdmin &details,
                   const services::IdentityAdmin &identities, const services::RemovalAdvice &advice)
{
    const Route userEdit{.permission = permissions::userEdit};

    routes.get(paths::me, {.duringPasswordChange = true, .duringSecondFactorSetup = true},
               [&](const Request &request) { return signedInUser(request, identities); });

    routes.get(
        paths::users,
        {.permission = permissions::userEdit, .query = {names::email, names::limit, names::cursor}},
        [&](const Request &request) {
            const auto email = request.queryText(names::email);
            return respondWithPage(
                request, [&](const auto &page) { return orRefuse(users.list(page, email)); });
        });

    routes.get(paths::user, userEdit, [&](const Request &request) {
        return respondWith(orRefuse(users.get(idOf(request))));
    });

    routes.post(paths::users,
                {.permission = permissions::userEdit,
                 .workerPool = WorkerPool::Password,
                 .idempotency = Idempotency::Secret},
                [&](const Request &request) {
                    const auto body = orRefuse(request.jsonObject());
                    codec::ObjectReader reader(body.root());
                    const auto user = api::newFieldsFrom<api::User>(reader);
                    const auto password = reader.secret(u"password");
                    orRefuse(reader.finish());
                    const auto added = orRefuse(users.add(request.call, user, password));
                    return respondWithSecret(added.user, added.madePassword);
                });

    // This has the same requirements as setting a password, because a new email address can also
    // help someone log in as the user.
    routes.put(paths::user, {.auth = AuthClass::Session, .permission = permissions::userEdit},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   orRefuse(details.change(request.call, id, changeFrom<api::UserEdit>(request)));
                   return Response::noContent();
               });

    routes.post(paths::userEraseName,
                {.auth = AuthClass::Session, .permission = permissions::userEdit},
                [&](const Request &request) {
                    return respondWith(orRefuse(details.eraseName(request.call, idOf(request))));
                });

    routes.put(paths::userEnabled, userEdit, [&](const Request &request) {
        const QUuid id = idOf(request);
        const bool enabled = changeFrom<api::User>(request).enabled;
        const auto turn = [&] { return orRefuse(users.setEnabled(request.call, id, enabled)); };
        return enabled ? respondWithAccess(request, turn())
                       : respondToRemoval(request, advice, {.userId = id}, turn);
    });

    // API tokens may not change passwords, so this route requires a login session.
    routes.put(paths::userPassword,
               {.auth = AuthClass::Session,
                .permission = permissions::userEdit,
                .workerPool = WorkerPool::Password,
                .bodyLimit = smallBodyLimit},
               [&](const Request &request) {
                   const QUuid id = idOf(request);
                   const auto body = orRefuse(request.jsonObject());
                   codec::ObjectReader reader(body.root());
                   const auto password = reader.secret(u"password");
                   reader.require(u"password");
                   orRefuse(reader.finish());
                   orRefuse(users.setPassword(request.call, id, *password));
                   return Response::noContent();
               });

    routes.post(paths::userUnlock, userEdit, [&](const Request &request) {
        orRefuse(users.unlock(request.call, idOf(request)));
        return Response::noContent();
    });
}

} // namespace sb::handlers
