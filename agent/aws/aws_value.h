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

/// AWS sends times as fractional seconds since 1970.
[[nodiscard]] std::optional<core::Timestamp> awsTimeIn(const codec::JsonNode &object,
                                                       QStringView name);

/// Parses a GetSecretValue response. A value that is not a JSON object becomes an object with the
/// single key `value`. So does any value if the target is the whole secret.
[[nodiscard]] core::Result<StoredSecret> awsSecretFrom(const Target &target,
                                                       const codec::JsonNode &response);

/// Returns a secret that does not exist. If a patch has only the key `value`, that can have bytes.
[[nodiscard]] StoredSecret missingInAws(const Target &target);

/// Returns the version that AWS gave to the secret, or an empty text if it did not exist.
[[nodiscard]] QString awsVersionOf(const StoredSecret &secret);

/// True if the secret exists and is not a JSON object.
[[nodiscard]] bool isPlainInAws(const StoredSecret &secret);

/// True if the secret exists and is a SecretBinary.
[[nodiscard]] bool isBinaryInAws(const StoredSecret &secret);

/// Returns InvalidValue if the new value of the key `value` seems to be meant for the whole secret,
/// but would only become a member of it. Also if text would become binary.
[[nodiscard]] core::Result<void> checkFitsAwsForm(const StoredSecret &before,
                                                  const core::SecretBytes &value);

/// Returns what users must know about how the new value of the key `value` is stored, if anything.
[[nodiscard]] QString noteOnAwsForm(const StoredSecret &secret, const core::SecretBytes &value);

/// Returns the new content in the form that the secret had. A new secret is a JSON object, unless
/// the target means the whole value or that is binary. Returns InvalidValue if the form has no
/// other key than `value`, or if the content is too large for AWS.
[[nodiscard]] core::Result<AwsValue> awsValueOf(const Target &target, const StoredSecret &before,
                                                const core::SecretBytes &content);

/// Writes the member SecretString or SecretBinary.
void writeAwsValue(codec::JsonWriter &json, const AwsValue &value);

} // namespace sb::agent
