// Lets long-polling claims check whether there may be work for their agent. A single database read
// serves all of them. Otherwise, each one would search the queue after every commit.
#pragma once

#include "server/platform/transactions/unit_of_work.h"

#include <atomic>
#include <chrono>
#include <mutex>

#include <QSet>
#include <QUuid>

namespace sb::services {

class QueueWatch
{
public:
    explicit QueueWatch(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Reports a commit on this server or another one. Safe from any thread and never blocks.
    void noteChange() { ++m_changes; }

    /// Returns whether a claim is worth trying. This is only a hint: the claim itself decides
    /// whether the agent gets a job. Safe from any thread. Throws StorageError.
    [[nodiscard]] bool mayHaveWork(const QUuid &agentId);

private:
    const UnitOfWork &m_unitOfWork;
    std::atomic<quint64> m_changes = 1;

    std::mutex m_mutex;
    quint64 m_seenChanges = 0;
    std::chrono::steady_clock::time_point m_readAt;
    QSet<QUuid> m_agents;
};

} // namespace sb::services
