// Paces responses to agents that ask for work without long polling. Otherwise, a thousand agents
// that ask again immediately would take server time away from users.
#pragma once

#include <chrono>
#include <mutex>

#include <QHash>
#include <QUuid>

namespace sb::services {

class IdleAgents
{
public:
    using Clock = std::chrono::steady_clock;

    /// An agent that polls again within this interval is delayed by at least this long.
    static constexpr std::chrono::milliseconds soon{1'000};
    /// Minimum time between two responses, across all agents. The per-agent delay isn't enough,
    /// because when many responses are queued, every agent waits so long that none appears to poll
    /// again within `soon`. The spacing also keeps the agents from coming back all at once.
    static constexpr std::chrono::milliseconds spacing{5};
    static constexpr std::chrono::milliseconds maxPause{5'000};

    /// Records that there is no work for the agent. Returns how long to delay the response. Safe
    /// from any thread.
    [[nodiscard]] std::chrono::milliseconds pauseFor(const QUuid &agentId,
                                                     Clock::time_point now = Clock::now());

private:
    std::mutex m_mutex;
    /// When each agent's latest response was, or will be, sent.
    QHash<QUuid, Clock::time_point> m_lastResponseAt;
    Clock::time_point m_tidiedAt;
    Clock::time_point m_nextTurn;
};

} // namespace sb::services
