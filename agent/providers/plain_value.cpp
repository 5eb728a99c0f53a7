#include "agent/providers/plain_value.h"

#include "shared/api/store_rules.h"
#include "shared/codec/object_members.h"
#include "shared/core/base64_text.h"

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::SecretBytes;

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
        return failure(
            ErrorCode::InvalidValue,
            u"The secret is not a JSON object, so its only key “value” cannot be removed. "
            "Delete the secret instead."_s);
    if (members->size() != 1 || members->front().name != api::keyOfPlainSecret ||
        !members->front().text)
        return failure(
            ErrorCode::InvalidValue,
            u"The secret is plain text and not a JSON object. Its only key is “value”."_s);
    return std::move(*members->front().text);
}

} // namespace sb::agent
