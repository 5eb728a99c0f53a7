// Logs pipelines in with a token that their own system has signed.
#pragma once

#include "server/identity/login/failed_attempts.h"
#include "server/identity/login/login_throttle.h"
#include "server/identity/login/session_service.h"
#include "server/identity/trusts/trust_rules.h"
#include "shared/crypto/random_source.h"
#include "shared/outbound/oidc/provider.h"

#include <map>
#include <mutex>
#include <optional>
#include <vector>

namespace sb::services {

class TrustLogin
{
public:
    /// The references must outlive this object.
    struct Parts
    {
        const UnitOfWork &unitOfWork;
        const FailedAttempts &failedAttempts;
        const LoginThrottle &throttle;
        crypto::RandomSource &random;
        const core::Clock &clock;
        /// SB_PUBLIC_URL.
        QString audience = {};
        /// The networks that issuers may be in.
        outbound::NetworkRules networks = {};
    };

    explicit TrustLogin(Parts parts) : m_parts(std::move(parts)) {}

    /// Returns a one-hour login, which is an API token with the trust's permissions. All refusals
    /// return the same InvalidCredentials error, and the cause is recorded in the audit trail.
    /// Returns Unavailable if the issuer's keys can't be fetched right now.
    [[nodiscard]] core::Result<OpenedSession> logIn(const domain::CallContext &call,
                                                    const QString &email,
                                                    const core::SecretBytes &token) const;

private:
    struct Verdict;

    [[nodiscard]] Verdict judge(const std::vector<api::Trust> &trusts,
                                const core::SecretBytes &token) const;
    [[nodiscard]] const oidc::Provider &providerOf(const QString &issuer) const;
    [[nodiscard]] core::Result<OpenedSession>
    open(const domain::CallContext &call, const api::User &user, const Verdict &verdict) const;
    [[nodiscard]] core::Failure refuse(const domain::CallContext &call,
                                       const std::optional<QUuid> &userId,
                                       const Verdict &verdict) const;

    Parts m_parts;
    mutable std::mutex m_mutex;
    /// One provider per issuer, to cache its keys. Only issuers that a trust names are added, so
    /// callers can't make this map grow.
    mutable std::map<QString, oidc::Provider> m_providers;
};

} // namespace sb::services
