// Represents a single-value secret as an object whose only key is `value`.
#pragma once

#include "agent/providers/provider.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::agent {

/// Classifies the content of a secret in a store that accepts arbitrary bytes.
[[nodiscard]] Outline outlineOfBytes(const core::SecretBytes &bytes, bool isBinary);

/// Returns InvalidValue if the secret is malformed JSON and `keys` includes anything but `value`,
/// which stays available so that people can repair the secret.
[[nodiscard]] core::Result<void> checkKeysAreAccessible(const StoredSecret &secret,
                                                        const QStringList &keys);

[[nodiscard]] core::SecretBytes objectWithValue(const core::SecretBytes &text);
/// Like objectWithValue(), but encodes the bytes as base64.
[[nodiscard]] core::SecretBytes objectWithBytes(const core::SecretBytes &bytes);

/// Returns the text of the key `value`. Returns InvalidValue if a patch removed that key or added
/// another.
[[nodiscard]] core::Result<core::SecretBytes> onlyValueIn(const core::SecretBytes &content);

} // namespace sb::agent
