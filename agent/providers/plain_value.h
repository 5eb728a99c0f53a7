// A secret that is one value, as an object with the only key `value`.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

namespace sb::agent {

[[nodiscard]] core::SecretBytes objectWithValue(const core::SecretBytes &text);
/// The same with the bytes in base64.
[[nodiscard]] core::SecretBytes objectWithBytes(const core::SecretBytes &bytes);

/// Returns the text of that key. Returns InvalidValue if a patch has removed it or added another.
[[nodiscard]] core::Result<core::SecretBytes> onlyValueIn(const core::SecretBytes &content);

} // namespace sb::agent
