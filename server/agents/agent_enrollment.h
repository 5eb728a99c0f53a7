// Creates agents and replaces their secrets.
#pragma once

#include "server/agents/agent_repository.h"
#include "server/identity/login/failed_attempts.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/crypto/random_source.h"

namespace sb::services {

struct MintedAgent
{
    QUuid id = {};
    QString name = {};
    /// 43 characters, returned only once. Only its hash is stored.
    core::SecretBytes secret = {};
};

struct RotatedSecret
{
    QUuid id = {};
    /// Returned only once, like the first secret.
    core::SecretBytes secret = {};
    /// When the old secret expires. Empty if it is already invalid.
    std::optional<core::Timestamp> previousValidUntil = {};
};

/// An agent that will generate its own secret when it first starts.
struct InvitedAgent
{
    QUuid id = {};
    QString name = {};
    /// The enrollment token. It is returned only once, and can be used to register only one secret.
    core::SecretBytes token = {};
    core::Timestamp expiresAt = {};
};

class AgentEnrollment
{
public:
    /// `failedAttempts` counts calls with an invalid token, and must outlive this object.
    AgentEnrollment(const UnitOfWork &unitOfWork, crypto::RandomSource &random,
                    const FailedAttempts *failedAttempts = nullptr)
        : m_unitOfWork(unitOfWork), m_random(random), m_failedAttempts(failedAttempts)
    {}

    /// Creates an agent with the name, scope and key of `agent`. Returns InvalidValue for a blank
    /// name, a key of the wrong size, or a scope that can never match. Returns Conflict if the name
    /// is taken, or if the scope refers to a store by an alias.
    [[nodiscard]] core::Result<MintedAgent> mint(const domain::CallContext &call,
                                                 const api::Agent &agent) const;
    /// Creates an agent like `mint`, but returns an enrollment token instead of a secret.
    [[nodiscard]] core::Result<InvitedAgent>
    invite(const domain::CallContext &call, const api::Agent &agent, int validSeconds) const;
    /// Sets the first secret of the agent that `token` belongs to. Returns AgentAuthRejected if the
    /// token is unknown, used or expired, except that the agent may repeat a successful call with
    /// the same `secretHash`.
    [[nodiscard]] core::Result<storage::EnrolledAgent> enroll(const domain::CallContext &call,
                                                              const QByteArray &token,
                                                              const QByteArray &secretHash) const;
    /// Sets a new secret that the calling agent generated itself. The old secret stays valid for a
    /// day. The call is safe to repeat. Returns WrongState if `usedSecret`, which the agent
    /// authenticated with, has already been replaced.
    [[nodiscard]] core::Result<void> renew(const domain::CallContext &call,
                                           QByteArrayView usedSecret,
                                           const QByteArray &secretHash) const;
    /// Creates a new secret. The old one stays valid for `graceSeconds`. Returns NotFound, or
    /// WrongState when the agent is revoked.
    [[nodiscard]] core::Result<RotatedSecret> rotate(const domain::CallContext &call,
                                                     const QUuid &agentId, int graceSeconds) const;

private:
    /// Creates the agent within `tx`. Returns the audit event.
    [[nodiscard]] core::Result<AuditEvent> create(storage::Transaction &tx, const api::Agent &agent,
                                                  const core::SecretBytes &secret) const;

    const UnitOfWork &m_unitOfWork;
    crypto::RandomSource &m_random;
    const FailedAttempts *m_failedAttempts;
};

} // namespace sb::services
