// RSASSA-PKCS1-v1_5 with SHA-256, which JSON Web Tokens call RS256 (RFC 7518).
#pragma once

#include "shared/core/secret_bytes.h"

#include <optional>

#include <QByteArray>
#include <QByteArrayView>

namespace sb::crypto {

/// Signs `text`. Returns nullopt unless `pem` contains a private RSA key without a passphrase.
[[nodiscard]] std::optional<QByteArray> rs256Signature(const core::SecretBytes &pem,
                                                       QByteArrayView text);

} // namespace sb::crypto
