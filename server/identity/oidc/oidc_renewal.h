// Asks the identity provider every few minutes whether the people who are logged in are still
// allowed to log in there, because not every provider reports when someone leaves.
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
    /// The references must outlive this object. Each session is checked once every `pause`.
    OidcRenewal(const UnitOfWork &unitOfWork, const FingerprintKey &fingerprints,
                const oidc::Provider &provider, std::chrono::seconds pause)
        : m_unitOfWork(unitOfWork), m_fingerprints(fingerprints), m_provider(provider),
          m_pause(pause)
    {}

    /// Renews the refresh tokens of up to `most` sessions that are due, and returns how many it
    /// processed. Ends any session whose token the provider rejects. If the provider is unreachable
    /// or rejects this server, throws and leaves the sessions open. Only one server may call this
    /// at a time, because many providers accept each token only once.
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
