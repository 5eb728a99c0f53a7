// Unicode normalization for secrets, which must never be copied into a QString.
#pragma once

#include "shared/core/secret_bytes.h"

namespace sb::crypto {

/// NFC and NFD.
enum class UnicodeForm { Composed, Decomposed };

/// Takes and returns UTF-8.
[[nodiscard]] core::SecretBytes inForm(UnicodeForm form, const core::SecretBytes &text);

} // namespace sb::crypto
