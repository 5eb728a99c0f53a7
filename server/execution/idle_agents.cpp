#include "server/execution/idle_agents.h"

#include <algorithm>

namespace sb::services {

std::chrono::milliseconds IdleAgents::pauseFor(const QUuid &agentId, Clock::time_point now)
{
    const std::lock_guard lock(m_mutex);
    if (now - m_tidiedAt >= soon) {
        m_lastResponseAt.removeIf([now](const auto &agent) { return now - agent.value() >= soon; });
        m_tidiedAt = now;
    }
    const auto turn = std::clamp(m_nextTurn, now, now + maxPause);
    m_nextTurn = turn + spacing;
    auto pause = std::chrono::ceil<std::chrono::milliseconds>(turn - now);
    const auto known = m_lastResponseAt.constFind(agentId);
    if (known != m_lastResponseAt.constEnd() && now - *known < soon)
        pause = std::max(pause, soon);
    // The response is sent only after the pause.
    m_lastResponseAt.insert(agentId, now + pause);
    return pause;
}

} // namespace sb::services
