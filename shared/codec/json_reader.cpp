#include "shared/codec/json_reader.h"

#include "shared/codec/file_text.h"
#include "shared/codec/json_scan.h"
#include "shared/codec/json_schema.h"
#include "shared/codec/json_tree.h"
#include "shared/core/json_pointer.h"
#include "shared/core/system.h"

#include <algorithm>
#include <rapidjson/error/en.h>

#include <QJsonArray>
#include <QJsonObject>
#include <QSet>

namespace sb::codec {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

/// Holds the memory pool. It's a base class so that the pool is constructed before the tree and
/// destroyed after it.
struct JsonTreeMemory
{
    /// Size the chunks to the text. RapidJSON's default is 64 KiB, all of which would have to be
    /// wiped even for the shortest text.
    explicit JsonTreeMemory(qsizetype textSize)
        : pool(static_cast<std::size_t>(std::clamp<qsizetype>(3 * textSize, 512, 65'536)))
    {}

    JsonPool pool;
};

/// We convert numbers ourselves, because rapidjson reads 0e40 as -2.4e229 in full-precision mode,
/// and loses digits otherwise.
struct JsonDocument::Tree : JsonTreeMemory, JsonTree
{
    explicit Tree(qsizetype textSize) : JsonTreeMemory(textSize), JsonTree(&pool) {}

    rapidjson::ParseResult parse(QByteArrayView utf8)
    {
        rapidjson::ParseResult result;
        const auto read = [&](JsonTree &) {
            constexpr unsigned flags =
                rapidjson::kParseValidateEncodingFlag | rapidjson::kParseNumbersAsStringsFlag;
            rapidjson::GenericReader<rapidjson::UTF8<>, rapidjson::UTF8<>, WipingAllocator> reader;
            rapidjson::MemoryStream bytes(utf8.data(), static_cast<std::size_t>(utf8.size()));
            result = reader.Parse<flags>(bytes, *this);
            if (result.Code() == rapidjson::kParseErrorTermination)
                result.Set(rapidjson::kParseErrorNumberTooBig, result.Offset());
            return !result.IsError();
        };
        Populate(read);
        return result;
    }

    /// Called by the reader.
    bool RawNumber(const char *text, rapidjson::SizeType size, bool)
    {
        const QByteArrayView number(text, static_cast<qsizetype>(size));
        bool fits = false;
        if (const qlonglong whole = number.toLongLong(&fits); fits)
            return Int64(whole);
        if (const qulonglong whole = number.toULongLong(&fits); fits)
            return Uint64(whole);
        // We can't use std::from_chars, because on macOS it parses doubles only since version 26.
        const double value = number.toDouble(&fits);
        return fits && Double(value);
    }
};

namespace {

using Value = JsonTreeValue;

const Value &valueOf(const void *value)
{
    return *static_cast<const Value *>(value);
}

std::string_view textOf(const Value &value)
{
    return {value.GetString(), value.GetStringLength()};
}

QString qtextOf(const Value &value)
{
    return textFromUtf8(textOf(value));
}

/// Finds the string errors that rapidjson lets through: U+0000, and an escaped lone low surrogate.
/// rapidjson decodes the latter to the bytes ED B0..BF, which are invalid UTF-8.
const char *faultIn(std::string_view text)
{
    if (text.contains('\0'))
        return "A string contains U+0000.";
    for (std::size_t at = text.find('\xED'); at != std::string_view::npos;
         at = text.find('\xED', at + 1)) {
        if (at + 1 < text.size() && static_cast<unsigned char>(text[at + 1]) >= 0xA0)
            return "A string contains an unpaired surrogate.";
    }
    return nullptr;
}

/// Searches a tree for invalid strings and duplicate names. The recursion is safe because
/// validateShape() has limited the depth.
const char *faultIn(const Value &value)
{
    if (value.IsString())
        return faultIn(textOf(value));
    if (value.IsArray()) {
        for (const Value &item : value.GetArray()) {
            if (const char *fault = faultIn(item))
                return fault;
        }
    } else if (value.IsObject()) {
        QSet<QByteArray> names;
        for (const auto &member : value.GetObject()) {
            const std::string_view name = textOf(member.name);
            if (const char *fault = faultIn(name))
                return fault;
            const QByteArray key(name.data(), static_cast<qsizetype>(name.size()));
            if (names.contains(key))
                return "An object contains a duplicate key.";
            names.insert(key);
            if (const char *fault = faultIn(member.value))
                return fault;
        }
    }
    return nullptr;
}

core::Failure invalidJson(const char *why)
{
    return failure(ErrorCode::InvalidJson, u"Invalid JSON. "_s + QLatin1StringView(why));
}

} // namespace

JsonDocument::JsonDocument(std::unique_ptr<Tree> tree) : m_tree(std::move(tree))
{}

JsonDocument::JsonDocument(JsonDocument &&) noexcept = default;
JsonDocument &JsonDocument::operator=(JsonDocument &&) noexcept = default;
JsonDocument::~JsonDocument() = default;

Result<JsonDocument> JsonDocument::parse(QByteArrayView utf8, qsizetype maxValues)
{
    if (const char *fault = validateShape(utf8, maxValues))
        return invalidJson(fault);
    auto tree = std::make_unique<Tree>(utf8.size());
    if (const auto parsed = tree->parse(utf8); parsed.IsError()) {
        const bool isEncoding = parsed.Code() == rapidjson::kParseErrorStringInvalidEncoding;
        return failure(
            ErrorCode::InvalidJson,
            u"Invalid JSON at byte %1: %2"_s.arg(
                QString::number(parsed.Offset()),
                QLatin1StringView(isEncoding ? "The text is not valid UTF-8."
                                             : rapidjson::GetParseError_En(parsed.Code()))));
    }
    if (const char *fault = faultIn(*tree))
        return invalidJson(fault);
    return JsonDocument(std::move(tree));
}

Result<JsonDocument> JsonDocument::parseObject(QByteArrayView utf8, qsizetype maxValues)
{
    auto document = parse(utf8, maxValues);
    if (document && !document->root().isObject())
        return invalidJson("It must be an object.");
    return document;
}

JsonNode JsonDocument::root() const
{
    JsonNode root(static_cast<const Value *>(m_tree.get()));
    root.m_schema = m_schema;
    return root;
}

Result<void> JsonNode::fitsSchema() const
{
    // Skip the check on macOS, where json_schema.cpp isn't built and so no schema can exist.
    if constexpr (!core::isMacOs) {
        if (m_schema)
            return m_schema->check(*this);
    }
    return {};
}

bool JsonNode::isNull() const
{
    return valueOf(m_value).IsNull();
}

bool JsonNode::isObject() const
{
    return valueOf(m_value).IsObject();
}

bool JsonNode::isArray() const
{
    return valueOf(m_value).IsArray();
}

bool JsonNode::isString() const
{
    return valueOf(m_value).IsString();
}

bool JsonNode::isBool() const
{
    return valueOf(m_value).IsBool();
}

bool JsonNode::isInteger() const
{
    return valueOf(m_value).IsInt64();
}

QString JsonNode::toText() const
{
    return qtextOf(valueOf(m_value));
}

core::SecretBytes JsonNode::toSecret() const
{
    return core::SecretBytes::copyOf(textOf(valueOf(m_value)));
}

std::string_view JsonNode::utf8() const
{
    return textOf(valueOf(m_value));
}

std::int64_t JsonNode::toInteger() const
{
    return valueOf(m_value).GetInt64();
}

bool JsonNode::toBool() const
{
    return valueOf(m_value).GetBool();
}

std::vector<std::pair<QString, JsonNode>> JsonNode::members() const
{
    const auto parent = std::make_shared<const JsonNode>(*this);
    std::vector<std::pair<QString, JsonNode>> all;
    all.reserve(valueOf(m_value).MemberCount());
    for (const auto &member : valueOf(m_value).GetObject())
        all.emplace_back(qtextOf(member.name), JsonNode(&member.value, parent, std::ssize(all)));
    return all;
}

std::vector<std::pair<QString, JsonNode>> JsonNode::sortedMembers() const
{
    auto all = members();
    std::sort(all.begin(), all.end(),
              [](const auto &left, const auto &right) { return left.first < right.first; });
    return all;
}

std::vector<JsonNode> JsonNode::elements() const
{
    const auto parent = std::make_shared<const JsonNode>(*this);
    std::vector<JsonNode> all;
    all.reserve(valueOf(m_value).Size());
    for (const Value &item : valueOf(m_value).GetArray())
        all.push_back(JsonNode(&item, parent, std::ssize(all)));
    return all;
}

std::optional<JsonNode> JsonNode::member(QStringView name) const
{
    const QByteArray key = name.toUtf8();
    const auto &object = valueOf(m_value).GetObject();
    const auto found = object.FindMember(
        Value(rapidjson::StringRef(key.constData(), static_cast<rapidjson::SizeType>(key.size()))));
    if (found == object.MemberEnd())
        return std::nullopt;
    return JsonNode(&found->value, std::make_shared<const JsonNode>(*this),
                    found - object.MemberBegin());
}

QString JsonNode::pointer() const
{
    if (!m_parent)
        return {};
    const Value &parent = valueOf(m_parent->m_value);
    return core::jsonPointer(m_parent->pointer(),
                             parent.IsArray() ? QString::number(m_index)
                                              : qtextOf(parent.MemberBegin()[m_index].name));
}

QJsonValue JsonNode::toQJson() const
{
    const Value &value = valueOf(m_value);
    if (value.IsObject()) {
        QJsonObject object;
        for (const auto &[name, node] : sortedMembers())
            object.insert(name, node.toQJson());
        return object;
    }
    if (value.IsArray()) {
        QJsonArray array;
        for (const JsonNode &node : elements())
            array.append(node.toQJson());
        return array;
    }
    if (value.IsString())
        return qtextOf(value);
    if (value.IsBool())
        return value.GetBool();
    if (value.IsInt64())
        return static_cast<qint64>(value.GetInt64());
    if (value.IsNumber())
        return value.GetDouble();
    return QJsonValue::Null;
}

} // namespace sb::codec
