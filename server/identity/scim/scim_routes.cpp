// The routes under /api/v1/scim/v2. An ID that isn't a valid UUID is reported as unknown rather
// than malformed.
#include "server/identity/routes.h"
#include "server/identity/scim/scim_description.h"
#include "server/identity/scim/scim_groups.h"
#include "server/identity/scim/scim_response.h"
#include "server/identity/scim/scim_users.h"
#include "server/platform/rest/routes.h"
#include "shared/core/uuid_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

constexpr int usualScimPage = 100;

http::Refusal noResource()
{
    return http::Refusal(
        {.code = ErrorCode::NotFound, .message = u"There is no resource with this ID."_s});
}

QUuid scimIdOf(const Request &request)
{
    const auto id = core::uuidFromText(request.pathText(contract::path_names::id));
    if (!id)
        throw noResource();
    return *id;
}

QJsonObject bodyOf(const Request &request)
{
    const auto body = orRefuse(request.jsonObject());
    return body.root().toQJson().toObject();
}

/// Reads a numeric query parameter. Values below `least` are raised to it (RFC 7644, section
/// 3.4.2.4).
qint64 numberIn(const Request &request, const QString &name, qint64 least, qint64 usual)
{
    const auto text = request.queryText(name);
    if (!text)
        return usual;
    bool isNumber = false;
    const qint64 number = text->toLongLong(&isNumber);
    if (!isNumber)
        http::refuse(ErrorCode::InvalidQuery, u"must be a number"_s, name);
    return std::max(number, least);
}

storage::ScimSlice sliceOf(const Request &request)
{
    const qint64 count = numberIn(request, u"count"_s, 0, usualScimPage);
    return {.offset = numberIn(request, u"startIndex"_s, 1, 1) - 1,
            .limit = static_cast<int>(std::min<qint64>(count, maxScimPageSize))};
}

std::optional<domain::ScimFilter> filterOf(const Request &request)
{
    const auto text = request.queryText(u"filter");
    return text ? std::optional(orRefuse(domain::scimFilterFrom(*text))) : std::nullopt;
}

/// Returns the resource that the path names.
QJsonObject namedIn(const QJsonArray &resources, const Request &request)
{
    const QString id = request.pathText(contract::path_names::name);
    for (const QJsonValue resource : resources) {
        if (resource["id"_L1].toString() == id)
            return resource.toObject();
    }
    throw noResource();
}

/// Adds `meta.location` to a resource. `items` is the route of its collection.
QJsonObject located(const QString &server, const char *items, QJsonObject resource)
{
    QJsonObject meta = resource.value("meta"_L1).toObject();
    meta.insert(u"location"_s,
                server + contract::pathOf(items) + u'/' + resource.value("id"_L1).toString());
    resource.insert(u"meta"_s, meta);
    return resource;
}

QJsonArray located(const QString &server, const char *items, const QJsonArray &resources)
{
    QJsonArray all;
    for (const QJsonValue resource : resources)
        all.append(located(server, items, resource.toObject()));
    return all;
}

QJsonObject resourceOf(const QString &server, const domain::ScimUser &user)
{
    return located(server, paths::scimUsers, scimResource(user));
}

QJsonObject resourceOf(const QString &server, const services::ScimGroups::WithMembers &found)
{
    QJsonArray members;
    for (const QString &id : found.members)
        members.append(QJsonObject{{u"value"_s, id}});
    QJsonObject resource = located(server, paths::scimGroups, scimResource(found.group));
    resource.insert(u"members"_s, members);
    return resource;
}

const QStringList shapeQuery{u"attributes"_s, u"excludedAttributes"_s};
const QStringList searchQuery = QStringList{u"filter"_s, u"startIndex"_s, u"count"_s} + shapeQuery;

Route scimRoute(const QStringList &query = {}, qint64 bodyLimit = smallBodyLimit)
{
    return {.auth = AuthClass::Scim,
            .query = query,
            .errorFormat = scimError,
            .bodyLimit = bodyLimit,
            // Accept any query, because providers add parameters of their own.
            .anyQuery = true};
}

void addScimDescription(Routes &routes, const QString &server)
{
    routes.get(paths::scimConfig, scimRoute(),
               [&](const Request &) { return scimResponse(scimServiceConfig()); });

    routes.get(paths::scimResourceTypes, scimRoute(), [&](const Request &) {
        const QJsonArray types = located(server, paths::scimResourceTypes, scimResourceTypes());
        return scimListResponse(types, types.size());
    });

    routes.get(paths::scimResourceType, scimRoute(), [&](const Request &request) {
        return scimResponse(
            located(server, paths::scimResourceTypes, namedIn(scimResourceTypes(), request)));
    });

    routes.get(paths::scimSchemas, scimRoute(), [&](const Request &) {
        const QJsonArray schemas = located(server, paths::scimSchemas, scimSchemas());
        return scimListResponse(schemas, schemas.size());
    });

    routes.get(paths::scimSchema, scimRoute(), [&](const Request &request) {
        return scimResponse(located(server, paths::scimSchemas, namedIn(scimSchemas(), request)));
    });
}

void addScimUsers(Routes &routes, const services::ScimUsers &users, const QString &server)
{
    routes.get(paths::scimUsers, scimRoute(searchQuery), [&](const Request &request) {
        const auto slice = sliceOf(request);
        const auto found = orRefuse(users.list(filterOf(request), slice));
        QJsonArray resources;
        for (const domain::ScimUser &user : found.items)
            resources.append(wantedPartOf(request, resourceOf(server, user)));
        return scimListResponse(resources, found.total, slice.offset);
    });

    routes.post(paths::scimUsers, scimRoute(), [&](const Request &request) {
        return scimCreated(
            resourceOf(server, orRefuse(users.create(request.call, bodyOf(request)))));
    });

    routes.get(paths::scimUser, scimRoute(shapeQuery), [&](const Request &request) {
        return scimResponse(
            wantedPartOf(request, resourceOf(server, orRefuse(users.get(scimIdOf(request))))));
    });

    // Attributes that the body omits are left unchanged.
    routes.put(paths::scimUser, scimRoute(), [&](const Request &request) {
        const QUuid id = scimIdOf(request);
        const auto operations = domain::scimOperationsOf(bodyOf(request));
        return scimResponse(
            resourceOf(server, orRefuse(users.change(request.call, id, operations))));
    });

    routes.patch(paths::scimUser, scimRoute(), [&](const Request &request) {
        const QUuid id = scimIdOf(request);
        const auto operations = orRefuse(domain::scimOperationsFrom(bodyOf(request)));
        return scimResponse(
            resourceOf(server, orRefuse(users.change(request.call, id, operations))));
    });

    routes.remove(paths::scimUser, scimRoute(), [&](const Request &request) {
        orRefuse(users.remove(request.call, scimIdOf(request)));
        return Response::noContent();
    });
}

void addScimGroups(Routes &routes, const services::ScimGroups &groups, const QString &server)
{
    // Allow larger bodies, because a provider sends all members of a large group in one call.
    const Route withMembers = scimRoute({}, 1024 * 1024);

    // The list omits each group's members, because the response size would otherwise be unbounded.
    routes.get(paths::scimGroups, scimRoute(searchQuery), [&](const Request &request) {
        const auto slice = sliceOf(request);
        const auto found = orRefuse(groups.list(filterOf(request), slice));
        QJsonArray resources;
        for (const domain::ScimGroup &group : found.items)
            resources.append(
                wantedPartOf(request, located(server, paths::scimGroups, scimResource(group))));
        return scimListResponse(resources, found.total, slice.offset);
    });

    routes.post(paths::scimGroups, withMembers, [&](const Request &request) {
        return scimCreated(
            resourceOf(server, orRefuse(groups.create(request.call, bodyOf(request)))));
    });

    routes.get(paths::scimGroup, scimRoute(shapeQuery), [&](const Request &request) {
        return scimResponse(
            wantedPartOf(request, resourceOf(server, orRefuse(groups.get(scimIdOf(request))))));
    });

    // Attributes that the body omits are left unchanged.
    routes.put(paths::scimGroup, withMembers, [&](const Request &request) {
        const QUuid id = scimIdOf(request);
        const auto operations = domain::scimOperationsOf(bodyOf(request));
        return scimResponse(
            resourceOf(server, orRefuse(groups.replace(request.call, id, operations))));
    });

    routes.patch(paths::scimGroup, withMembers, [&](const Request &request) {
        const QUuid id = scimIdOf(request);
        const auto operations = orRefuse(domain::scimOperationsFrom(bodyOf(request)));
        orRefuse(groups.change(request.call, id, operations));
        return Response::noContent();
    });

    routes.remove(paths::scimGroup, scimRoute(), [&](const Request &request) {
        orRefuse(groups.remove(request.call, scimIdOf(request)));
        return Response::noContent();
    });
}

} // namespace

void addScimRoutes(Routes &routes, const services::ScimUsers &users,
                   const services::ScimGroups &groups, const QString &server)
{
    addScimDescription(routes, server);
    addScimUsers(routes, users, server);
    addScimGroups(routes, groups, server);
}

} // namespace sb::handlers
