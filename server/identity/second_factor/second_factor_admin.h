// People enable and disable their second factor, and administrators reset it.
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
    /// In base32.
    core::SecretBytes secret = {};
    /// The same for a QR code.
    core::SecretBytes url = {};
};

struct EnabledSecondFactor
{
    /// Nobody can read them again.
    std::vector<core::SecretBytes> recoveryCodes = {};
    /// Still work without a code. Somebody who knew only the password may have made them.
    std::vector<api::ApiToken> tokens = {};
};

class SecondFactorAdmin
{
public:
    SecondFactorAdmin(const SecondFactorParts &parts, SecondFactorRules rules)
        : m_parts(parts), m_rules(std::move(rules))
    {}

    [[nodiscard]] core::Result<api::SecondFactor> get(const domain::CallContext &call) const;
    /// Creates a secret for the caller. It has no effect until `confirm`. Returns WrongState if the
    /// caller has a second factor, and the errors of PasswordService::proveAgain.
    [[nodiscard]] core::Result<NewSecondFactor> begin(const domain::CallContext &call,
                                                      const core::SecretBytes &password) const;
    /// Enables the second factor and ends the caller's other sessions, but not the API tokens,
    /// which programs need. Returns InvalidValue for a wrong code, LockedOut after five for the
    /// same secret, and WrongState without `begin`.
    [[nodiscard]] core::Result<EnabledSecondFactor> confirm(const domain::CallContext &call,
                                                            const core::SecretBytes &code) const;
    /// Returns WrongState if the caller has no second factor, and the errors of
    /// PasswordService::proveAgain.
    [[nodiscard]] core::Result<void> disable(const domain::CallContext &call,
                                             const core::SecretBytes &password,
                                             const core::SecretBytes &code) const;
    /// Removes the second factor of another user and ends their sessions. Has no effect if there is
    /// none. Needs the same as setting the password (domain::checkMayTakeOver), and returns the
    /// same errors.
    [[nodiscard]] core::Result<void> reset(const domain::CallContext &call,
                                           const QUuid &userId) const;

private:
    [[nodiscard]] core::Result<std::int64_t>
    stepOfFirstCode(const domain::CallContext &call, const storage::SealedTotpSecret &sealed,
                    const core::SecretBytes &code) const;
    [[nodiscard]] std::vector<api::ApiToken> liveTokensOf(storage::Transaction &tx,
                                                          const QUuid &userId) const;

    SecondFactorParts m_parts;
    SecondFactorRules m_rules;
};

} // namespace sb::services
