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

/// Parses a time field. AWS sends times as fractional seconds since 1970.
[[nodiscard]] std::optional<core::Timestamp> awsTimeIn(const codec::JsonNode &object,
                                                       QStringView name);

/// Parses a GetSecretValue response. The value is wrapped in an object with the single key `value`
/// if it isn't a JSON object, or if the target is the whole secret.
[[nodiscard]] core::Result<StoredSecret> awsSecretFrom(const Target &target,
                                                       const codec::JsonNode &response);

/// Returns the StoredSecret for a secret that doesn't exist. It accepts binary data if the patch
/// only sets the key `value`, or the whole value.
[[nodiscard]] StoredSecret missingInAws(const Target &target);

/// Returns the secret's AWS version ID, or an empty string if the secret doesn't exist.
[[nodiscard]] QString awsVersionOf(const StoredSecret &secret);

/// True if the secret exists and is not a JSON object.
[[nodiscard]] bool isPlainInAws(const StoredSecret &secret);

/// True if the secret exists and is a SecretBinary.
[[nodiscard]] bool isBinaryInAws(const StoredSecret &secret);

/// Checks a new value for the key `value`. Returns InvalidValue if it looks like a replacement for
/// the whole secret but would only become one of its JSON members, or if a text secret would become
/// binary.
[[nodiscard]] core::Result<void> checkFitsAwsForm(const StoredSecret &before,
                                                  const core::SecretBytes &value);

/// Returns a note for users about how the new value of the key `value` is stored, or an empty
/// string if there is nothing to point out.
[[nodiscard]] QString noteOnAwsForm(const StoredSecret &secret, const core::SecretBytes &value);

/// Converts the new content back to the secret's original format. A new secret is a JSON object,
/// unless the target is the whole value or the value is binary. Returns InvalidValue if the result
/// is too large for AWS, or if the format only allows the key `value` and the content has other
/// keys.
[[nodiscard]] core::Result<AwsValue> awsValueOf(const Target &target, const StoredSecret &before,
                                                const core::SecretBytes &content);

/// Writes the member SecretString or SecretBinary.
void writeAwsValue(codec::JsonWriter &json, const AwsValue &value);

} // namespace sb::agent
