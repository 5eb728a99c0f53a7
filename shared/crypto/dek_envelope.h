// Envelope for a secret value that an agent sends to the server (`aes-256-gcm`,
// docs/agent-protocol.md). The server issues its data key.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QByteArray>
#include <QString>

namespace sb::crypto {

inline const QString dekAlgorithm = QStringLiteral("aes-256-gcm");

struct DekEnvelope
{
    /// Ends with the 16-byte tag.
    QByteArray ciphertext = {};
    /// 12 bytes.
    QByteArray nonce = {};
    /// The wrapped data key from the server, sent back unchanged.
    QByteArray dekCiphertext = {};
    QString dekKmsKeyId = {};
};

/// Encrypts `value` under a 32-byte data key and a fresh nonce. Sets only ciphertext and nonce.
/// Values that share a data key must pass their `keyName`, which becomes the associated data.
/// Returns InvalidValue for a key of another size.
[[nodiscard]] core::Result<DekEnvelope> sealDekEnvelope(const core::SecretBytes &dek,
                                                        const core::SecretBytes &value,
                                                        const QString &keyName = {});
/// Like `sealDekEnvelope`, but with a given 12-byte nonce. Only for tests against known vectors.
[[nodiscard]] core::Result<DekEnvelope> sealDekEnvelopeWith(const core::SecretBytes &dek,
                                                            const core::SecretBytes &value,
                                                            const QByteArray &nonce,
                                                            const QString &keyName = {});

/// Returns InvalidValue for wrong sizes and for any changed byte.
[[nodiscard]] core::Result<core::SecretBytes> openDekEnvelope(const core::SecretBytes &dek,
                                                              const DekEnvelope &envelope,
                                                              const QString &keyName = {});

} // namespace sb::crypto
