// Verifies the responses that a browser relays from a security key (WebAuthn level 2).
#pragma once

#include <cstdint>
#include <optional>

#include <QByteArray>

namespace sb::crypto {

struct SecurityKey
{
    /// The credential ID, chosen by the security key.
    QByteArray id = {};
    /// Either the coordinates of a P-256 point (ES256), or an RSA key (RS256), which is longer.
    /// Windows Hello uses RSA.
    QByteArray publicKey = {};
};

/// Extracts the new key from `authenticatorData`. Returns std::nullopt if the data is malformed,
/// uses an algorithm other than ES256 or RS256, is for another host, was created without the user
/// touching the key, or has an ID that is longer than the standard allows.
[[nodiscard]] std::optional<SecurityKey> newSecurityKeyFrom(const QByteArray &authenticatorData,
                                                            const QByteArray &host);

struct KeySignature
{
    QByteArray clientData = {};
    QByteArray authenticatorData = {};
    QByteArray signature = {};
};

/// Verifies the signature and returns the key's signature counter. Some keys always report a count
/// of zero. Returns std::nullopt unless the key signed this data for `host` while the user touched
/// it.
[[nodiscard]] std::optional<std::int64_t> signatureCountOf(const QByteArray &publicKey,
                                                           const KeySignature &signature,
                                                           const QByteArray &host);

} // namespace sb::crypto
