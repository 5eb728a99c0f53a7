// Checks codes of a second factor, for PasswordService.
#pragma once

#include "server/identity/second_factor/second_factor_repository.h"
#include "server/identity/second_factor/second_factor_rules.h"
#include "server/platform/crypto/kms.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "shared/core/clock.h"

#include <functional>

namespace sb::services {

/// A correct code that hasn't been used yet.
struct RightCode
{
    /// The kind of code, for the audit trail.
    QString kind = {};
    /// Marks the code as used. Returns false if another call already has. Run it in the transaction
    /// of the action that the code authorizes.
    std::function<bool(storage::Transaction &tx)> use;
};

class SecondFactorCheck
{
public:
    /// `securityKeyPage` is the URL where people use their security key, or empty if security keys
    /// aren't available. The other arguments must outlive this object.
    SecondFactorCheck(const UnitOfWork &unitOfWork, crypto::Kms &kms,
                      const FingerprintKey &fingerprints, const core::Clock &clock,
                      QString securityKeyPage)
        : m_unitOfWork(unitOfWork), m_kms(kms), m_fingerprints(fingerprints), m_clock(clock),
          m_securityKeyPage(std::move(securityKeyPage))
    {}

    /// Returns the SecondFactorRequired error, which says where the user can get a code. Only
    /// return it to callers who know the password.
    [[nodiscard]] core::Error missingCode(const QUuid &userId) const;

    /// Returns wrongCode() for a wrong code, and Unavailable if the KMS is unavailable. Recovery
    /// codes need no KMS.
    [[nodiscard]] core::Result<RightCode> check(const QUuid &userId,
                                                const domain::SecondFactorCode &code) const;
    /// Returns the time step of a code, or nullopt for a wrong one. Returns Unavailable if the KMS
    /// is unavailable.
    [[nodiscard]] core::Result<std::optional<std::int64_t>>
    stepOf(const storage::SealedTotpSecret &sealed, const core::SecretBytes &code) const;

private:
    [[nodiscard]] core::Result<RightCode> checkRecoveryCode(const QUuid &userId,
                                                            const core::SecretBytes &code) const;

    const UnitOfWork &m_unitOfWork;
    crypto::Kms &m_kms;
    const FingerprintKey &m_fingerprints;
    const core::Clock &m_clock;
    QString m_securityKeyPage;
};

/// Returns an InvalidCredentials error at `/code`.
[[nodiscard]] core::Error wrongCode();

} // namespace sb::services
