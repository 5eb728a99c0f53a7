// Security keys (WebAuthn) of people with a second factor. A key answers on a page of this server,
// which then shows a code. The code works like a recovery code for some minutes, so every program
// that asks for codes also works with security keys.
#pragma once

#include "server/identity/login/password_service.h"
#include "server/platform/crypto/security_key.h"
#include "shared/crypto/random_source.h"

#include <chrono>

namespace sb::services {

/// Dependencies of SecurityKeys. All must outlive it.
struct SecurityKeyParts
{
    const UnitOfWork &unitOfWork;
    const FingerprintKey &fingerprints;
    const FailedAttempts &failedAttempts;
    const LoginThrottle &throttle;
    const PasswordService &passwords;
    crypto::RandomSource &random;
    const core::Clock &clock;
};

class SecurityKeys
{
public:
    /// People use their keys on `page`, and browsers bind keys to its host. Without SB_PUBLIC_URL,
    /// the page has no host, and there are no security keys.
    SecurityKeys(const SecurityKeyParts &parts, const QString &page);

    [[nodiscard]] bool isOn() const { return !m_origin.isEmpty(); }

    /// Returns a new challenge for a login, in base64url.
    [[nodiscard]] QByteArray challenge() const;
    /// Returns the address where the caller adds a key. It works once, for some minutes. Returns
    /// WrongState without a second factor, and the errors of PasswordService::proveAgain.
    [[nodiscard]] core::Result<core::SecretBytes> begin(const domain::CallContext &call,
                                                        const core::SecretBytes &password,
                                                        const core::SecretBytes &code) const;
    /// Adds the key that the browser brings from that address. Returns WrongState if the address
    /// has expired or was used, InvalidValue for a key that does not fit, and RateLimited after too
    /// many attempts from the client address.
    [[nodiscard]] core::Result<void> add(const domain::CallContext &call,
                                         const QByteArray &clientData,
                                         const QByteArray &authenticatorData) const;
    /// Returns a code for the owner of the key. Returns InvalidCredentials if the signature does
    /// not count, and RateLimited after too many attempts from the client address.
    [[nodiscard]] core::Result<core::SecretBytes>
    codeFor(const domain::CallContext &call, const QByteArray &keyId,
            const crypto::KeySignature &signature) const;

private:
    /// Audits a signature that does not count. `owner` is the user who has the key, if any.
    [[nodiscard]] core::Failure refuse(const domain::CallContext &call,
                                       const std::optional<QUuid> &owner) const;
    /// `totpSecretId` is null for a login.
    [[nodiscard]] QByteArray challengeFor(const QUuid &totpSecretId) const;
    /// Returns nullopt for a challenge that has expired or comes from elsewhere.
    [[nodiscard]] std::optional<QUuid> secretIn(const QByteArray &challenge) const;

    SecurityKeyParts m_parts;
    QString m_page;
    QString m_origin;
    QByteArray m_host;
};

} // namespace sb::services
