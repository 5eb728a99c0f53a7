#include "server/openapi/judged_schema.h"

#include <QJsonArray>

namespace sb::openapi {

using namespace Qt::StringLiterals;

namespace {

QJsonObject orNull(const QJsonObject &schema)
{
    return {{u"anyOf"_s, QJsonArray{schema, QJsonObject{{u"type"_s, u"null"_s}}}}};
}

QJsonObject judgedMembers(const QJsonObject &properties, const QJsonArray &required)
{
    QJsonObject members;
    for (auto member = properties.begin(); member != properties.end(); ++member) {
        const QJsonObject schema = judgedSchema(member.value().toObject());
        members.insert(member.key(), required.contains(member.key()) ? schema : orNull(schema));
    }
    return members;
}

} // namespace

QJsonObject judgedSchema(const QJsonObject &schema)
{
    QJsonObject judged = schema;
    // Generated clients treat a union type as untyped, so the description uses `x-or-object`
    // instead. The service validates the object's content.
    if (judged.take("x-or-object"_L1).toBool())
        judged.insert(u"type"_s, QJsonArray{schema.value("type"_L1), u"object"_s});
    for (const QString &limit : {u"enum"_s, u"minimum"_s, u"maximum"_s, u"maxItems"_s, u"pattern"_s,
                                 u"examples"_s, u"description"_s})
        judged.remove(limit);
    // The format of an id is checked as part of its type.
    if (schema.value("format"_L1) != "uuid"_L1) {
        for (const QString &limit : {u"minLength"_s, u"maxLength"_s, u"format"_s})
            judged.remove(limit);
    }
    for (const QString &inner : {u"items"_s, u"additionalProperties"_s}) {
        if (schema.value(inner).isObject())
            judged.insert(inner, judgedSchema(schema.value(inner).toObject()));
    }
    // Members listed in `x-ignored` aren't published as properties, because generated code can't
    // use their names. Add them back here.
    QJsonObject members = schema.value("properties"_L1).toObject();
    for (const QJsonValue name : judged.take("x-ignored"_L1).toArray())
        members.insert(name.toString(), QJsonObject());
    if (!members.isEmpty())
        judged.insert(u"properties"_s,
                      judgedMembers(members, schema.value("required"_L1).toArray()));
    if (schema.contains("components"_L1)) {
        QJsonObject named = schema.value("components"_L1)["schemas"_L1].toObject();
        for (const QString &name : named.keys())
            named.insert(name, judgedSchema(named.value(name).toObject()));
        judged.insert(u"components"_s, QJsonObject{{u"schemas"_s, named}});
    }
    return judged;
}

} // namespace sb::openapi
