// Resolves a credential to an identity. Every call checks the current state in the database.
#pragma once

#include "server/identity/login/failed_attempts.h"
#include "server/platform/crypto/jwt.h"
#include "server/platform/transactions/caller_repository.h"
#include "shared/core/clock.h"

namespace sb::services {

struct AuthenticationRules
{
    /// SB_SECOND_FACTOR
    bool requiresSecondFactor = false;
    /// Whether an identity provider is configured.
    bool hasProvider = false;
};

class Authentication
{
public:
    /// The references must outlive this object.
    Authentication(const UnitOfWork &unitOfWork, const crypto::Jwt &jwt, const core::Clock &clock,
                   const FailedAttempts &failedAttempts, AuthenticationRules rules)
        : m_unitOfWork(unitOfWork), m_jwt(jwt), m_clock(clock), m_failedAttempts(failedAttempts),
          m_rules(rules)
    {}

    /// Accepts a login token or an API token. Returns the same Unauthenticated error for every
    /// invalid credential, except for a token that only needs its owner to log in again.
    [[nodiscard]] core::Result<domain::Caller> bearer(const domain::CallContext &call,
                                                      const QByteArray &credential) const;
    /// Returns the account that a login token was issued for, if this server signed it. This
    /// doesn't query the database, so the session may already have ended.
    [[nodiscard]] std::optional<QUuid> accountOfLogin(const QByteArray &credential) const;
    /// Reloads an identity from its session or token, for use during long-running calls. Returns
    /// Unauthenticated if the credential is no longer valid, or if the user must first change their
    /// password or set up a second factor.
    [[nodiscard]] core::Result<domain::Caller> renewed(const domain::Caller &identity) const;
    /// Returns the user without authenticating them. Only for SB_ALLOW_USER_ID_PARAM, which
    /// requires SB_ENV=dev.
    [[nodiscard]] core::Result<domain::Caller> byUserId(const QUuid &userId) const;
    /// Authenticates an agent. Returns AgentAuthRejected for an unknown agent, a revoked agent or a
    /// wrong secret, and takes the same time in each case.
    [[nodiscard]] core::Result<domain::Caller>
    agent(const domain::CallContext &call, const QUuid &agentId, const QByteArray &secret) const;
    /// Returns AgentAuthRejected and counts the call like one with a wrong secret.
    [[nodiscard]] core::Failure refuseAgent(const domain::CallContext &call,
                                            const QUuid &agentId) const;

    [[nodiscard]] core::Timestamp now() const { return m_clock.now(); }

private:
    [[nodiscard]] core::Result<domain::Caller> session(const QUuid &sessionId,
                                                       const QUuid &userId) const;
    [[nodiscard]] core::Result<domain::Caller> token(const domain::CallContext &call,
                                                     const QByteArray &credential) const;
    /// Refuses an API token whose owner may have left the company.
    [[nodiscard]] core::Result<domain::Caller>
    unlessOwnerIsAbsent(core::Result<domain::Caller> identity) const;

    [[nodiscard]] std::optional<storage::AgentCredential> findAgent(const QUuid &agentId) const;

    const UnitOfWork &m_unitOfWork;
    const crypto::Jwt &m_jwt;
    const core::Clock &m_clock;
    const FailedAttempts &m_failedAttempts;
    AuthenticationRules m_rules;
};

} // namespace sb::services
