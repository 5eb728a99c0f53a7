// Generates JSON Schemas for API objects from their field lists (shared/api/field.h). A struct with
// a `schemaName` is described once under that name, and other schemas refer to it.
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"

#include <QJsonArray>
#include <QJsonObject>

namespace sb::openapi {

/// Returns a `$ref` to the named schema in the API description.
[[nodiscard]] QJsonObject schemaRef(const QString &name);
[[nodiscard]] QJsonObject textSchema(api::Limits limits = {});
[[nodiscard]] QJsonObject typeSchema(const QString &type);
/// Returns the schema of a member that a body may have, but that only the server sets.
[[nodiscard]] QJsonObject ignoredMember();
[[nodiscard]] QJsonObject numberSchema(api::Limits limits);
[[nodiscard]] QJsonObject listSchema(const QJsonObject &items, api::Limits limits = {});
[[nodiscard]] QJsonObject timeSchema();
/// Bytes are base64.
[[nodiscard]] QJsonObject bytesSchema();
/// Lists the values of an enum under `x-extensible-enum` instead of `enum`, so that generated
/// clients accept the values that later versions add to a response.
[[nodiscard]] QJsonObject withOpenEnum(QJsonObject schema);

template <api::HasFields Object> [[nodiscard]] QJsonObject responseSchema();

template <typename Value> QJsonObject schemaOf(api::Limits limits = {})
{
    using namespace Qt::StringLiterals;
    if constexpr (api::isOptional<Value>)
        return schemaOf<typename Value::value_type>(limits);
    else if constexpr (std::is_same_v<Value, QUuid>)
        return schemaRef(u"Id"_s);
    else if constexpr (std::is_same_v<Value, core::Timestamp>)
        return timeSchema();
    else if constexpr (std::is_same_v<Value, QByteArray>)
        return bytesSchema();
    else if constexpr (std::is_same_v<Value, bool>)
        return typeSchema(u"boolean"_s);
    else if constexpr (std::is_integral_v<Value>)
        return numberSchema(limits);
    else if constexpr (std::is_same_v<Value, QStringList>)
        return listSchema(textSchema(), limits);
    else if constexpr (std::is_same_v<Value, api::Scope>)
        return schemaRef(u"Scope"_s);
    else if constexpr (std::is_same_v<Value, QJsonObject>)
        return typeSchema(u"object"_s);
    else if constexpr (api::isListOfObjects<Value>)
        return listSchema(schemaOf<typename Value::value_type>());
    else if constexpr (requires { Value::schemaName; })
        return schemaRef(QString(Value::schemaName));
    else if constexpr (api::HasFields<Value>)
        return responseSchema<Value>();
    else if constexpr (api::isOpenEnum<Value>) {
        QJsonArray names;
        for (const auto &[value, name] : enumNames(typename Value::Type{}))
            names.append(name.toString());
        QJsonObject schema = textSchema();
        schema.insert(u"enum"_s, names);
        return schema;
    } else {
        static_assert(std::is_same_v<Value, QString>);
        return textSchema(limits);
    }
}

template <typename... Parts> QJsonObject schemaOfParts(const api::FieldList<Parts...> &parts)
{
    using namespace Qt::StringLiterals;
    QJsonArray required;
    QJsonObject properties;
    api::forEachPart(parts, [&]<typename Part>(const Part &part) {
        const QString name(part.name);
        if constexpr (api::isGroup<Part>) {
            properties.insert(name, schemaOfParts(part.fields));
            required.append(name);
        } else if (part.reading != api::Reading::Never) {
            properties.insert(name, withOpenEnum(schemaOf<typename Part::Type>()));
            if (part.reading == api::Reading::Always)
                required.append(name);
        }
    });
    return {{u"type"_s, u"object"_s}, {u"required"_s, required}, {u"properties"_s, properties}};
}

template <api::HasFields Object> QJsonObject responseSchema()
{
    return schemaOfParts(Object::fields());
}

/// Returns the schema of the body that creates the object. Response-only fields are accepted and
/// ignored.
template <api::HasFields Object> [[nodiscard]] QJsonObject creationSchema()
{
    using namespace Qt::StringLiterals;
    QJsonArray required;
    QJsonObject properties;
    api::forEachField<Object>([&]<typename Field>(const Field &field) {
        const QString name(field.name);
        if (field.isCreatable())
            properties.insert(name, schemaOf<typename Field::Type>(field.limits));
        else if (api::mayBeSentBack<Object> && field.creating == api::Creating::No &&
                 field.reading != api::Reading::Never)
            properties.insert(name, ignoredMember());
        if (field.creating == api::Creating::Required)
            required.append(name);
    });
    return {{u"type"_s, u"object"_s},
            {u"required"_s, required},
            {u"properties"_s, properties},
            {u"additionalProperties"_s, false}};
}

/// Returns the schema of the body that partially updates the object.
template <api::HasFields Object> [[nodiscard]] QJsonObject changeSchema()
{
    using namespace Qt::StringLiterals;
    QJsonArray required;
    QJsonObject properties;
    api::forEachField<Object>([&]<typename Field>(const Field &field) {
        if (field.changing == api::Changing::No)
            return;
        properties.insert(QString(field.name), schemaOf<typename Field::Type>(field.limits));
        if (field.changing == api::Changing::Required)
            required.append(QString(field.name));
    });
    return {{u"type"_s, u"object"_s}, {u"required"_s, required}, {u"properties"_s, properties}};
}

/// Returns the schema of the body that replaces the object. No member is required here, because the
/// service reports absent ones.
template <api::HasFields Object> [[nodiscard]] QJsonObject replacementSchema()
{
    using namespace Qt::StringLiterals;
    QJsonObject properties = changeSchema<Object>().value("properties"_L1).toObject();
    api::forEachField<Object>([&](const auto &field) {
        if (field.changing == api::Changing::No && field.reading != api::Reading::Never)
            properties.insert(QString(field.name), ignoredMember());
    });
    return {{u"type"_s, u"object"_s},
            {u"properties"_s, properties},
            {u"additionalProperties"_s, false}};
}

} // namespace sb::openapi
