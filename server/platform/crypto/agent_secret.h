// Agent secrets, API tokens, SCIM tokens and enrollment tokens: 32 random bytes as 43 base64url
// characters. The server stores only the SHA-256, because 256 random bits don't need a slow hash.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/crypto/random_source.h"

#include <QByteArray>

namespace sb::crypto {

/// Returns 43 ASCII characters.
[[nodiscard]] core::SecretBytes makeAgentSecret(RandomSource &random);
/// Hashes the characters, not the decoded bytes. Returns 32 bytes.
[[nodiscard]] QByteArray hashAgentSecret(const core::SecretBytes &secret);
[[nodiscard]] QByteArray hashAgentSecret(QByteArrayView secret);

/// Returns `sbe_` and 43 characters. Hash it with hashApiToken().
[[nodiscard]] core::SecretBytes makeEnrollmentToken(RandomSource &random);

/// Returns `sbt_` and 43 characters. The prefix is part of the hashed text.
[[nodiscard]] core::SecretBytes makeApiToken(RandomSource &random);
[[nodiscard]] QByteArray hashApiToken(QByteArrayView token);
/// Returns whether a bearer credential has the format of an API token.
[[nodiscard]] bool isApiToken(QByteArrayView bearer);

/// Returns `sbs_` and 43 characters. Hash it with hashApiToken().
[[nodiscard]] core::SecretBytes makeScimToken(RandomSource &random);
/// Returns whether a bearer credential has the format of a SCIM token.
[[nodiscard]] bool isScimToken(QByteArrayView bearer);

} // namespace sb::crypto
