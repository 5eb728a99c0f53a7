#include "agent/providers/aws_value.h"

#include "shared/api/store_rules.h"
#include "shared/codec/object_members.h"
#include "shared/core/base64_text.h"

namespace sb::agent {

using namespace Qt::StringLiterals;
using codec::JsonNode;
using codec::ObjectMember;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

const QString onlyKey = u"value"_s;

/// Forms of a value. The version of a StoredSecret begins with one of them.
constexpr QLatin1Char jsonText('j');
constexpr QLatin1Char otherText('t');
constexpr QLatin1Char jsonBytes('b');
constexpr QLatin1Char otherBytes('x');

QLatin1Char formOfValue(const AwsValue &value)
{
    const bool isJson = codec::membersOf(viewOf(value.bytes)).has_value();
    if (value.isBinary)
        return isJson ? jsonBytes : otherBytes;
    return isJson ? jsonText : otherText;
}

SecretBytes objectWith(const SecretBytes &text)
{
    std::vector<ObjectMember> members;
    members.push_back(codec::textMember(onlyKey, text));
    return codec::objectFrom(members);
}

Result<SecretBytes> onlyValueIn(const SecretBytes &content)
{
    auto members = codec::membersOf(viewOf(content));
    if (!members)
        return failure(members);
    if (members->empty())
        return failure(ErrorCode::InvalidValue,
                       u"The secret is plain text, so its only key “value” cannot be removed. "
                       "Delete the secret in AWS instead."_s);
    if (members->size() != 1 || members->front().name != onlyKey || !members->front().text)
        return failure(
            ErrorCode::InvalidValue,
            u"The secret is plain text and not a JSON object. Its only key is “value”."_s);
    return std::move(*members->front().text);
}

} // namespace

Result<StoredSecret> awsSecretFrom(const JsonNode &answer)
{
    const auto nonsense = [] {
        return failure(ErrorCode::Unavailable, u"The response of AWS is not valid."_s);
    };
    const auto id = answer.member(u"VersionId");
    const auto text = answer.member(u"SecretString");
    const auto bytes = answer.member(u"SecretBinary");
    const bool isText = text && text->isString();
    if (!id || !id->isString() || (!isText && !(bytes && bytes->isString())))
        return nonsense();
    auto value = isText ? std::optional(text->toSecret()) : core::bytesFromBase64(bytes->utf8());
    if (!value)
        return nonsense();
    AwsValue stored{.isBinary = !isText, .bytes = std::move(*value)};
    const QLatin1Char form = formOfValue(stored);
    StoredSecret secret{
        .exists = true, .version = form + id->toText(), .shownVersion = id->toText()};
    if (form == otherText) {
        secret.content = objectWith(stored.bytes);
    } else if (form == otherBytes) {
        secret.content = objectWith(SecretBytes::copyOf(bytes->utf8()));
        secret.values = ValueForm::Base64;
    } else {
        secret.content = std::move(stored.bytes);
    }
    return secret;
}

QString awsVersionOf(const StoredSecret &secret)
{
    return secret.version.mid(1);
}

bool isPlainInAws(const StoredSecret &secret)
{
    return secret.version.startsWith(otherText) || secret.version.startsWith(otherBytes);
}

Result<AwsValue> awsValueOf(const StoredSecret &before, const SecretBytes &content)
{
    const QChar form = before.exists ? before.version.front() : QChar(jsonText);
    AwsValue value{.isBinary = form == jsonBytes || form == otherBytes};
    if (form == jsonText || form == jsonBytes) {
        value.bytes = content.clone();
    } else {
        auto only = onlyValueIn(content);
        if (!only)
            return failure(only);
        auto decoded = value.isBinary ? core::bytesFromBase64(only->view()) : std::nullopt;
        value.bytes = decoded ? std::move(*decoded) : std::move(*only);
    }
    if (value.bytes.isEmpty())
        return failure(ErrorCode::InvalidValue, u"AWS does not accept an empty value."_s);
    const std::size_t most = api::mostBytesOfSecret(u"aws-sm").value();
    // The size would tell the requester the length of values that they may not see.
    if (value.bytes.size() > most)
        return failure(
            ErrorCode::InvalidValue,
            u"The secret would be larger than AWS accepts: %L1 bytes with all its keys."_s.arg(
                most));
    return value;
}

void writeAwsValue(codec::JsonWriter &json, const AwsValue &value)
{
    if (value.isBinary)
        json.base64(u"SecretBinary", viewOf(value.bytes));
    else
        json.key(u"SecretString").utf8(viewOf(value.bytes));
}

} // namespace sb::agent
