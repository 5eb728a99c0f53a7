// JSON conversion for each type that a field may have (value_kinds.h).
#pragma once

#include "shared/api/enum_names.h"
#include "shared/api/value_kinds.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"

namespace sb::api {

template <HasFields Object> void writeObject(codec::JsonWriter &json, const Object &object);
template <HasFields Object> core::Result<Object> objectFrom(const codec::JsonNode &node);
template <HasFields Object> core::Result<Object> newObjectFrom(const codec::JsonNode &body);

void writeValue(codec::JsonWriter &json, const QString &text, codec::TimeFormat);
void writeValue(codec::JsonWriter &json, const QUuid &id, codec::TimeFormat);
/// Bytes are base64.
void writeValue(codec::JsonWriter &json, const QByteArray &bytes, codec::TimeFormat);
void writeValue(codec::JsonWriter &json, core::Timestamp time, codec::TimeFormat format);
void writeValue(codec::JsonWriter &json, const QStringList &texts, codec::TimeFormat);
void writeValue(codec::JsonWriter &json, const Scope &scope, codec::TimeFormat);
void writeValue(codec::JsonWriter &json, const QJsonObject &object, codec::TimeFormat);

void writeValue(codec::JsonWriter &json, std::integral auto number, codec::TimeFormat)
{
    if constexpr (std::same_as<decltype(number), bool>)
        json.boolean(number);
    else
        json.integer(number);
}

template <typename Enum>
void writeValue(codec::JsonWriter &json, const OpenEnum<Enum> &value, codec::TimeFormat)
{
    json.text(value.text());
}

void writeValue(codec::JsonWriter &json, const HasFields auto &object, codec::TimeFormat)
{
    writeObject(json, object);
}

template <HasFields Object>
void writeValue(codec::JsonWriter &json, const std::vector<Object> &objects, codec::TimeFormat)
{
    json.beginArray();
    for (const Object &object : objects)
        writeObject(json, object);
    json.endArray();
}

/// An unset string or ID is written as an empty string, and any other unset value as null.
template <typename Value>
void writeValue(codec::JsonWriter &json, const std::optional<Value> &value,
                codec::TimeFormat format)
{
    if (value)
        writeValue(json, *value, format);
    else if constexpr (std::is_same_v<Value, QString> || std::is_same_v<Value, QUuid>)
        json.text(u"");
    else
        json.null();
}

/// Returns all members except `secret`, which is never even copied.
[[nodiscard]] QJsonObject membersWithout(QLatin1StringView secret, const codec::JsonNode &object);

// Each `readValue` leaves `value` unchanged if the member is absent. If the member has the wrong
// type, the reader records an error.

void readValue(codec::ObjectReader &reader, const QString &name, QString &value);
void readValue(codec::ObjectReader &reader, const QString &name, QUuid &value);
void readValue(codec::ObjectReader &reader, const QString &name, QByteArray &value);
void readValue(codec::ObjectReader &reader, const QString &name, bool &value);
/// Clamps numbers that don't fit in an int. This is safe because no validation rule accepts numbers
/// that large.
void readValue(codec::ObjectReader &reader, const QString &name, int &value);
void readValue(codec::ObjectReader &reader, const QString &name, std::int64_t &value);
void readValue(codec::ObjectReader &reader, const QString &name, core::Timestamp &value);
void readValue(codec::ObjectReader &reader, const QString &name, QStringList &value);
/// A strict reader turns a non-string value into a null QString, which services then reject.
void readValue(codec::ObjectReader &reader, const QString &name, Scope &value);
void readValue(codec::ObjectReader &reader, const QString &name, QJsonObject &value);

/// Accepts any name. Services reject names that they don't know.
template <typename Enum>
void readValue(codec::ObjectReader &reader, const QString &name, OpenEnum<Enum> &value)
{
    if (const auto text = reader.text(name))
        value = OpenEnum<Enum>::fromText(*text);
}

/// Adds the errors from a nested object to `reader`.
void passOn(codec::ObjectReader &reader, const core::Result<void> &inner);

/// Parses the nested object at `node`, and records any errors in `reader`. In a request body, the
/// object may only have its creatable fields.
template <HasFields Object>
std::optional<Object> partFrom(codec::ObjectReader &reader, const codec::JsonNode &node)
{
    auto part = reader.strictness() == codec::Strictness::Strict ? newObjectFrom<Object>(node)
                                                                 : objectFrom<Object>(node);
    if (part)
        return std::move(*part);
    passOn(reader, core::failure(part));
    return std::nullopt;
}

template <HasFields Object>
void readValue(codec::ObjectReader &reader, const QString &name, Object &value)
{
    if (const auto node = reader.object(name)) {
        if (auto part = partFrom<Object>(reader, *node))
            value = std::move(*part);
    }
}

template <HasFields Object>
void readValue(codec::ObjectReader &reader, const QString &name, std::vector<Object> &value)
{
    const auto list = reader.array(name);
    if (!list)
        return;
    value.clear();
    for (const codec::JsonNode &element : list->elements()) {
        if (auto item = partFrom<Object>(reader, element))
            value.push_back(std::move(*item));
    }
}

// A response may use an empty string for an unset ID or string.

void readValue(codec::ObjectReader &reader, const QString &name, std::optional<QUuid> &value);
void readValue(codec::ObjectReader &reader, const QString &name, std::optional<QString> &value);

template <typename Value>
void readValue(codec::ObjectReader &reader, const QString &name, std::optional<Value> &value)
{
    if (!reader.has(name)) {
        // The member may be present but null. Mark it as read, because a strict reader rejects
        // unread members.
        reader.ignore({name});
        return;
    }
    value.emplace();
    readValue(reader, name, *value);
}

} // namespace sb::api
