// Checks what a browser brings from a security key (WebAuthn level 2).
#pragma once

#include <cstdint>
#include <optional>

#include <QByteArray>

namespace sb::crypto {

struct SecurityKey
{
    /// Chosen by the key.
    QByteArray id = {};
    /// Coordinates of a point on P-256 (ES256), or a longer RSA key (RS256), as Windows Hello has
    /// it.
    QByteArray publicKey = {};
};

/// Reads the new key in `authenticatorData`. Returns nullopt if the data is malformed, of another
/// algorithm than these two, for another host, or made while nobody touched the key, or if the id
/// is longer than the standard allows.
[[nodiscard]] std::optional<SecurityKey> newSecurityKeyFrom(const QByteArray &authenticatorData,
                                                            const QByteArray &host);

struct KeySignature
{
    QByteArray clientData = {};
    QByteArray authenticatorData = {};
    QByteArray signature = {};
};

/// Returns how many signatures the key has made so far, which some keys always tell as 0. Returns
/// nullopt if the key has not signed this for the host while somebody touched it.
[[nodiscard]] std::optional<std::int64_t> signatureCountOf(const QByteArray &publicKey,
                                                           const KeySignature &signature,
                                                           const QByteArray &host);

} // namespace sb::crypto
