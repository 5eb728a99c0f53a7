// Lets people enable and disable their second factor, and lets administrators reset it.
#pragma once

#include "server/identity/login/password_service.h"
#include "shared/api/second_factor.h"
#include "shared/crypto/random_source.h"

#include <vector>

namespace sb::services {

struct SecondFactorRules
{
    /// SB_SECOND_FACTOR
    bool isRequired = false;
    /// Name of this server in authenticator apps.
    QString issuer = {};
};

/// Dependencies of SecondFactorAdmin. All must outlive it.
struct SecondFactorParts
{
    const UnitOfWork &unitOfWork;
    crypto::Kms &kms;
    const FingerprintKey &fingerprints;
    const LoginGuard &guard;
    const PasswordService &passwords;
    const SecondFactorCheck &codes;
    crypto::RandomSource &random;
};

/// What a person enters in an authenticator app.
struct NewSecondFactor
{
    /// The secret in base32.
    core::SecretBytes secret = {};
    /// The secret as a URL, for a QR code.
    core::SecretBytes url = {};
};

using RecoveryCodes = std::vector<core::SecretBytes>;

class SecondFactorAdmin
{
public:
    SecondFactorAdmin(const SecondFactorParts &parts, SecondFactorRules rules)
        : m_parts(parts), m_rules(std::move(rules))
    {}

    [[nodiscard]] core::Result<api::SecondFactor> get(const domain::CallContext &call) const;
    /// Creates a secret for the caller, which has no effect until `confirm` is called. Returns
    /// WrongState if the caller already has a second factor, and the errors of
    /// PasswordService::proveAgain.
    [[nodiscard]] core::Result<NewSecondFactor> begin(const domain::CallContext &call,
                                                      const core::SecretBytes &password) const;
    /// Enables the second factor, ends the caller's other sessions and revokes their API tokens.
    /// The recovery codes are returned only this once. Returns InvalidValue for a wrong code,
    /// LockedOut after five wrong codes for the same secret, and WrongState if `begin` wasn't
    /// called.
    [[nodiscard]] core::Result<RecoveryCodes> confirm(const domain::CallContext &call,
                                                      const core::SecretBytes &code) const;
    /// Disables the caller's second factor. Returns WrongState if they have none, and the errors of
    /// PasswordService::proveAgain.
    [[nodiscard]] core::Result<void> disable(const domain::CallContext &call,
                                             const core::SecretBytes &password,
                                             const core::SecretBytes &code) const;
    /// Removes another user's second factor and ends their sessions. Does nothing if they have
    /// none. Has the same requirements and errors as setting their password
    /// (domain::checkMayTakeOver).
    [[nodiscard]] core::Result<void> reset(const domain::CallContext &call,
                                           const QUuid &userId) const;

private:
    [[nodiscard]] core::Result<std::int64_t>
    stepOfFirstCode(const domain::CallContext &call, const storage::SealedTotpSecret &sealed,
                    const core::SecretBytes &code) const;

    SecondFactorParts m_parts;
    SecondFactorRules m_rules;
};

} // namespace sb::services
