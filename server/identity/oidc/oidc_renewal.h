// Asks the identity provider every few minutes whether the people who are logged in may still log
// in there. Not every provider reports that somebody has left.
#pragma once

#include "server/identity/oidc/refresh_token_repository.h"
#include "server/platform/transactions/fingerprint_key.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/outbound/oidc/provider.h"

#include <chrono>

namespace sb::services {

class OidcRenewal
{
public:
    /// The references must outlive this object. Each session is checked once in `pause`.
    OidcRenewal(const UnitOfWork &unitOfWork, const FingerprintKey &fingerprints,
                const oidc::Provider &provider, std::chrono::seconds pause)
        : m_unitOfWork(unitOfWork), m_fingerprints(fingerprints), m_provider(provider),
          m_pause(pause)
    {}

    /// Renews the refresh tokens of at most `most` sessions that are due, and returns their number.
    /// Ends the sessions whose token the provider rejects. Throws if the provider is away or
    /// rejects this server, and leaves the sessions open. Only one server may do this at a time,
    /// because many providers accept each token once.
    [[nodiscard]] int renewDue(const domain::CallContext &system, int most) const;

private:
    /// Returns the new token, encrypted, or an empty one if the old one stays valid.
    [[nodiscard]] core::Result<QByteArray> renewed(const storage::RefreshToken &token) const;
    void end(const domain::CallContext &system, const storage::RefreshToken &token,
             const QString &reason) const;

    const UnitOfWork &m_unitOfWork;
    const FingerprintKey &m_fingerprints;
    const oidc::Provider &m_provider;
    std::chrono::seconds m_pause;
};

} // namespace sb::services
