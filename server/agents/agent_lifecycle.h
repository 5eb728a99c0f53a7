// Manages an agent after it has been created: its public key, heartbeats and revocation.
#pragma once

#include "server/agents/agent_repository.h"
#include "server/platform/transactions/unit_of_work.h"

#include <optional>

namespace sb::services {

class AgentLifecycle
{
public:
    explicit AgentLifecycle(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Lists agents, oldest first.
    [[nodiscard]] core::Result<domain::Page<api::Agent>>
    list(const domain::PageRequest &page) const;
    /// Returns NotFound for an unknown ID.
    [[nodiscard]] core::Result<api::Agent> get(const QUuid &id) const;

    /// Stores the calling agent's X25519 key. Every call is audited, even if the key is unchanged.
    /// `usedSecret` is the secret that the agent authenticated with. Returns InvalidField unless
    /// the key is 32 bytes long, and AgentAuthRejected if the agent has since set a different key
    /// using a newer secret.
    [[nodiscard]] core::Result<void> setPublicKey(const domain::CallContext &call,
                                                  const QByteArray &key,
                                                  QByteArrayView usedSecret) const;

    /// Updates last_seen_at and stores what the agent reported. A stale agent becomes active again.
    [[nodiscard]] core::Result<void> heartbeat(const domain::CallContext &call,
                                               const storage::Heartbeat &beat) const;

    /// Permanently revokes the agent and returns its jobs to the queue. Repeated calls have no
    /// effect. Returns NotFound for an unknown agent.
    [[nodiscard]] core::Result<void> revoke(const domain::CallContext &call, const QUuid &agentId,
                                            const std::optional<QString> &reason) const;

private:
    [[nodiscard]] std::vector<AuditEvent> freeJobs(storage::Transaction &tx,
                                                   const QUuid &agentId) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
