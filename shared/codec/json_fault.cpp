#include "shared/codec/json_fault.h"

#include "shared/codec/file_text.h"
#include "shared/codec/wiping_allocator.h"

#include <algorithm>
#include <rapidjson/error/en.h>
#include <rapidjson/reader.h>

namespace sb::codec {

namespace {

/// Recognizes other languages that start with a brace: format strings like `{level}: {message}`,
/// and queries or templates like `{job=~"a:b"}` and `{% if a %}b:c{% endif %}`.
bool isOtherBraceSyntax(QByteArrayView text)
{
    const QByteArrayView content = text.sliced(1).trimmed();
    if (content.startsWith('"') || content.startsWith('\''))
        return false;
    // An object's first brace stays open until its end.
    int depth = 1;
    for (const char each : content) {
        if (depth == 0)
            return true;
        depth += each == '{' ? 1 : each == '}' ? -1 : 0;
    }
    if (content.contains("\":") || content.contains("':"))
        return false;
    // Without any quoted name, it must at least start with a bare one.
    const QByteArrayView name =
        content.first(std::max<qsizetype>(content.indexOf(':'), 0)).trimmed();
    return name.isEmpty() || std::ranges::any_of(name, [](char each) {
               return QByteArrayView(" \t\r\n={%,(").contains(each);
           });
}

} // namespace

QString validateJson(std::string_view utf8)
{
    constexpr unsigned flags = rapidjson::kParseValidateEncodingFlag |
                               rapidjson::kParseNumbersAsStringsFlag |
                               rapidjson::kParseIterativeFlag;
    rapidjson::GenericReader<rapidjson::UTF8<>, rapidjson::UTF8<>, WipingAllocator> reader;
    rapidjson::MemoryStream bytes(utf8.data(), utf8.size());
    rapidjson::BaseReaderHandler<> nobody;
    const rapidjson::ParseResult parsed = reader.Parse<flags>(bytes, nobody);
    if (!parsed.IsError())
        return {};
    return positionIn(utf8, parsed.Offset()) + QStringLiteral(": ") +
           QLatin1StringView(rapidjson::GetParseError_En(parsed.Code()));
}

bool looksLikeJsonObject(QByteArrayView text)
{
    text = text.trimmed();
    if (text.size() < 2 || text[0] != '{' || text[1] == '{')
        return false;
    if (isOtherBraceSyntax(text))
        return false;
    const bool opensLikeJson = QByteArrayView("\"' \t\r\n").contains(text[1]);
    const bool hasColon = text.contains(':');
    return text.endsWith('}') ? opensLikeJson || hasColon : opensLikeJson && hasColon;
}

} // namespace sb::codec
