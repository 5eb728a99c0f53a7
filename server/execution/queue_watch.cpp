#include "server/execution/queue_watch.h"

#include "server/agents/job_repository.h"

namespace sb::services {

bool QueueWatch::mayHaveWork(const QUuid &agentId)
{
    const std::lock_guard lock(m_mutex);
    const auto now = std::chrono::steady_clock::now();
    // Also refresh every second, because jobs become due and claims lapse without a commit, and a
    // change notice from another server can get lost.
    if (const quint64 changes = m_changes;
        changes != m_seenChanges || now - m_readAt >= std::chrono::seconds(1)) {
        m_agents = m_unitOfWork.readOnce(storage::jobs::agentsToWake);
        m_seenChanges = changes;
        m_readAt = now;
    }
    return m_agents.contains(agentId);
}

} // namespace sb::services
