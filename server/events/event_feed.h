// Keeps the newest events of the audit trail in memory for all listeners of this server. One
// database read serves any number of listeners.
#pragma once

#include "server/audit/change_event.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/request_permissions.h"

#include <atomic>
#include <chrono>
#include <deque>
#include <memory>
#include <mutex>
#include <vector>

namespace sb::services {

struct FeedEvent : domain::ChangeEvent
{
    /// Who could see `accessRequest` when the event was read. Listeners use this to skip other
    /// teams' events.
    std::optional<domain::RequestAudience> audience = {};
    /// These two fields also come from the request identified by `accessRequest`.
    QString effectiveRef = {};
    std::optional<QUuid> setId = {};
};

using SharedEvent = std::shared_ptr<const FeedEvent>;

struct EventBatch
{
    /// Oldest first.
    std::vector<SharedEvent> events = {};
    /// The listener has received everything up to this position.
    domain::EventPosition upTo = {};
};

class EventFeed
{
public:
    explicit EventFeed(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    /// Signals that this server or another one has committed a change. Thread-safe, and never
    /// blocks.
    void noteChange() { ++m_changes; }

    /// Returns at most `limit` events after the given position. Safe from any thread. Throws
    /// StorageError.
    [[nodiscard]] EventBatch listAfter(domain::EventPosition after, int limit);
    /// Returns the start position for a new listener. Throws StorageError.
    [[nodiscard]] domain::EventPosition newest();
    /// Returns whether a client can resume at this position without missing events. Returns false
    /// if too many events have happened since, or if the position is in the future, for example
    /// after switching databases.
    [[nodiscard]] bool canResume(domain::EventPosition position);

private:
    using Clock = std::chrono::steady_clock;

    void refresh();
    [[nodiscard]] bool readPage();
    void resetCache();

    const UnitOfWork &m_unitOfWork;
    std::atomic<quint64> m_changes = 1;

    std::mutex m_mutex;
    quint64 m_seenChanges = 0;
    Clock::time_point m_refreshed = {};
    /// Contains the events after `m_begin` up to `m_end`.
    std::deque<SharedEvent> m_events;
    domain::EventPosition m_begin = {};
    domain::EventPosition m_end = {};
};

} // namespace sb::services
