// The value of a secret in AWS: text or bytes, which need not be JSON.
#pragma once

#include "agent/providers/provider.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"

namespace sb::agent {

struct AwsValue
{
    /// True for SecretBinary, false for SecretString.
    bool isBinary = false;
    core::SecretBytes bytes = {};
};

/// Reads the answer to GetSecretValue. A value that is not a JSON object becomes an object with the
/// single key `value`.
[[nodiscard]] core::Result<StoredSecret> awsSecretFrom(const codec::JsonNode &answer);

/// Returns the version that AWS gave to the secret, or an empty text if it did not exist.
[[nodiscard]] QString awsVersionOf(const StoredSecret &secret);

/// True if the secret, which must exist, is not a JSON object.
[[nodiscard]] bool isPlainInAws(const StoredSecret &secret);

/// Returns the new content in the form that the secret had. Returns InvalidValue if that form has
/// no other key than `value`, or if the content is too large for AWS.
[[nodiscard]] core::Result<AwsValue> awsValueOf(const StoredSecret &before,
                                                const core::SecretBytes &content);

/// Writes the member SecretString or SecretBinary.
void writeAwsValue(codec::JsonWriter &json, const AwsValue &value);

} // namespace sb::agent
