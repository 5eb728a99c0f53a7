// Security keys (WebAuthn) for people who have a second factor. A person uses their key on one of
// this server's pages, which then shows a code. That code works like a recovery code for a few
// minutes, so any program that prompts for a code also supports security keys.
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
    /// `page` is the URL where people use their keys. Browsers bind each key to that URL's host. If
    /// SB_PUBLIC_URL isn't set, the URL has no host, and security keys are unavailable.
    SecurityKeys(const SecurityKeyParts &parts, const QString &page);

    [[nodiscard]] bool isOn() const { return !m_origin.isEmpty(); }

    /// Returns a new challenge for a login, in base64url.
    [[nodiscard]] QByteArray challenge() const;
    /// Returns a URL where the caller can add a key. It works once, and expires after a few
    /// minutes. Returns WrongState if the caller has no second factor, and the errors of
    /// PasswordService::proveAgain.
    [[nodiscard]] core::Result<core::SecretBytes> begin(const domain::CallContext &call,
                                                        const core::SecretBytes &password,
                                                        const core::SecretBytes &code) const;
    /// Adds the key that the browser created at the URL from `begin`. Returns WrongState if that
    /// URL has expired or was already used, InvalidValue for an unsupported key, and RateLimited
    /// after too many attempts from the client's address.
    [[nodiscard]] core::Result<void> add(const domain::CallContext &call,
                                         const QByteArray &clientData,
                                         const QByteArray &authenticatorData) const;
    /// Verifies a key's signature and returns a login code for its owner. Returns
    /// InvalidCredentials if the signature is rejected, and RateLimited after too many attempts
    /// from the client's address.
    [[nodiscard]] core::Result<core::SecretBytes>
    codeFor(const domain::CallContext &call, const QByteArray &keyId,
            const crypto::KeySignature &signature) const;

private:
    /// Audits a rejected signature and returns the error. `owner` is the user that the key belongs
    /// to, if any.
    [[nodiscard]] core::Failure refuse(const domain::CallContext &call,
                                       const std::optional<QUuid> &owner) const;
    /// Creates a challenge for adding a key to this second factor, or for a login if `totpSecretId`
    /// is null.
    [[nodiscard]] QByteArray challengeFor(const QUuid &totpSecretId) const;
    /// Returns the TOTP secret ID in a challenge, or nullopt if the challenge has expired or wasn't
    /// issued by us.
    [[nodiscard]] std::optional<QUuid> secretIn(const QByteArray &challenge) const;

    SecurityKeyParts m_parts;
    QString m_page;
    QString m_origin;
    QByteArray m_host;
};

} // namespace sb::services
