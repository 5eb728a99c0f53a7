#include "server/execution/queue_watch.h"

#include "server/agents/job_repository.h"

namespace sb::services {

bool QueueWatch::mayHaveWork(const QUuid &agentId)
{
    const std::lock_guard lock(m_mutex);
    if (const quint64 changes = m_changes; changes != m_seenChanges) {
        m_agents = m_unitOfWork.readOnce(storage::jobs::agentsToWake);
        m_seenChanges = changes;
    }
    return m_agents.contains(agentId);
}

} // namespace sb::services
