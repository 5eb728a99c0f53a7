#include "server/identity/scim/scim_response.h"

#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

#include <QJsonDocument>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using http::Response;

namespace {

QJsonObject metaOf(const QString &type, core::Timestamp created, core::Timestamp updated)
{
    return {{u"resourceType"_s, type},
            {u"created"_s, QString::fromLatin1(core::toTextTs(created))},
            {u"lastModified"_s, QString::fromLatin1(core::toTextTs(updated))}};
}

void insertIfSet(QJsonObject &object, const QString &name, const QString &value)
{
    if (!value.isEmpty())
        object.insert(name, value);
}

/// Returns the attributes listed in a query parameter, in lowercase and without sub-attributes.
QStringList attributesIn(const http::Request &request, QStringView parameter)
{
    QStringList names;
    for (const QString &name :
         request.queryText(parameter).value_or(QString()).split(u',', Qt::SkipEmptyParts)) {
        if (const auto path = domain::scimPathFrom(name))
            names.append(path->attribute);
    }
    return names;
}

/// Returns the `scimType` for an error (RFC 7644, section 3.12), or an empty string if none
/// applies.
QString scimTypeOf(ErrorCode code)
{
    switch (code) {
    case ErrorCode::InvalidJson:
        return u"invalidSyntax"_s;
    case ErrorCode::InvalidField:
        return u"invalidValue"_s;
    case ErrorCode::InvalidQuery:
        return u"invalidFilter"_s;
    case ErrorCode::Conflict:
        return u"uniqueness"_s;
    default:
        return {};
    }
}

} // namespace

QJsonObject scimResource(const domain::ScimUser &user)
{
    QJsonObject name;
    insertIfSet(name, u"givenName"_s, user.givenName);
    insertIfSet(name, u"familyName"_s, user.familyName);
    insertIfSet(name, u"formatted"_s, user.formattedName);
    QJsonObject resource{
        {u"schemas"_s, QJsonArray{u"urn:ietf:params:scim:schemas:core:2.0:User"_s}},
        {u"id"_s, core::toText(user.id)},
        {u"userName"_s, user.userName},
        {u"active"_s, user.active},
        {u"meta"_s, metaOf(u"User"_s, user.createdAt, user.updatedAt)}};
    insertIfSet(resource, u"externalId"_s, user.externalId);
    insertIfSet(resource, u"displayName"_s, user.displayName);
    if (!name.isEmpty())
        resource.insert(u"name"_s, name);
    if (!user.email.isEmpty())
        resource.insert(u"emails"_s, QJsonArray{QJsonObject{{u"type"_s, u"work"_s},
                                                            {u"primary"_s, true},
                                                            {u"value"_s, user.email}}});
    return resource;
}

QJsonObject scimResource(const domain::ScimGroup &group)
{
    QJsonObject resource{
        {u"schemas"_s, QJsonArray{u"urn:ietf:params:scim:schemas:core:2.0:Group"_s}},
        {u"id"_s, core::toText(group.id)},
        {u"displayName"_s, group.displayName},
        {u"meta"_s, metaOf(u"Group"_s, group.createdAt, group.updatedAt)}};
    insertIfSet(resource, u"externalId"_s, group.externalId);
    return resource;
}

QJsonObject wantedPartOf(const http::Request &request, const QJsonObject &resource)
{
    const QStringList wanted = attributesIn(request, u"attributes");
    const QStringList excluded = attributesIn(request, u"excludedAttributes");
    QJsonObject part;
    for (auto member = resource.begin(); member != resource.end(); ++member) {
        const QString name = member.key().toLower();
        const bool isAlwaysThere = name == "id"_L1 || name == "schemas"_L1;
        const bool isWanted =
            (wanted.isEmpty() || wanted.contains(name)) && !excluded.contains(name);
        if (isAlwaysThere || isWanted)
            part.insert(member.key(), member.value());
    }
    return part;
}

Response scimResponse(const QJsonObject &object, int status)
{
    return {.status = status,
            .body = QJsonDocument(object).toJson(QJsonDocument::Compact),
            .contentType = "application/scim+json"};
}

Response scimCreated(const QJsonObject &resource)
{
    Response response = scimResponse(resource, 201);
    response.resourceId = resource.value("id"_L1).toString();
    return response;
}

Response scimListResponse(const QJsonArray &resources, qint64 total, qint64 offset)
{
    return scimResponse(
        {{u"schemas"_s, QJsonArray{u"urn:ietf:params:scim:api:messages:2.0:ListResponse"_s}},
         {u"totalResults"_s, total},
         {u"startIndex"_s, offset + 1},
         {u"itemsPerPage"_s, resources.size()},
         {u"Resources"_s, resources}});
}

std::optional<Response> scimError(const http::ShownError &error)
{
    QJsonObject object{{u"schemas"_s, QJsonArray{u"urn:ietf:params:scim:api:messages:2.0:Error"_s}},
                       {u"status"_s, QString::number(error.status)},
                       {u"detail"_s, error.message},
                       {u"error"_s, core::errorCodeName(error.code).toString()},
                       {u"correlation_id"_s, error.requestId}};
    insertIfSet(object, u"scimType"_s, scimTypeOf(error.code));
    return scimResponse(object, error.status);
}

} // namespace sb::handlers
