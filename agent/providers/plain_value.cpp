#include "agent/providers/plain_value.h"

#include "shared/api/store_rules.h"
#include "shared/codec/file_text.h"
#include "shared/codec/json_fault.h"
#include "shared/codec/object_members.h"
#include "shared/codec/value_hints.h"
#include "shared/core/base64_text.h"

#include <algorithm>
#include <iterator>

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::SecretBytes;

namespace {

/// Dropping the zero bytes of UTF-16 leaves its ASCII characters, which are enough to spot JSON.
bool looksLikeJsonInUtf16(const SecretBytes &bytes)
{
    if (!codec::looksLikeUtf16(bytes.view()))
        return false;
    QByteArray narrow;
    narrow.reserve(static_cast<qsizetype>(bytes.size()));
    std::ranges::remove_copy(bytes.view(), std::back_inserter(narrow), '\0');
    const bool isJson = codec::looksLikeJsonObject(narrow);
    core::wipe(narrow);
    return isJson;
}

QString jsonErrorOf(const SecretBytes &bytes, QString parserMessage)
{
    const auto text = codec::fileTextFrom(viewOf(bytes));
    if (!text && looksLikeJsonInUtf16(bytes))
        return u"it must be UTF-8, not UTF-16"_s;
    if (!codec::looksLikeJsonObject(viewOf(text ? text->utf8 : bytes)))
        return {};
    if (text && text->form.mark)
        return u"it must be UTF-8 without a byte order mark"_s;
    // Remove the column from the message, because it would reveal the length of the values before
    // it.
    static const QRegularExpression columnAndPeriod(uR"(, column \d+|\.$)"_s);
    return parserMessage.remove(columnAndPeriod);
}

} // namespace

Outline outlineOfBytes(const SecretBytes &bytes, bool isBinary)
{
    const auto members = codec::membersOf(viewOf(bytes));
    if (!members)
        return {.form = isBinary ? u"binary"_s : u"text"_s,
                .keys = {api::keyOfPlainSecret.toString()},
                .jsonError = jsonErrorOf(bytes, members.error().message)};
    Outline outline{.form = u"keys"_s};
    for (const codec::ObjectMember &member : *members)
        outline.keys.append(member.name);
    return outline;
}

core::Result<void> checkKeysAreAccessible(const StoredSecret &secret, const QStringList &keys)
{
    if (secret.jsonError.isEmpty() || keys.count(api::keyOfPlainSecret.toString()) == keys.size())
        return {};
    return failure(ErrorCode::InvalidValue,
                   u"The secret looks like JSON but cannot be parsed (%1). Fix it in the store, or "
                   "use the key “value” to read and replace the entire JSON document."_s.arg(
                       secret.jsonError));
}

SecretBytes objectWithValue(const SecretBytes &text)
{
    std::vector<codec::ObjectMember> members;
    members.push_back(codec::textMember(api::keyOfPlainSecret.toString(), text));
    return codec::objectFrom(members);
}

SecretBytes objectWithBytes(const SecretBytes &bytes)
{
    QByteArray encoded = core::toBase64(viewOf(bytes));
    return objectWithValue(SecretBytes::takeFrom(encoded));
}

core::Result<SecretBytes> onlyValueIn(const SecretBytes &content)
{
    auto members = codec::membersOf(viewOf(content));
    if (!members)
        return failure(members);
    if (members->empty())
        return failure(ErrorCode::InvalidValue,
                       u"The secret is not a JSON object, so its only key, “value”, cannot be "
                       u"removed. Delete the secret instead."_s);
    if (members->size() != 1 || members->front().name != api::keyOfPlainSecret ||
        !members->front().text)
        return failure(ErrorCode::InvalidValue,
                       u"The secret is plain text, not a JSON object. Its only key is “value”."_s);
    return std::move(*members->front().text);
}

} // namespace sb::agent
