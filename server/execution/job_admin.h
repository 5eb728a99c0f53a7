// Lists jobs and queues discovery jobs, the only kind that users may create.
#pragma once

#include "server/agents/job_repository.h"
#include "server/inventory/discovery.h"
#include "server/platform/transactions/unit_of_work.h"

#include <chrono>
#include <optional>

#include <QJsonObject>

namespace sb::services {

struct DiscoverJob
{
    /// Optional keys provider, cluster_name and agent_id, each a non-empty string.
    QJsonObject agentScope = {};
    /// Payload of a discover job (docs/agent-protocol.md). `target_provider_type` is required.
    QJsonObject payload = {};
    std::optional<QUuid> correlationId = {};
};

class JobAdmin
{
public:
    explicit JobAdmin(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Queues a discovery job. Returns InvalidValue with a JSON pointer when no agent could use the
    /// scope or payload.
    [[nodiscard]] core::Result<api::Job> enqueue(const domain::CallContext &call,
                                                 const DiscoverJob &job) const;
    /// Queues a discovery of the target, unless one is already queued or running, or was created
    /// within the last `recent`. Returns whether it queued a job.
    [[nodiscard]] core::Result<bool> enqueueScheduled(const domain::CallContext &call,
                                                      const domain::DiscoverTarget &target,
                                                      std::chrono::milliseconds recent) const;
    [[nodiscard]] core::Result<api::Job> get(const domain::CallContext &call,
                                             const QUuid &id) const;
    [[nodiscard]] core::Result<domain::Page<api::Job>> list(const domain::CallContext &call,
                                                            const storage::JobFilter &filter,
                                                            const domain::PageRequest &page) const;

private:
    /// Fills in the secret and the requester of each job whose access request the caller may see.
    void addSubjects(storage::Transaction &tx, const domain::CallContext &call,
                     std::vector<api::Job> &jobs) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
