#include "shared/codec/json_fault.h"

#include "shared/codec/file_text.h"
#include "shared/codec/wiping_allocator.h"

#include <rapidjson/error/en.h>
#include <rapidjson/reader.h>

namespace sb::codec {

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
    const bool opensLikeJson = QByteArrayView("\"' \t\r\n").contains(text[1]);
    const bool hasColon = text.contains(':');
    return text.endsWith('}') ? opensLikeJson || hasColon : opensLikeJson && hasColon;
}

} // namespace sb::codec
