#include "server/identity/users/user_handler.h"

#include "server/platform/common/permission_rules.h"
#include "server/platform/rest/object_response.h"
#include "shared/contract/routes.h"

#include <set>

namespace sb::handlers {

using http::orRefuse;
using http::Request;
using http::Response;

namespace {

/// Returns the permissions that open a route for the caller, in alphabetical order.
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

} // namespace

Response UserHandler::me(const Request &request) const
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
                          .hasPasswordLogin = caller.hasPasswordLogin});
}

Response UserHandler::list(const Request &request) const
{
    const auto page = orRefuse(pageRequestOf(request));
    const auto email = request.queryText(contract::query_names::email);
    return respondWithPage(request, orRefuse(m_users.list(page, email)));
}

Response UserHandler::get(const Request &request) const
{
    return respondWith(orRefuse(m_users.get(idOf(request))));
}

Response UserHandler::create(const Request &request) const
{
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    const auto user = api::newFieldsFrom<api::User>(reader);
    const auto password = reader.secret(u"password");
    orRefuse(reader.finish());
    const auto added = orRefuse(m_users.add(request.call, user, password));
    return answerWithSecret(added.user, added.madePassword);
}

Response UserHandler::edit(const Request &request) const
{
    const QUuid id = idOf(request);
    orRefuse(m_details.change(request.call, id, changeFrom<api::UserEdit>(request)));
    return Response::noContent();
}

Response UserHandler::setEnabled(const Request &request) const
{
    const QUuid id = idOf(request);
    orRefuse(m_users.setEnabled(request.call, id, changeFrom<api::User>(request).enabled));
    return Response::noContent();
}

Response UserHandler::setPassword(const Request &request) const
{
    const QUuid id = idOf(request);
    const auto body = orRefuse(request.jsonObject());
    codec::ObjectReader reader(body.root());
    const auto password = reader.secret(u"password");
    reader.require(u"password");
    orRefuse(reader.finish());
    orRefuse(m_users.setPassword(request.call, id, *password));
    return Response::noContent();
}

Response UserHandler::unlock(const Request &request) const
{
    orRefuse(m_users.unlock(request.call, idOf(request)));
    return Response::noContent();
}

} // namespace sb::handlers
