#include "server/identity/scim/scim_description.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

const QString userSchema = QStringLiteral("urn:ietf:params:scim:schemas:core:2.0:User");
const QString groupSchema = QStringLiteral("urn:ietf:params:scim:schemas:core:2.0:Group");

QJsonObject supported(bool isSupported)
{
    return {{u"supported"_s, isSupported}};
}

struct ScimAttribute
{
    QString name = {};
    QString about = {};
    QString type = QStringLiteral("string");
    bool isRequired = false;
    bool isList = false;
    bool isUnique = false;
    bool isExact = false;
    QJsonArray parts = {};
};

QJsonObject described(const ScimAttribute &attribute)
{
    QJsonObject object{{u"name"_s, attribute.name},
                       {u"type"_s, attribute.type},
                       {u"multiValued"_s, attribute.isList},
                       {u"description"_s, attribute.about},
                       {u"required"_s, attribute.isRequired},
                       {u"caseExact"_s, attribute.isExact},
                       {u"mutability"_s, u"readWrite"_s},
                       {u"returned"_s, u"default"_s},
                       {u"uniqueness"_s, attribute.isUnique ? u"server"_s : u"none"_s}};
    if (!attribute.parts.isEmpty())
        object.insert(u"subAttributes"_s, attribute.parts);
    return object;
}

QJsonArray described(const std::vector<ScimAttribute> &attributes)
{
    QJsonArray all;
    for (const ScimAttribute &attribute : attributes)
        all.append(described(attribute));
    return all;
}

QJsonObject schemaOf(const QString &id, const QString &name, const QString &about,
                     const QJsonArray &attributes)
{
    return {{u"schemas"_s, QJsonArray{u"urn:ietf:params:scim:schemas:core:2.0:Schema"_s}},
            {u"id"_s, id},
            {u"name"_s, name},
            {u"description"_s, about},
            {u"attributes"_s, attributes},
            {u"meta"_s, QJsonObject{{u"resourceType"_s, u"Schema"_s}}}};
}

QJsonObject resourceType(const QString &name, const QString &schema, const QString &about)
{
    return {{u"schemas"_s, QJsonArray{u"urn:ietf:params:scim:schemas:core:2.0:ResourceType"_s}},
            {u"id"_s, name},
            {u"name"_s, name},
            {u"endpoint"_s, u'/' + name + u's'},
            {u"description"_s, about},
            {u"schema"_s, schema},
            {u"meta"_s, QJsonObject{{u"resourceType"_s, u"ResourceType"_s}}}};
}

} // namespace

QJsonObject scimServiceConfig()
{
    const QJsonObject bearer{{u"type"_s, u"oauthbearertoken"_s},
                             {u"name"_s, u"SCIM token"_s},
                             {u"description"_s, u"A token from “sbctl scim-token create”."_s},
                             {u"primary"_s, true}};
    return {
        {u"schemas"_s,
         QJsonArray{u"urn:ietf:params:scim:schemas:core:2.0:ServiceProviderConfig"_s}},
        {u"patch"_s, supported(true)},
        {u"bulk"_s,
         QJsonObject{{u"supported"_s, false}, {u"maxOperations"_s, 0}, {u"maxPayloadSize"_s, 0}}},
        {u"filter"_s, QJsonObject{{u"supported"_s, true}, {u"maxResults"_s, maxScimPageSize}}},
        {u"changePassword"_s, supported(false)},
        {u"sort"_s, supported(false)},
        {u"etag"_s, supported(false)},
        {u"authenticationSchemes"_s, QJsonArray{bearer}},
        {u"meta"_s, QJsonObject{{u"resourceType"_s, u"ServiceProviderConfig"_s}}}};
}

QJsonArray scimResourceTypes()
{
    return {resourceType(u"User"_s, userSchema, u"A person with an account."_s),
            resourceType(u"Group"_s, groupSchema, u"A group that can be granted roles."_s)};
}

QJsonArray scimSchemas()
{
    const QString complex = u"complex"_s;
    const QJsonArray name = described({{.name = u"formatted"_s, .about = u"The full name."_s},
                                       {.name = u"givenName"_s, .about = u"The first name."_s},
                                       {.name = u"familyName"_s, .about = u"The last name."_s}});
    const QJsonArray email =
        described({{.name = u"value"_s, .about = u"The email address."_s},
                   {.name = u"type"_s, .about = u"Only “work” is stored."_s},
                   {.name = u"primary"_s, .about = u"Always true."_s, .type = u"boolean"_s}});
    const QJsonArray member =
        described({{.name = u"value"_s, .about = u"The user's ID."_s, .isExact = true}});
    const ScimAttribute externalId{.name = u"externalId"_s,
                                   .about = u"The ID in the identity provider."_s,
                                   .isUnique = true,
                                   .isExact = true};
    const QJsonArray user = described(
        {{.name = u"userName"_s,
          .about = u"The username in the identity provider."_s,
          .isRequired = true,
          .isUnique = true},
         externalId,
         {.name = u"displayName"_s, .about = u"The name that other users see."_s},
         {.name = u"name"_s, .about = u"The parts of the name."_s, .type = complex, .parts = name},
         {.name = u"emails"_s,
          .about = u"The work email address. If omitted, userName must be an email address."_s,
          .type = complex,
          .isList = true,
          .parts = email},
         {.name = u"active"_s,
          .about = u"Set to false to disable the account immediately."_s,
          .type = u"boolean"_s}});
    const QJsonArray group =
        described({{.name = u"displayName"_s,
                    .about = u"The name of the group."_s,
                    .isRequired = true,
                    .isUnique = true},
                   externalId,
                   {.name = u"members"_s,
                    .about = u"Users in the group. Omitted when listing groups."_s,
                    .type = complex,
                    .isList = true,
                    .parts = member}});
    return {schemaOf(userSchema, u"User"_s, u"A person with an account."_s, user),
            schemaOf(groupSchema, u"Group"_s, u"A group that can be granted roles."_s, group)};
}

} // namespace sb::handlers
