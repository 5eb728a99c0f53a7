#include "shared/api/value_json.h"

#include <algorithm>
#include <limits>

namespace sb::api {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using codec::ObjectReader;
using codec::TimeFormat;

namespace {

template <typename Value> void keep(Value &value, std::optional<Value> read)
{
    if (read)
        value = std::move(*read);
}

} // namespace

void writeValue(JsonWriter &json, const QString &text, TimeFormat)
{
    json.text(text);
}

void writeValue(JsonWriter &json, const QUuid &id, TimeFormat)
{
    json.utf8(id.toByteArray(QUuid::WithoutBraces));
}

void writeValue(JsonWriter &json, const QByteArray &bytes, TimeFormat)
{
    json.utf8(bytes.toBase64());
}

void writeValue(JsonWriter &json, core::Timestamp time, TimeFormat format)
{
    json.time(time, format);
}

void writeValue(JsonWriter &json, const QStringList &texts, TimeFormat)
{
    json.beginArray();
    for (const QString &text : texts)
        json.text(text);
    json.endArray();
}

void writeValue(JsonWriter &json, const Scope &scope, TimeFormat)
{
    json.beginObject();
    for (const auto &[key, value] : scope)
        json.field(key, value);
    json.endObject();
}

void writeValue(JsonWriter &json, const QJsonObject &object, TimeFormat)
{
    json.json(object);
}

QJsonObject membersWithout(QLatin1StringView secret, const codec::JsonNode &object)
{
    QJsonObject others;
    for (const auto &[name, member] : object.sortedMembers()) {
        if (name != secret)
            others.insert(name, member.toQJson());
    }
    return others;
}

void passOn(ObjectReader &reader, const core::Result<void> &inner)
{
    if (inner)
        return;
    for (const core::ErrorDetail &fault : inner.error().details)
        reader.fault(fault.pointer, fault.detail);
}

void readValue(ObjectReader &reader, const QString &name, QString &value)
{
    keep(value, reader.text(name));
}

void readValue(ObjectReader &reader, const QString &name, QUuid &value)
{
    keep(value, reader.uuid(name));
}

void readValue(ObjectReader &reader, const QString &name, std::optional<QUuid> &value)
{
    if (reader.strictness() == codec::Strictness::Lenient && reader.text(name) == u""_s)
        return;
    if (const auto id = reader.uuid(name))
        value = id;
}

void readValue(ObjectReader &reader, const QString &name, std::optional<QString> &value)
{
    auto text = reader.text(name);
    if (text && (reader.strictness() == codec::Strictness::Strict || !text->isEmpty()))
        value = std::move(text);
}

void readValue(ObjectReader &reader, const QString &name, QByteArray &value)
{
    if (const auto bytes = reader.base64(name))
        value = QByteArray(reinterpret_cast<const char *>(bytes->data()),
                           static_cast<qsizetype>(bytes->size()));
}

void readValue(ObjectReader &reader, const QString &name, bool &value)
{
    keep(value, reader.boolean(name));
}

void readValue(ObjectReader &reader, const QString &name, int &value)
{
    constexpr std::int64_t most = std::numeric_limits<int>::max();
    if (const auto number = reader.integer(name))
        value = static_cast<int>(std::clamp(*number, -most, most));
}

void readValue(ObjectReader &reader, const QString &name, std::int64_t &value)
{
    keep(value, reader.integer(name));
}

void readValue(ObjectReader &reader, const QString &name, core::Timestamp &value)
{
    keep(value, reader.time(name));
}

void readValue(ObjectReader &reader, const QString &name, QStringList &value)
{
    keep(value, reader.textList(name));
}

void readValue(ObjectReader &reader, const QString &name, Scope &value)
{
    const auto object = reader.object(name);
    if (!object)
        return;
    value.clear();
    for (const auto &[key, node] : object->members()) {
        value[key] = node.isString() ? node.toText() : QString();
        if (!node.isString() && reader.strictness() == codec::Strictness::Lenient)
            reader.fault(node.pointer(), u"must be a string"_s);
    }
}

void readValue(ObjectReader &reader, const QString &name, QJsonObject &value)
{
    if (const auto object = reader.object(name))
        value = object->toQJson().toObject();
}

} // namespace sb::api
