#include "shared/api/typed_value.h"

#include "shared/api/store_rules.h"
#include "shared/codec/object_members.h"

#include <algorithm>

namespace sb::api {

using core::SecretBytes;

ValueType typeOfJson(std::string_view json)
{
    switch (json.front()) {
    case '"':
        return ValueType::String;
    case 't':
    case 'f':
        return ValueType::Boolean;
    case 'n':
        return ValueType::Null;
    case '[':
        return ValueType::Array;
    case '{':
        return ValueType::Object;
    default:
        return ValueType::Number;
    }
}

std::optional<SecretBytes> nonStringJson(const SecretBytes &text)
{
    // The parser would stop at a zero byte and ignore the rest.
    if (text.view().contains('\0'))
        return std::nullopt;
    constexpr std::string_view begin = "{\"v\":";
    SecretBytes object(begin.size() + text.size() + 1);
    unsigned char *end = std::copy(begin.begin(), begin.end(), object.data());
    end = std::copy(text.span().begin(), text.span().end(), end);
    *end = '}';
    auto members = codec::membersOf(viewOf(object));
    if (!members || members->size() != 1 || members->front().text)
        return std::nullopt;
    SecretBytes &json = members->front().json;
    const ValueType type = typeOfJson(json.view());
    const bool isSame = type == ValueType::Object || type == ValueType::Array || json.equals(text);
    return isSame ? std::optional(std::move(json)) : std::nullopt;
}

ValueType apparentTypeOf(const SecretBytes &text)
{
    const auto json = nonStringJson(text);
    return json ? typeOfJson(json->view()) : ValueType::String;
}

bool holdsOnlyText(QStringView providerType, const QJsonObject &providerConfig,
                   const QStringList &keys)
{
    return providerType == u"kubernetes" || isOfWholeSecret(providerType, providerConfig, keys);
}

} // namespace sb::api
