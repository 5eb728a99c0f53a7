// Agents that ask for work again as soon as they have heard that there is none. Their answers wait,
// because a thousand such agents would otherwise take the server's time from people.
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

    /// An agent that asks again within this time is in a hurry.
    static constexpr std::chrono::milliseconds soon{1'000};
    /// Limit for the answers to all agents in a hurry together.
    static constexpr int maxAnswersPerSecond = 200;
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
};

} // namespace sb::services
