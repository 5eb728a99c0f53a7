// Encrypts values for storage with AES-256-GCM. Values that are stored together share a data key,
// and each has its own nonce. The associated data binds the ciphertext to its row. An attacker with
// write access to the database cannot move it to another key or request (invariant S5).
#pragma once

#include "server/platform/crypto/kms.h"

#include <map>
#include <span>

#include <QUuid>

namespace sb::crypto {

/// Associated data of a secret value: version byte 1, wrap ID, request ID and key name. The IDs are
/// 36-character strings, and the name is UTF-8. Each part is prefixed with its length as 4
/// big-endian bytes.
struct WrapBinding
{
    QUuid wrapId = {};
    QUuid requestId = {};
    QString keyName = {};
};

/// Associated data of an ArgoCD token: version byte 2, `argocd_endpoint.token`, the endpoint's ID
/// and the three strings below. Each part is prefixed with its length as 4 big-endian bytes. This
/// keeps an attacker with write access to the database from redirecting the token to another host.
struct EndpointTokenBinding
{
    QUuid endpointId = {};
    QString baseUrl = {};
    QString tlsServerName = {};
    QString tlsCaPem = {};
};

/// Associated data of the fingerprint key: version byte 3, then `fingerprint_key`, prefixed with
/// its length as 4 big-endian bytes.
struct FingerprintKeyBinding
{};

/// Associated data of an authenticator app's secret: version byte 4, `totp_secret` and the user's
/// ID. Each part is prefixed with its length as 4 big-endian bytes. This keeps an attacker with
/// write access to the database from giving one user another user's secret.
struct TotpSecretBinding
{
    QUuid userId = {};
};

struct StoredEnvelope
{
    /// AES-256-GCM ciphertext with the 16-byte tag appended.
    QByteArray ciphertext = {};
    /// 12 bytes.
    QByteArray nonce = {};
    QByteArray wrappedKey = {};
    QString kmsKeyId = {};
};

/// Seals any number of values under one data key, which it gets from the KMS for the first value.
/// Keep it no longer than the call that stores them.
class WrapSealer
{
public:
    explicit WrapSealer(Kms &kms) : m_kms(kms) {}

    /// Fails like `sealForStorage`.
    [[nodiscard]] core::Result<StoredEnvelope> seal(const WrapBinding &binding,
                                                    std::span<const unsigned char> value);

private:
    Kms &m_kms;
    std::optional<DataKey> m_key;
};

/// Opens any number of values, and asks the KMS once for each distinct data key. Keep it no longer
/// than the call that needs them.
class WrapOpener
{
public:
    explicit WrapOpener(Kms &kms) : m_kms(kms) {}

    /// Fails like `openFromStorage`.
    [[nodiscard]] core::Result<core::SecretBytes> open(const WrapBinding &binding,
                                                       const StoredEnvelope &envelope);

private:
    Kms &m_kms;
    /// Data keys by KMS key ID and wrapped key.
    std::map<std::pair<QString, QByteArray>, core::SecretBytes> m_keys;
};

/// Fails with Unavailable when the KMS is unavailable, and with Internal when its data key does not
/// have 32 bytes.
[[nodiscard]] core::Result<StoredEnvelope> sealForStorage(Kms &kms, const WrapBinding &binding,
                                                          std::span<const unsigned char> value);
/// Fails with Unavailable when the KMS is unavailable or does not return the original data key.
/// Fails with Internal when the stored row was modified.
[[nodiscard]] core::Result<core::SecretBytes> openFromStorage(Kms &kms, const WrapBinding &binding,
                                                              const StoredEnvelope &envelope);

[[nodiscard]] core::Result<StoredEnvelope>
sealForStorage(Kms &kms, const EndpointTokenBinding &binding, std::span<const unsigned char> token);
[[nodiscard]] core::Result<core::SecretBytes>
openFromStorage(Kms &kms, const EndpointTokenBinding &binding, const StoredEnvelope &envelope);

[[nodiscard]] core::Result<StoredEnvelope>
sealForStorage(Kms &kms, const FingerprintKeyBinding &binding, std::span<const unsigned char> key);
[[nodiscard]] core::Result<core::SecretBytes>
openFromStorage(Kms &kms, const FingerprintKeyBinding &binding, const StoredEnvelope &envelope);

[[nodiscard]] core::Result<StoredEnvelope>
sealForStorage(Kms &kms, const TotpSecretBinding &binding, std::span<const unsigned char> secret);
[[nodiscard]] core::Result<core::SecretBytes>
openFromStorage(Kms &kms, const TotpSecretBinding &binding, const StoredEnvelope &envelope);

} // namespace sb::crypto
