#include "server/execution/idle_agents.h"

#include <algorithm>

namespace sb::services {

std::chrono::milliseconds IdleAgents::pauseFor(const QUuid &agentId, Clock::time_point now)
{
    const std::lock_guard lock(m_mutex);
    if (now - m_tidiedAt >= soon) {
        m_answered.removeIf([now](const auto &agent) { return now - agent.value() >= soon; });
        m_tidiedAt = now;
    }
    const auto known = m_answered.constFind(agentId);
    if (known == m_answered.constEnd() || now - *known >= soon) {
        m_answered.insert(agentId, now);
        return {};
    }
    const std::chrono::milliseconds fair = soon * m_answered.size() / maxAnswersPerSecond;
    const auto pause = std::clamp(fair, soon, maxPause);
    // A paused answer leaves later.
    m_answered.insert(agentId, now + pause);
    return pause;
}

} // namespace sb::services
