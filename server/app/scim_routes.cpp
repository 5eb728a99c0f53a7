#include "server/app/scim_routes.h"

#include "server/app/route_binding.h"
#include "server/identity/scim/scim_response.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

namespace sb::app {

using namespace Qt::StringLiterals;
using http::AuthClass;
using http::Idempotency;
using http::Method;
namespace routes = contract::routes;
namespace names = contract::query_names;
namespace permissions = model::permissions;

namespace {

constexpr qint64 userBodyLimit = 64 * 1024;
/// A provider names all members of a large group in one call.
constexpr qint64 groupBodyLimit = 1024 * 1024;

void addScimTokens(http::RouteTable &table, const Handlers &all)
{
    using Tokens = handlers::ScimTokenHandler;
    table.push_back({.method = Method::Post,
                     .path = routes::scimTokens,
                     .auth = AuthClass::Session,
                     .permission = permissions::userRoleEdit,
                     .handler = to(all.scimTokens, &Tokens::create),
                     .idempotency = Idempotency::Secret});
    table.push_back({.method = Method::Get,
                     .path = routes::scimTokens,
                     .permission = permissions::userRoleEdit,
                     .query = {names::limit, names::cursor},
                     .handler = to(all.scimTokens, &Tokens::list)});
    table.push_back({.method = Method::Delete,
                     .path = routes::scimToken,
                     .permission = permissions::userRoleEdit,
                     .handler = to(all.scimTokens, &Tokens::revoke)});
}

} // namespace

void addScimRoutes(http::RouteTable &table, const Handlers &handlers)
{
    using Scim = handlers::ScimHandler;
    addScimTokens(table, handlers);
    const QStringList shape{u"attributes"_s, u"excludedAttributes"_s};
    const QStringList search = QStringList{u"filter"_s, u"startIndex"_s, u"count"_s} + shape;
    const auto add = [&](Method method, const char *path, auto handler, qint64 bodyLimit,
                         const QStringList &query = {}) {
        table.push_back({.method = method,
                         .path = path,
                         .auth = AuthClass::Scim,
                         .query = query,
                         .handler = to(handlers.scim, handler),
                         .errorFormat = handlers::scimError,
                         .bodyLimit = bodyLimit,
                         // Providers add parameters of their own.
                         .anyQuery = true});
    };
    add(Method::Get, routes::scimConfig, &Scim::config, userBodyLimit);
    add(Method::Get, routes::scimResourceTypes, &Scim::resourceTypes, userBodyLimit);
    add(Method::Get, routes::scimResourceType, &Scim::resourceType, userBodyLimit);
    add(Method::Get, routes::scimSchemas, &Scim::schemas, userBodyLimit);
    add(Method::Get, routes::scimSchema, &Scim::schema, userBodyLimit);
    add(Method::Get, routes::scimUsers, &Scim::listUsers, userBodyLimit, search);
    add(Method::Post, routes::scimUsers, &Scim::createUser, userBodyLimit);
    add(Method::Get, routes::scimUser, &Scim::getUser, userBodyLimit, shape);
    add(Method::Put, routes::scimUser, &Scim::replaceUser, userBodyLimit);
    add(Method::Patch, routes::scimUser, &Scim::patchUser, userBodyLimit);
    add(Method::Delete, routes::scimUser, &Scim::removeUser, userBodyLimit);
    add(Method::Get, routes::scimGroups, &Scim::listGroups, userBodyLimit, search);
    add(Method::Post, routes::scimGroups, &Scim::createGroup, groupBodyLimit);
    add(Method::Get, routes::scimGroup, &Scim::getGroup, userBodyLimit, shape);
    add(Method::Put, routes::scimGroup, &Scim::replaceGroup, groupBodyLimit);
    add(Method::Patch, routes::scimGroup, &Scim::patchGroup, groupBodyLimit);
    add(Method::Delete, routes::scimGroup, &Scim::removeGroup, userBodyLimit);
}

} // namespace sb::app
