// Envelope for a secret value that the server sends to one agent (`x25519-hkdf-aes-gcm`,
// docs/agent-protocol.md).
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QByteArray>
#include <QString>

namespace sb::crypto {

inline const QString sealedAlgorithm = QStringLiteral("x25519-hkdf-aes-gcm");

struct SealedEnvelope
{
    /// Ends with the 16-byte tag.
    QByteArray ciphertext = {};
    /// 12 bytes.
    QByteArray nonce = {};
    /// 32 bytes.
    QByteArray ephemeralPublicKey = {};

    bool operator==(const SealedEnvelope &) const = default;
};

/// Encrypts under a fresh key pair and nonce. Returns InvalidValue for an unusable recipient key.
[[nodiscard]] core::Result<SealedEnvelope> sealEnvelope(QByteArrayView recipientPublicKey,
                                                        const core::SecretBytes &value);
/// Like `sealEnvelope`, but with a given ephemeral private key (32 bytes) and nonce (12 bytes).
/// Only for tests against known vectors.
[[nodiscard]] core::Result<SealedEnvelope> sealEnvelopeWith(QByteArrayView recipientPublicKey,
                                                            const core::SecretBytes &value,
                                                            const core::SecretBytes &ephemeralKey,
                                                            const QByteArray &nonce);

/// Returns InvalidValue for wrong sizes, keys of low order, and any changed byte.
[[nodiscard]] core::Result<core::SecretBytes> openEnvelope(const core::SecretBytes &privateKey,
                                                           const SealedEnvelope &envelope);

} // namespace sb::crypto
