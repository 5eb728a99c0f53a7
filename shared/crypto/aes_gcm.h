// AES-256-GCM with a 12-byte nonce and the 16-byte tag appended to the ciphertext. Every envelope
// of the project has this format. A nonce must never be reused with the same key.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <span>

#include <QByteArray>

namespace sb::crypto {

constexpr int aesGcmKeyBytes = 32;
constexpr int aesGcmNonceBytes = 12;
constexpr int aesGcmTagBytes = 16;

[[nodiscard]] QByteArray randomNonce();

/// `key` has 32 bytes and `nonce` 12. The plaintext may be empty. The result is aesGcmTagBytes
/// longer than the plaintext. Returns InvalidValue for other sizes. Throws std::runtime_error if
/// OpenSSL fails.
[[nodiscard]] core::Result<QByteArray> aesGcmSeal(std::span<const unsigned char> key,
                                                  QByteArrayView nonce,
                                                  QByteArrayView associatedData,
                                                  std::span<const unsigned char> plaintext);

/// Decrypts and verifies the ciphertext. Fails with the same InvalidValue error whether a size, the
/// key, the nonce or the associated data is wrong, or the ciphertext was modified. Throws
/// std::runtime_error if OpenSSL fails.
[[nodiscard]] core::Result<core::SecretBytes> aesGcmOpen(std::span<const unsigned char> key,
                                                         QByteArrayView nonce,
                                                         QByteArrayView associatedData,
                                                         QByteArrayView ciphertext);

} // namespace sb::crypto
