// Lifecycle of an agent after its creation: public key, heartbeats and revocation.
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

    /// Stores the X25519 key of the calling agent. Returns InvalidField unless the key has 32
    /// bytes. Every call is audited, even without a change. `usedSecret` is the secret with which
    /// the agent has called. Returns AgentAuthRejected if the agent has meanwhile set another key
    /// with a newer secret.
    [[nodiscard]] core::Result<void> setPublicKey(const domain::CallContext &call,
                                                  const QByteArray &key,
                                                  QByteArrayView usedSecret) const;

    /// Updates last_seen_at and what the agent reports. A stale agent becomes active again.
    [[nodiscard]] core::Result<void> heartbeat(const domain::CallContext &call,
                                               const storage::Heartbeat &beat) const;

    /// Revokes the agent for good and returns its jobs to the queue. Repeated calls have no effect.
    /// Returns NotFound.
    [[nodiscard]] core::Result<void> revoke(const domain::CallContext &call, const QUuid &agentId,
                                            const std::optional<QString> &reason) const;

private:
    [[nodiscard]] std::vector<AuditEvent> freeJobs(storage::Transaction &tx,
                                                   const QUuid &agentId) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
