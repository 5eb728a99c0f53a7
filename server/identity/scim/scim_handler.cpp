#include "server/identity/scim/scim_handler.h"

#include "server/identity/scim/scim_description.h"
#include "server/identity/scim/scim_response.h"
#include "server/platform/http/refusal.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using http::orRefuse;
using http::Request;
using http::Response;
namespace routes = contract::routes;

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

/// Reads a number. Smaller ones count as `least` (RFC 7644, section 3.4.2.4).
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

} // namespace

QJsonObject ScimHandler::located(const char *items, QJsonObject resource) const
{
    QJsonObject meta = resource.value("meta"_L1).toObject();
    meta.insert(u"location"_s,
                m_server + contract::pathOf(items) + u'/' + resource.value("id"_L1).toString());
    resource.insert(u"meta"_s, meta);
    return resource;
}

QJsonArray ScimHandler::located(const char *items, const QJsonArray &resources) const
{
    QJsonArray all;
    for (const QJsonValue resource : resources)
        all.append(located(items, resource.toObject()));
    return all;
}

QJsonObject ScimHandler::resourceOf(const domain::ScimUser &user) const
{
    return located(routes::scimUsers, scimResource(user));
}

QJsonObject ScimHandler::resourceOf(const services::ScimGroups::WithMembers &found) const
{
    QJsonArray members;
    for (const QString &id : found.members)
        members.append(QJsonObject{{u"value"_s, id}});
    QJsonObject resource = located(routes::scimGroups, scimResource(found.group));
    resource.insert(u"members"_s, members);
    return resource;
}

Response ScimHandler::config(const Request &) const
{
    return scimAnswer(scimServiceConfig());
}

Response ScimHandler::resourceTypes(const Request &) const
{
    const QJsonArray types = located(routes::scimResourceTypes, scimResourceTypes());
    return scimListAnswer(types, types.size());
}

Response ScimHandler::resourceType(const Request &request) const
{
    return scimAnswer(located(routes::scimResourceTypes, namedIn(scimResourceTypes(), request)));
}

Response ScimHandler::schemas(const Request &) const
{
    const QJsonArray schemas = located(routes::scimSchemas, scimSchemas());
    return scimListAnswer(schemas, schemas.size());
}

Response ScimHandler::schema(const Request &request) const
{
    return scimAnswer(located(routes::scimSchemas, namedIn(scimSchemas(), request)));
}

Response ScimHandler::listUsers(const Request &request) const
{
    const auto slice = sliceOf(request);
    const auto found = orRefuse(m_users.list(filterOf(request), slice));
    QJsonArray users;
    for (const domain::ScimUser &user : found.items)
        users.append(wantedPartOf(request, resourceOf(user)));
    return scimListAnswer(users, found.total, slice.offset);
}

Response ScimHandler::createUser(const Request &request) const
{
    return scimCreated(resourceOf(orRefuse(m_users.create(request.call, bodyOf(request)))));
}

Response ScimHandler::getUser(const Request &request) const
{
    return scimAnswer(wantedPartOf(request, resourceOf(orRefuse(m_users.get(scimIdOf(request))))));
}

Response ScimHandler::replaceUser(const Request &request) const
{
    const QUuid id = scimIdOf(request);
    const auto operations = domain::scimOperationsOf(bodyOf(request));
    return scimAnswer(resourceOf(orRefuse(m_users.change(request.call, id, operations))));
}

Response ScimHandler::patchUser(const Request &request) const
{
    const QUuid id = scimIdOf(request);
    const auto operations = orRefuse(domain::scimOperationsFrom(bodyOf(request)));
    return scimAnswer(resourceOf(orRefuse(m_users.change(request.call, id, operations))));
}

Response ScimHandler::removeUser(const Request &request) const
{
    orRefuse(m_users.remove(request.call, scimIdOf(request)));
    return Response::noContent();
}

Response ScimHandler::listGroups(const Request &request) const
{
    const auto slice = sliceOf(request);
    const auto found = orRefuse(m_groups.list(filterOf(request), slice));
    QJsonArray groups;
    for (const domain::ScimGroup &group : found.items)
        groups.append(wantedPartOf(request, located(routes::scimGroups, scimResource(group))));
    return scimListAnswer(groups, found.total, slice.offset);
}

Response ScimHandler::createGroup(const Request &request) const
{
    return scimCreated(resourceOf(orRefuse(m_groups.create(request.call, bodyOf(request)))));
}

Response ScimHandler::getGroup(const Request &request) const
{
    return scimAnswer(wantedPartOf(request, resourceOf(orRefuse(m_groups.get(scimIdOf(request))))));
}

Response ScimHandler::replaceGroup(const Request &request) const
{
    const QUuid id = scimIdOf(request);
    const auto operations = domain::scimOperationsOf(bodyOf(request));
    return scimAnswer(resourceOf(orRefuse(m_groups.replace(request.call, id, operations))));
}

Response ScimHandler::patchGroup(const Request &request) const
{
    const QUuid id = scimIdOf(request);
    const auto operations = orRefuse(domain::scimOperationsFrom(bodyOf(request)));
    orRefuse(m_groups.change(request.call, id, operations));
    return Response::noContent();
}

Response ScimHandler::removeGroup(const Request &request) const
{
    orRefuse(m_groups.remove(request.call, scimIdOf(request)));
    return Response::noContent();
}

} // namespace sb::handlers
