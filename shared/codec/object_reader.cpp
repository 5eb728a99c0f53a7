#include "shared/codec/json_reader.h"
#include "shared/core/base64_text.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <QSet>

namespace sb::codec {

using namespace Qt::StringLiterals;
using core::ErrorCode;

ObjectReader::ObjectReader(const JsonNode &object, Strictness strictness)
    : m_object(object), m_strictness(strictness)
{
    if (!object.isObject())
        fault(object.pointer(), u"must be an object"_s);
}

QString ObjectReader::pointerTo(QStringView name) const
{
    return m_object.pointer() + u'/' + name.toString();
}

void ObjectReader::fault(const QString &memberPointer, const QString &detail)
{
    if (m_faults.size() < core::maxValidationErrors)
        m_faults.push_back({memberPointer, detail});
}

void ObjectReader::ignore(std::initializer_list<QStringView> names)
{
    for (const QStringView name : names)
        m_ignored.append(name.toString());
}

bool ObjectReader::has(QStringView name) const
{
    const auto node = m_object.isObject() ? m_object.member(name) : std::nullopt;
    return node && !node->isNull();
}

void ObjectReader::require(QStringView name)
{
    if (!has(name))
        fault(pointerTo(name), u"is required"_s);
}

std::optional<JsonNode> ObjectReader::take(QStringView name)
{
    if (!m_known.contains(name))
        m_known.append(name.toString());
    if (!m_object.isObject())
        return std::nullopt;
    auto node = m_object.member(name);
    // Treat null as absent, because many programs write null for an absent value.
    return node && node->isNull() ? std::nullopt : node;
}

std::optional<JsonNode> ObjectReader::takeIf(QStringView name, bool (JsonNode::*isWanted)() const,
                                             const QString &errorMessage)
{
    auto node = take(name);
    if (node && !((*node).*isWanted)()) {
        fault(pointerTo(name), errorMessage);
        return std::nullopt;
    }
    return node;
}

template <typename T> T ObjectReader::orMissing(QStringView name, const std::optional<T> &read)
{
    // Report only a missing member here. A member of the wrong type has already been reported.
    if (!read && !take(name))
        fault(pointerTo(name), u"is required"_s);
    return read.value_or(T{});
}

std::optional<QString> ObjectReader::text(QStringView name)
{
    const auto node = takeIf(name, &JsonNode::isString, u"must be a string"_s);
    return node.transform(&JsonNode::toText);
}

QString ObjectReader::requiredText(QStringView name)
{
    return orMissing(name, text(name));
}

std::optional<QUuid> ObjectReader::uuid(QStringView name)
{
    const auto node = takeIf(name, &JsonNode::isString, u"must be a UUID"_s);
    if (!node)
        return std::nullopt;
    const auto id = core::uuidFromText(node->toText());
    if (!id)
        fault(pointerTo(name), u"must be a UUID"_s);
    return id;
}

QUuid ObjectReader::requiredUuid(QStringView name)
{
    return orMissing(name, uuid(name));
}

std::optional<std::int64_t> ObjectReader::integer(QStringView name)
{
    const auto node = takeIf(name, &JsonNode::isInteger, u"must be a whole number"_s);
    return node.transform(&JsonNode::toInteger);
}

std::int64_t ObjectReader::requiredInteger(QStringView name)
{
    return orMissing(name, integer(name));
}

std::optional<bool> ObjectReader::boolean(QStringView name)
{
    const auto node = takeIf(name, &JsonNode::isBool, u"must be true or false"_s);
    return node.transform(&JsonNode::toBool);
}

bool ObjectReader::requiredBoolean(QStringView name)
{
    return orMissing(name, boolean(name));
}

std::optional<QStringList> ObjectReader::textList(QStringView name)
{
    const auto node = takeIf(name, &JsonNode::isArray, u"must be a list of strings"_s);
    if (!node)
        return std::nullopt;
    QStringList list;
    for (const JsonNode &item : node->elements()) {
        if (item.isString())
            list.append(item.toText());
        else
            fault(item.pointer(), u"must be a string"_s);
    }
    return list;
}

std::optional<core::Timestamp> ObjectReader::time(QStringView name)
{
    const auto node =
        takeIf(name, &JsonNode::isString, u"must be a timestamp such as 2026-01-31T08:00:00Z"_s);
    if (!node)
        return std::nullopt;
    const auto time = core::timestampFromText(node->toText());
    if (!time)
        fault(pointerTo(name), u"must be a timestamp such as 2026-01-31T08:00:00Z"_s);
    return time;
}

std::optional<core::SecretBytes> ObjectReader::base64(QStringView name)
{
    const auto node = takeIf(name, &JsonNode::isString, u"must be base64"_s);
    if (!node)
        return std::nullopt;
    auto bytes = core::bytesFromBase64(node->utf8());
    if (!bytes)
        fault(pointerTo(name), u"must be base64"_s);
    return bytes;
}

std::optional<core::SecretBytes> ObjectReader::secret(QStringView name)
{
    const auto node = takeIf(name, &JsonNode::isString, u"must be a string"_s);
    return node.transform(&JsonNode::toSecret);
}

std::optional<JsonNode> ObjectReader::object(QStringView name)
{
    return takeIf(name, &JsonNode::isObject, u"must be an object"_s);
}

std::optional<JsonNode> ObjectReader::array(QStringView name)
{
    return takeIf(name, &JsonNode::isArray, u"must be a list"_s);
}

core::Result<void> ObjectReader::finish()
{
    if (m_strictness == Strictness::Strict && m_object.isObject()) {
        // Use a set, because a caller may ignore every member that was sent, so the list can be
        // long.
        const QSet<QString> ignored(m_ignored.cbegin(), m_ignored.cend());
        for (const auto &[name, node] : m_object.members()) {
            if (m_faults.size() >= core::maxValidationErrors)
                break;
            if (!m_known.contains(name) && !ignored.contains(name))
                fault(node.pointer(), core::unknownWord(u"member", name, m_known));
        }
    }
    if (m_faults.empty())
        return m_object.fitsSchema();
    return core::failure(core::Error{.code = ErrorCode::InvalidField,
                                     .message = core::sentencesOf(m_faults),
                                     .details = m_faults});
}

} // namespace sb::codec
