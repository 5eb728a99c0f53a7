// Paces the answers to agents that ask for work without waiting at the server. A thousand that ask
// again at once would otherwise take the server's time from people.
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

    /// An agent that asks again within this time waits at least as long.
    static constexpr std::chrono::milliseconds soon{1'000};
    /// Time between two answers. It counts for all agents: in a long queue, nobody seems to ask
    /// again soon. It also keeps the agents from coming back all at once.
    static constexpr std::chrono::milliseconds spacing{5};
    static constexpr std::chrono::milliseconds maxPause{5'000};

    /// Notes that there is no work for the agent. Returns how long the answer must wait. Safe from
    /// any thread.
    [[nodiscard]] std::chrono::milliseconds pauseFor(const QUuid &agentId,
                                                     Clock::time_point now = Clock::now());

private:
    std::mutex m_mutex;
    /// When each agent gets its last answer.
    QHash<QUuid, Clock::time_point> m_answered;
    Clock::time_point m_tidiedAt;
    Clock::time_point m_nextTurn;
};

} // namespace sb::services
