#include "shared/codec/object_members.h"

#include "shared/codec/file_text.h"
#include "shared/codec/json_writer.h"
#include "shared/codec/wiping_allocator.h"

#include <rapidjson/error/en.h>
#include <rapidjson/reader.h>
#include <rapidjson/stringbuffer.h>
#include <rapidjson/writer.h>

#include <QSet>

namespace sb::codec {

using namespace Qt::StringLiterals;
using core::SecretBytes;

namespace {

using Buffer = rapidjson::GenericStringBuffer<rapidjson::UTF8<>, WipingAllocator>;
/// This writer rejects lone surrogates, which the reader lets through.
using StrictWriter = rapidjson::Writer<Buffer, rapidjson::UTF8<>, rapidjson::UTF8<>,
                                       WipingAllocator, rapidjson::kWriteValidateEncodingFlag>;
using Reader = rapidjson::GenericReader<rapidjson::UTF8<>, rapidjson::UTF8<>, WipingAllocator>;

std::string_view viewOf(const char *text, rapidjson::SizeType size)
{
    return {text, size};
}

SecretBytes takeFrom(QByteArray bytes)
{
    return SecretBytes::takeFrom(bytes);
}

/// Writes each member of the outermost object to a separate buffer.
class Splitter : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, Splitter>
{
public:
    bool Null()
    {
        return value([](StrictWriter &writer) { return writer.Null(); });
    }

    bool Bool(bool flag)
    {
        return value([&](StrictWriter &writer) { return writer.Bool(flag); });
    }

    /// Called for each number, with its original digits.
    bool RawNumber(const char *text, rapidjson::SizeType size, bool)
    {
        return value([&](StrictWriter &writer) {
            return writer.RawValue(text, size, rapidjson::kNumberType);
        });
    }

    bool String(const char *text, rapidjson::SizeType size, bool)
    {
        if (m_depth == 1)
            m_text = SecretBytes::copyOf(viewOf(text, size));
        return value([&](StrictWriter &writer) { return writer.String(text, size); });
    }

    bool Key(const char *text, rapidjson::SizeType size, bool)
    {
        if (m_depth > 1)
            return m_writer->Key(text, size);
        m_name = textFromUtf8(viewOf(text, size));
        if (m_name->toUtf8() != QByteArrayView(text, static_cast<qsizetype>(size)))
            return false;
        m_buffer = std::make_unique<Buffer>();
        m_writer = std::make_unique<StrictWriter>(*m_buffer);
        return true;
    }

    bool StartObject() { return ++m_depth == 1 || m_writer->StartObject(); }

    bool EndObject(rapidjson::SizeType) { return --m_depth == 0 || ended(m_writer->EndObject()); }

    bool StartArray()
    {
        if (m_depth++ == 0)
            return false;
        return m_writer->StartArray();
    }

    bool EndArray(rapidjson::SizeType)
    {
        --m_depth;
        return ended(m_writer->EndArray());
    }

    [[nodiscard]] bool isInObject() const { return m_name.has_value(); }

    std::vector<ObjectMember> members;

private:
    /// Returns false for a value outside of an object.
    template <typename Write> bool value(Write write)
    {
        return m_writer && ended(write(*m_writer));
    }

    bool ended(bool isWritten)
    {
        if (m_depth == 1) {
            members.push_back({.name = *m_name,
                               .json = SecretBytes::copyOf(
                                   std::string_view(m_buffer->GetString(), m_buffer->GetSize())),
                               .text = std::exchange(m_text, std::nullopt)});
        }
        return isWritten;
    }

    int m_depth = 0;
    /// Name of the current member. Unset before the first one.
    std::optional<QString> m_name;
    std::optional<SecretBytes> m_text;
    std::unique_ptr<Buffer> m_buffer;
    std::unique_ptr<StrictWriter> m_writer;
};

} // namespace

core::Result<std::vector<ObjectMember>> membersOf(QByteArrayView utf8)
{
    constexpr unsigned flags = rapidjson::kParseNumbersAsStringsFlag |
                               rapidjson::kParseValidateEncodingFlag |
                               rapidjson::kParseIterativeFlag;
    const auto refused = [](const QString &why) {
        return core::failure(core::ErrorCode::InvalidJson, why);
    };
    Reader reader;
    const auto size = static_cast<std::size_t>(utf8.size());
    rapidjson::MemoryStream bytes(utf8.data(), size);
    Splitter splitter;
    const rapidjson::ParseResult parsed = reader.Parse<flags>(bytes, splitter);
    const bool isStopped = parsed.Code() == rapidjson::kParseErrorTermination;
    if (isStopped && !splitter.isInObject())
        return refused(u"not a JSON object"_s);
    if (!parsed)
        return refused(positionIn({utf8.data(), size}, parsed.Offset()) + u": "_s +
                       QLatin1StringView(isStopped ? "incomplete character in a string"
                                                   : rapidjson::GetParseError_En(parsed.Code())));
    // Reject duplicate names, because it would be unclear which member applies.
    QSet<QString> names;
    for (const ObjectMember &member : splitter.members)
        names.insert(member.name);
    if (names.size() != static_cast<qsizetype>(splitter.members.size()))
        return refused(u"duplicate key"_s);
    return std::move(splitter.members);
}

SecretBytes objectFrom(const std::vector<ObjectMember> &members)
{
    JsonWriter json;
    json.beginObject();
    for (const ObjectMember &member : members)
        json.key(member.name)
            .raw(QByteArrayView(member.json.data(), static_cast<qsizetype>(member.json.size())));
    json.endObject();
    return takeFrom(json.take());
}

ObjectMember textMember(const QString &name, const SecretBytes &utf8)
{
    JsonWriter json;
    json.utf8(QByteArrayView(utf8.data(), static_cast<qsizetype>(utf8.size())));
    return {.name = name, .json = takeFrom(json.take()), .text = utf8.clone()};
}

} // namespace sb::codec
