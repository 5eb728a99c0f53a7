// One-time codes from authenticator apps (TOTP, RFC 6238): six digits from HMAC-SHA-1, changing
// every 30 seconds. All common apps support these parameters.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/core/timestamp.h"

#include <cstdint>
#include <optional>

#include <QByteArray>

namespace sb::crypto {

/// RFC 4226, section 4, recommends this size.
inline constexpr std::size_t totpSecretBytes = 20;

/// Returns the index of the 30-second step that contains `time`, counted from 1970.
[[nodiscard]] std::int64_t totpStepAt(core::Timestamp time);
[[nodiscard]] QByteArray totpCode(const core::SecretBytes &secret, std::int64_t step);
/// Returns the time step that `code` belongs to, or std::nullopt if the code is wrong. Accepts the
/// step of `now`, the one before and the one after, because clocks differ and people need time to
/// type.
[[nodiscard]] std::optional<std::int64_t>
findTotpStep(const core::SecretBytes &secret, const core::SecretBytes &code, core::Timestamp now);
/// Returns the secret in base32, the form that apps expect. Only use it for sizes that need no
/// padding.
[[nodiscard]] core::SecretBytes totpSecretText(const core::SecretBytes &secret);

} // namespace sb::crypto
