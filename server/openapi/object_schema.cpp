#include "server/openapi/object_schema.h"

namespace sb::openapi {

using namespace Qt::StringLiterals;

QJsonObject schemaRef(const QString &name)
{
    return {{u"$ref"_s, QString(u"#/components/schemas/"_s + name)}};
}

QJsonObject ignoredMember()
{
    return {{u"description"_s, u"Ignored."_s}};
}

QJsonObject withOpenEnum(QJsonObject schema)
{
    if (schema.contains("enum"_L1))
        schema.insert(u"x-extensible-enum"_s, schema.take("enum"_L1));
    return schema;
}

QJsonObject typeSchema(const QString &type)
{
    return {{u"type"_s, type}};
}

QJsonObject textSchema(api::Limits limits)
{
    QJsonObject schema = typeSchema(u"string"_s);
    if (limits.min > 0)
        schema.insert(u"minLength"_s, limits.min);
    if (limits.max > 0)
        schema.insert(u"maxLength"_s, limits.max);
    return schema;
}

QJsonObject numberSchema(api::Limits limits)
{
    QJsonObject schema = typeSchema(u"integer"_s);
    if (limits.max > 0) {
        schema.insert(u"minimum"_s, limits.min);
        schema.insert(u"maximum"_s, limits.max);
    }
    return schema;
}

QJsonObject listSchema(const QJsonObject &items, api::Limits limits)
{
    QJsonObject schema{{u"type"_s, u"array"_s}, {u"items"_s, items}};
    if (limits.max > 0)
        schema.insert(u"maxItems"_s, limits.max);
    return schema;
}

QJsonObject timeSchema()
{
    QJsonObject schema = typeSchema(u"string"_s);
    schema.insert(u"format"_s, u"date-time"_s);
    return schema;
}

QJsonObject bytesSchema()
{
    QJsonObject schema = typeSchema(u"string"_s);
    schema.insert(u"contentEncoding"_s, u"base64"_s);
    return schema;
}

} // namespace sb::openapi
