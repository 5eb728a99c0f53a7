#include "agent/aws/aws_value.h"

#include "agent/providers/plain_value.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/codec/file_text.h"
#include "shared/codec/object_members.h"
#include "shared/codec/value_hints.h"
#include "shared/core/base64_text.h"
#include "shared/core/number_text.h"

#include <algorithm>
#include <cmath>

namespace sb::agent {

using namespace Qt::StringLiterals;
using codec::JsonNode;
using codec::ObjectMember;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

const QString onlyKey = api::keyOfPlainSecret.toString();

const QString wholeValueAdvice =
    u"To replace the whole secret and remove its other keys, submit the request again with "
    u"“Replace the whole secret” (--whole-value in sbctl)."_s;

/// Format markers. The `version` of a StoredSecret starts with one of these characters.
constexpr QLatin1Char jsonText('j');
constexpr QLatin1Char otherText('t');
constexpr QLatin1Char jsonBytes('b');
constexpr QLatin1Char otherBytes('x');

QLatin1Char formOfValue(const AwsValue &value, bool isJson)
{
    if (value.isBinary)
        return isJson ? jsonBytes : otherBytes;
    return isJson ? jsonText : otherText;
}

/// Returns the member names if the bytes are a JSON object in any supported file encoding, and
/// nullopt otherwise.
std::optional<QStringList> memberNamesIn(const SecretBytes &bytes)
{
    const auto text = codec::fileTextFrom(viewOf(bytes));
    const auto members = codec::membersOf(viewOf(text ? text->utf8 : bytes));
    if (!members)
        return std::nullopt;
    QStringList names;
    for (const ObjectMember &member : *members)
        names.append(member.name);
    return names;
}

/// True if `value` looks like a new version of the file that is stored as the JSON object
/// `content`.
bool looksLikeReplacementFile(const SecretBytes &content, const SecretBytes &value)
{
    const auto members = codec::membersOf(viewOf(content));
    if (!members || members->empty())
        return false;
    const auto names = memberNamesIn(value);
    const auto own = std::ranges::find(*members, onlyKey, &ObjectMember::name);
    if (own == members->end())
        return names || value.view().contains('\n');
    // Detect an earlier attempt to replace the file, which left the file in the key `value` as a
    // string.
    return members->size() > 1 && names && own->text && memberNamesIn(*own->text) &&
           std::ranges::all_of(*members, [&](const ObjectMember &member) {
               return member.name == onlyKey || names->contains(member.name);
           });
}

/// Builds the value from the only key in `content`. Used if the secret isn't a JSON object or
/// doesn't exist yet.
Result<AwsValue> plainValueOf(const Target &target, const StoredSecret &before,
                              const SecretBytes &content)
{
    auto only = onlyValueIn(content);
    if (!only)
        return failure(only);
    auto decoded =
        before.values == ValueForm::Base64 ? core::bytesFromBase64(only->view()) : std::nullopt;
    AwsValue value{.bytes = decoded ? std::move(*decoded) : std::move(*only)};
    value.isBinary =
        before.exists ? isBinaryInAws(before) : !codec::isPlainText(value.bytes.view());
    if (!before.exists && !value.isBinary && !api::isWholeValue(target.config))
        value.bytes = objectWithValue(value.bytes);
    return value;
}

} // namespace

Result<StoredSecret> awsSecretFrom(const Target &target, const JsonNode &response)
{
    const auto invalidResponse = [] {
        return failure(ErrorCode::Unavailable, u"AWS returned an invalid response."_s);
    };
    const auto id = response.member(u"VersionId");
    const auto text = response.member(u"SecretString");
    const auto bytes = response.member(u"SecretBinary");
    const bool isText = text && text->isString();
    if (!id || !id->isString() || (!isText && !(bytes && bytes->isString())))
        return invalidResponse();
    auto value = isText ? std::optional(text->toSecret()) : core::bytesFromBase64(bytes->utf8());
    if (!value)
        return invalidResponse();
    AwsValue stored{.isBinary = !isText, .bytes = std::move(*value)};
    const bool isWhole = api::isWholeValue(target.config);
    const Outline outline = outlineOfBytes(stored.bytes, stored.isBinary);
    const QLatin1Char form = formOfValue(stored, !isWhole && outline.form == "keys"_L1);
    StoredSecret secret{.exists = true,
                        .version = form + id->toText(),
                        .shownVersion = id->toText(),
                        .jsonError = outline.jsonError};
    // The base64 form has no types, so a number replaces plain text with its digits.
    if (form == otherText && !isWhole && !target.hasNonStringValues) {
        secret.content = objectWithValue(stored.bytes);
    } else if (isPlainInAws(secret)) {
        secret.content = objectWithBytes(stored.bytes);
        secret.values = ValueForm::Base64;
    } else {
        secret.content = std::move(stored.bytes);
    }
    return secret;
}

StoredSecret missingInAws(const Target &target)
{
    const bool mayBeBytes =
        api::isWholeValue(target.config) ||
        (target.patchedKeys == QStringList{onlyKey} && !target.hasNonStringValues);
    return {.values = mayBeBytes ? ValueForm::Base64 : ValueForm::Text};
}

QString awsVersionOf(const StoredSecret &secret)
{
    return secret.version.mid(1);
}

bool isPlainInAws(const StoredSecret &secret)
{
    return secret.version.startsWith(otherText) || secret.version.startsWith(otherBytes);
}

bool isBinaryInAws(const StoredSecret &secret)
{
    return secret.version.startsWith(jsonBytes) || secret.version.startsWith(otherBytes);
}

Result<void> checkFitsAwsForm(const StoredSecret &before, const SecretBytes &value)
{
    const auto refusal = [](const QString &why, const QString &advice) {
        return failure(ErrorCode::InvalidValue, why + u" Nothing was written. "_s + advice);
    };
    const bool isBinary = !codec::isPlainText(value.view());
    // Don't turn a text secret into a binary one. Applications read either SecretString or
    // SecretBinary, and would find nothing after the switch.
    if (isBinary && !isBinaryInAws(before)) {
        if (codec::looksLikeUtf16(value.view()) || codec::fileTextFrom(viewOf(value)))
            return refusal(u"The new value is UTF-16 text."_s,
                           u"Save the file as UTF-8 and request the change again."_s);
        if (before.exists)
            return refusal(u"The new value is binary, but the secret is text."_s,
                           u"Check the file. To convert the secret to binary, store its first "
                           u"binary value directly in AWS."_s);
    }
    if (!before.exists || isPlainInAws(before) ||
        !(isBinary || looksLikeReplacementFile(before.content, value)))
        return {};
    return refusal(u"The secret is a JSON object. The file would be stored under the key “value” "
                   u"instead of replacing the secret, so the old content would remain in use."_s,
                   wholeValueAdvice);
}

QString noteOnAwsForm(const StoredSecret &secret, const SecretBytes &value)
{
    const bool isText = codec::isPlainText(value.view());
    if (!secret.exists && !isText)
        return u"The value is not UTF-8 text, so it is stored as SecretBinary."_s;
    if (isPlainInAws(secret) && isBinaryInAws(secret) && isText)
        return u"The text is stored as SecretBinary because the secret is binary. If your "
               u"applications read SecretString, convert the secret by storing the text directly "
               u"in AWS."_s;
    const QStringList names = memberNamesIn(secret.content).value_or(QStringList());
    if (names.size() == names.count(onlyKey))
        return {};
    return u"The secret is a JSON object: “value” is just one of its keys, and the others remain "
           u"in use. "_s +
           wholeValueAdvice;
}

Result<AwsValue> awsValueOf(const Target &target, const StoredSecret &before,
                            const SecretBytes &content)
{
    const bool isPlain = before.exists ? isPlainInAws(before) : before.values == ValueForm::Base64;
    auto value = isPlain ? plainValueOf(target, before, content)
                         : AwsValue{.isBinary = isBinaryInAws(before), .bytes = content.clone()};
    if (!value)
        return value;
    if (value->bytes.isEmpty())
        return failure(ErrorCode::InvalidValue, u"AWS does not accept an empty value."_s);
    const std::size_t most = api::factsOf(u"aws-sm").maxBytes.value();
    // Leave the actual size out of the message. It would reveal the length of values that the
    // requester may not see.
    if (value->bytes.size() > most)
        return failure(
            ErrorCode::InvalidValue,
            u"The secret would exceed the AWS limit of %1 bytes, including all its keys."_s.arg(
                core::withCommas(most)));
    return value;
}

void writeAwsValue(codec::JsonWriter &json, const AwsValue &value)
{
    if (value.isBinary)
        json.base64(u"SecretBinary", viewOf(value.bytes));
    else
        json.key(u"SecretString").utf8(viewOf(value.bytes));
}

std::optional<core::Timestamp> awsTimeIn(const codec::JsonNode &object, QStringView name)
{
    const auto seconds = object.member(name);
    const QJsonValue number = seconds ? seconds->toQJson() : QJsonValue();
    if (!number.isDouble())
        return std::nullopt;
    return core::Timestamp{std::llround(number.toDouble() * 1000) * 1000};
}

} // namespace sb::agent
