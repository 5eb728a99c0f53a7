// JSON as the server reads a body, and as an agent changes a secret. The input is a document, and
// after the byte 1 a new value.
#include "agent/providers/bundle.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_schema.h"
#include "shared/codec/json_writer.h"
#include "shared/codec/object_members.h"
#include "tests/fuzz/fuzz.h"

#include <algorithm>
#include <map>
#include <string>

#include <QByteArrayList>
#include <QJsonArray>
#include <QJsonObject>

namespace sb::fuzz {

using namespace Qt::StringLiterals;

namespace {

/// Inside a list or an object, Qt's own comparison tells a large integer from an equal double.
bool isSame(const QJsonValue &one, const QJsonValue &other)
{
    const auto haveSameItems = [](const auto &left, const auto &right) {
        return std::equal(left.begin(), left.end(), right.begin(), right.end(), isSame);
    };
    if (one.isArray() && other.isArray())
        return haveSameItems(one.toArray(), other.toArray());
    if (one.isObject() && other.isObject())
        return one.toObject().keys() == other.toObject().keys() &&
               haveSameItems(one.toObject(), other.toObject());
    return one == other;
}

void checkBody(const QByteArray &text)
{
    // With the keywords that server/openapi/judged_schema.cpp leaves.
    static const codec::JsonSchema schema(R"({"type": "object", "required": ["a"], "properties": {
        "a": {"type": "string"},
        "u": {"type": "string", "format": "uuid", "minLength": 36, "maxLength": 36},
        "n": {"anyOf": [{"type": "integer"}, {"type": "null"}]},
        "l": {"type": "array", "minItems": 1, "items": {"type": "string"}},
        "o": {"type": "object", "additionalProperties": {"type": ["string", "object"]}}},
        "additionalProperties": false})");
    const auto read = codec::JsonDocument::parseObject(text);
    if (!read)
        return;
    const QJsonValue value = read->root().toQJson();
    require(!schema.check(read->root()) || value[u"a"].isString(), "a valid body has its member");
    const auto again = codec::JsonDocument::parse(codec::JsonWriter().json(value).take());
    require(again && isSame(again->root().toQJson(), value), "written JSON reads the same");
    require(codec::membersOf(text).has_value(), "the agent reads what the server reads");
}

std::map<QString, std::string> valuesExcept(const QString &key, const agent::Bundle &bundle)
{
    std::map<QString, std::string> values;
    for (const auto &each : bundle.values({}))
        values[each.key] = each.bytes.view();
    values.erase(key);
    return values;
}

void checkChange(const QByteArray &text, const QByteArray &value)
{
    auto bundle = agent::Bundle::parse(secretOf(text));
    if (!bundle)
        return;
    require(text.contains('\r') || bundle->toJson().view() == charsOf(text),
            "an untouched secret keeps its bytes");
    const QString key = bundle->keys().value(value.size() % 4, u"new"_s);
    const auto others = valuesExcept(key, *bundle);
    if (!bundle->set(key, secretOf(value)))
        return;
    auto written = agent::Bundle::parse(bundle->toJson());
    require(written && written->holds(key, secretOf(value)), "a changed secret has the value");
    require(valuesExcept(key, *written) == others, "a change keeps the other keys");
    (void)written->setAsIn(agent::Bundle(), key);
    const auto removed = agent::Bundle::parse(written->toJson());
    require(removed && !removed->keys().contains(key) && valuesExcept(key, *removed) == others,
            "a removal takes only its key");
}

} // namespace

void checkInput(const QByteArray &input)
{
    const QByteArray text = input.split('\1').first();
    checkBody(text);
    checkChange(text, input.mid(text.size() + 1));
}

} // namespace sb::fuzz
