// The key for all keyed fingerprints in a database. It is created once and decrypted at every
// startup.
#pragma once

#include "server/platform/crypto/fingerprint.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/fingerprint_key_repository.h"
#include "server/platform/transactions/signing_secret_repository.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/core/base64_text.h"

namespace sb::services {

class FingerprintKey
{
public:
    explicit FingerprintKey(core::SecretBytes key) : m_key(std::move(key)) {}

    /// Returns the database's key, which the first server to start creates. Returns Unavailable if
    /// the KMS is unavailable. Returns InvalidValue if the key was wrapped with a different KMS
    /// key, or if it is not the database's original key.
    [[nodiscard]] static core::Result<FingerprintKey>
    open(const UnitOfWork &unitOfWork, crypto::Kms &kms, const domain::CallContext &system);

    /// Wraps the stored key with the current KMS key. Returns InvalidValue if the decrypted key
    /// doesn't match `proof`, because storing the result would overwrite the original key.
    [[nodiscard]] static core::Result<storage::WrappedKey>
    wrapAnew(crypto::Kms &kms, const storage::WrappedKey &stored, const QByteArray &proof);

    /// Fingerprint of a wrapped data key, used to detect reuse.
    [[nodiscard]] QByteArray ofDataKey(const QByteArray &wrapped) const
    {
        return crypto::fingerprint(m_key, crypto::FingerprintUse::DataKey, wrapped);
    }

    /// Fingerprint of a normalized email address (see email_rules.h), used as the key for tracking
    /// failed logins.
    [[nodiscard]] QByteArray ofLoginSubject(const QString &email) const
    {
        return crypto::fingerprint(m_key, crypto::FingerprintUse::LoginSubject, email.toUtf8());
    }

    /// Fingerprint of the request body of a call with an Idempotency-Key.
    [[nodiscard]] QByteArray ofBody(const QByteArray &body) const
    {
        return crypto::fingerprint(m_key, crypto::FingerprintUse::IdempotentBody, body);
    }

    /// Fingerprint of the plain values in a confirmation, from which they can't be guessed.
    [[nodiscard]] QByteArray ofShownValues(const QString &text) const
    {
        return crypto::fingerprint(m_key, crypto::FingerprintUse::ShownValues, text.toUtf8());
    }

    /// Fingerprint of the subject of a failed authentication.
    [[nodiscard]] QByteArray ofFailedAttempt(const QString &subject) const
    {
        return crypto::fingerprint(m_key, crypto::FingerprintUse::FailedAttempt, subject.toUtf8());
    }

    /// Fingerprint of a user's recovery code. `code` must not contain dashes.
    [[nodiscard]] QByteArray ofRecoveryCode(const QUuid &userId,
                                            const core::SecretBytes &code) const
    {
        QByteArray bytes = userId.toRfc4122();
        bytes += core::viewOf(code);
        QByteArray print = crypto::fingerprint(m_key, crypto::FingerprintUse::RecoveryCode, bytes);
        core::wipe(bytes);
        return print;
    }

    /// Proves that a security key challenge was issued by a server that uses this database.
    [[nodiscard]] QByteArray ofSecurityKeyChallenge(const QByteArray &challenge) const
    {
        return crypto::fingerprint(m_key, crypto::FingerprintUse::SecurityKeyChallenge, challenge);
    }

    /// Fingerprints of the secrets that sign logins on this server.
    [[nodiscard]] storage::SigningSecrets ofSigningSecrets(const core::SecretBytes &current,
                                                           const core::SecretBytes &previous) const;

    /// Secrets of a login with the identity provider, as text.
    struct ProviderLoginSecrets
    {
        QByteArray nonce = {};
        /// For PKCE.
        QByteArray verifier = {};
    };

    /// Derives the secrets from the login's random state, so that no server has to store them.
    [[nodiscard]] ProviderLoginSecrets ofProviderLogin(const QByteArray &state) const
    {
        const auto of = [&](crypto::FingerprintUse use) {
            return core::toBase64Url(crypto::fingerprint(m_key, use, state));
        };
        return {.nonce = of(crypto::FingerprintUse::ProviderNonce),
                .verifier = of(crypto::FingerprintUse::ProviderVerifier)};
    }

    /// Encrypts a refresh token from the identity provider. This doesn't call the key service,
    /// because servers renew these tokens every few minutes. The result is bound to `userId`, so it
    /// can't be moved to another user.
    [[nodiscard]] QByteArray sealRefreshToken(const QUuid &userId,
                                              const core::SecretBytes &token) const;
    /// Returns InvalidValue if the sealed token has been tampered with.
    [[nodiscard]] core::Result<core::SecretBytes> openRefreshToken(const QUuid &userId,
                                                                   const QByteArray &sealed) const;

    /// Encrypts an invitation link while its email is queued. The result is bound to `email`, so it
    /// can't be sent to another address. The fingerprint key survives a rotation in the key
    /// service, so `kms rewrap` doesn't need to touch these links.
    [[nodiscard]] QByteArray sealInvitationLink(const QString &email,
                                                const core::SecretBytes &link) const;
    /// Returns InvalidValue if the link or the address has been tampered with.
    [[nodiscard]] core::Result<core::SecretBytes>
    openInvitationLink(const QString &email, const QByteArray &sealed) const;

    /// Encrypts what the value checks found in a value. The result is bound to `wrapId`, so it
    /// can't be moved to another value. Like invitation links, it needs no `kms rewrap`.
    [[nodiscard]] QByteArray sealCheckResult(const QUuid &wrapId,
                                             const core::SecretBytes &result) const;
    /// Returns InvalidValue if the sealed result has been tampered with.
    [[nodiscard]] core::Result<core::SecretBytes> openCheckResult(const QUuid &wrapId,
                                                                  const QByteArray &sealed) const;

    /// Encrypts the plain values of one version of a secret. They're padded to a multiple of 256
    /// bytes, and need no `kms rewrap`.
    [[nodiscard]] QByteArray sealPlainValues(const QUuid &secretId, const QString &version,
                                             const core::SecretBytes &values) const;
    /// Returns InvalidValue if the values belong to another secret or version.
    [[nodiscard]] core::Result<core::SecretBytes>
    openPlainValues(const QUuid &secretId, const QString &version, const QByteArray &sealed) const;
    /// Like sealPlainValues(), for the new value in a wrap.
    [[nodiscard]] QByteArray sealNewPlainValue(const QUuid &wrapId,
                                               const core::SecretBytes &value) const;
    [[nodiscard]] core::Result<core::SecretBytes> openNewPlainValue(const QUuid &wrapId,
                                                                    const QByteArray &sealed) const;

    /// Returns the key with which an agent encrypts the values of a read on their way to the
    /// server. It's derived, so that a claim needs neither the key service nor a stored key, and
    /// any server can receive the values. Nothing is stored under it.
    [[nodiscard]] core::SecretBytes dataKeyOfClaim(const QUuid &claimId) const
    {
        return keyFor(crypto::FingerprintUse::ClaimDataKey, claimId.toRfc4122());
    }

    /// Decrypts the stored key. Returns the KMS's error if it was wrapped with a different KMS key.
    [[nodiscard]] static core::Result<core::SecretBytes> unwrap(crypto::Kms &kms,
                                                                const storage::WrappedKey &stored);

private:
    /// Derives a separate key for each combination of use and owner.
    [[nodiscard]] core::SecretBytes keyFor(crypto::FingerprintUse use, QByteArrayView owner) const;

    core::SecretBytes m_key;
};

} // namespace sb::services
