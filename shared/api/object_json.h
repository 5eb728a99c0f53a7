// Converts API objects to and from JSON, based on their field lists (field.h).
#pragma once

#include "shared/api/value_json.h"

namespace sb::api {

template <typename Object, typename... Parts>
void writeParts(codec::JsonWriter &json, const Object &object, const FieldList<Parts...> &parts)
{
    forEachPart(parts, [&]<typename Part>(const Part &part) {
        if constexpr (isGroup<Part>) {
            json.key(part.name).beginObject();
            writeParts(json, object, part.fields);
            json.endObject();
        } else {
            const auto &value = object.*part.member;
            if (part.reading == Reading::Never ||
                (part.reading == Reading::IfSet && isEmpty(value)))
                return;
            json.key(part.name);
            writeValue(json, value, part.time);
        }
    });
}

/// Writes the members that appear in responses. The caller opens and closes the JSON object and may
/// add more.
template <HasFields Object> void writeFields(codec::JsonWriter &json, const Object &object)
{
    writeParts(json, object, fieldsOf<Object>);
}

/// Writes the object as it appears in responses.
template <HasFields Object> void writeObject(codec::JsonWriter &json, const Object &object)
{
    json.beginObject();
    writeFields(json, object);
    json.endObject();
}

/// Writes the members of a body that creates the object. The caller opens and closes the JSON
/// object and may add more.
template <HasFields Object> void writeNewFields(codec::JsonWriter &json, const Object &object)
{
    forEachField<Object>([&](const auto &field) {
        const auto &value = object.*field.member;
        if (!field.isCreatable() || (field.creating == Creating::Optional && isEmpty(value)))
            return;
        json.key(field.name);
        writeValue(json, value, field.time);
    });
}

/// Returns the request body for creating the object.
template <HasFields Object> QByteArray creationBody(const Object &object)
{
    codec::JsonWriter json;
    json.beginObject();
    writeNewFields(json, object);
    json.endObject();
    return json.take();
}

/// Returns the request body for changing or replacing the object.
template <HasFields Object> QByteArray changeBody(const Object &object)
{
    codec::JsonWriter json;
    json.beginObject();
    forEachField<Object>([&](const auto &field) {
        const auto &value = object.*field.member;
        if (field.changing == Changing::No ||
            (field.changing == Changing::Optional && isEmpty(value)))
            return;
        json.key(field.name);
        writeValue(json, value, field.time);
    });
    json.endObject();
    return json.take();
}

template <typename Object, typename... Parts>
void readParts(codec::ObjectReader &reader, Object &object, const FieldList<Parts...> &parts)
{
    forEachPart(parts, [&]<typename Part>(const Part &part) {
        if constexpr (isGroup<Part>) {
            const auto node = reader.object(QString(part.name));
            if (!node)
                return;
            codec::ObjectReader inner(*node, codec::Strictness::Lenient);
            readParts(inner, object, part.fields);
            passOn(reader, inner.finish());
        } else if (part.reading != Reading::Never) {
            readValue(reader, part.name, object.*part.member);
        }
    });
}

template <typename First, typename... Parts>
constexpr QLatin1StringView nameOfFirst(const FieldList<First, Parts...> &parts)
{
    return parts.apply([](const First &first, const Parts &...) { return first.name; });
}

/// Parses an object from a server response. Other server versions may omit or add fields, so only
/// the first field, which identifies the object, is required. The raw JSON is kept in `source` for
/// display, without the `secretMember`.
template <HasFields Object> core::Result<Object> objectFrom(const codec::JsonNode &node)
{
    codec::ObjectReader reader(node, codec::Strictness::Lenient);
    Object object;
    readParts(reader, object, fieldsOf<Object>);
    reader.require(QString(nameOfFirst(fieldsOf<Object>)));
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    if constexpr (requires { Object::secretMember; })
        object.source = membersWithout(Object::secretMember, node);
    else if constexpr (requires { object.source; })
        object.source = node.toQJson().toObject();
    return object;
}

/// Reads the fields that can be set when creating the object. The caller may read more members, and
/// must then finish `reader`.
template <HasFields Object> Object newFieldsFrom(codec::ObjectReader &reader)
{
    Object object;
    forEachField<Object>([&](const auto &field) {
        const QString name(field.name);
        if (field.isCreatable())
            readValue(reader, name, object.*field.member);
        else if (mayBeSentBack<Object> && field.creating == Creating::No &&
                 field.reading != Reading::Never)
            reader.ignore({name});
        if (field.creating == Creating::Required)
            reader.require(name);
    });
    return object;
}

/// Reads the body that creates an object.
template <HasFields Object> core::Result<Object> newObjectFrom(const codec::JsonNode &body)
{
    codec::ObjectReader reader(body);
    Object object = newFieldsFrom<Object>(reader);
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    return object;
}

/// Reads the fields that a client may change. Response-only fields are ignored, so that a client
/// can send back an object that it received.
template <HasFields Object> Object changedFieldsFrom(codec::ObjectReader &reader)
{
    Object object;
    forEachField<Object>([&](const auto &field) {
        const QString name(field.name);
        if (field.changing != Changing::No)
            readValue(reader, name, object.*field.member);
        else if (field.reading != Reading::Never)
            reader.ignore({name});
    });
    return object;
}

/// Returns the names of the fields that are required when changing the object.
template <HasFields Object> QStringList requiredToChange()
{
    QStringList names;
    forEachField<Object>([&](const auto &field) {
        if (field.changing == Changing::Required)
            names.append(field.name);
    });
    return names;
}

/// Reads the body that changes part of an object, such as a role's permissions. All other members
/// are ignored, even unknown ones.
template <HasFields Object> core::Result<Object> changeFrom(const codec::JsonNode &body)
{
    codec::ObjectReader reader(body);
    for (const auto &[name, member] : body.members())
        reader.ignore({name});
    Object object = changedFieldsFrom<Object>(reader);
    for (const QString &name : requiredToChange<Object>())
        reader.require(name);
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    return object;
}

/// Checks that the body has all `required` members. Fails with 422 invalid_value and one detail for
/// each member that is absent or null.
[[nodiscard]] core::Result<void> checkIsWhole(const codec::JsonNode &body,
                                              const QStringList &required);

/// Reads the body that replaces an object. Fails with 422 if a required member is missing.
template <HasFields Object> core::Result<Object> replacementFrom(const codec::JsonNode &body)
{
    codec::ObjectReader reader(body);
    Object object = changedFieldsFrom<Object>(reader);
    if (const auto read = reader.finish(); !read)
        return core::failure(read);
    if (const auto whole = checkIsWhole(body, requiredToChange<Object>()); !whole)
        return core::failure(whole);
    return object;
}

} // namespace sb::api
