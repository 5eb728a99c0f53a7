// Keeps the newest events of the audit trail in memory for all listeners of this server. One
// database read serves any number of listeners.
#pragma once

#include "server/audit/change_event.h"
#include "server/platform/memory/batch_size.h"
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
    /// More events may be available immediately.
    bool hasMore = false;
};

class EventFeed
{
public:
    /// Both arguments must outlive the feed.
    EventFeed(const UnitOfWork &unitOfWork, memory::Budget &budget);

    /// Signals that this server or another one has committed a change. Thread-safe, and never
    /// blocks.
    void noteChange() { ++m_changes; }

    /// Returns at most `limit` events after the given position, and fewer if they are large. Safe
    /// from any thread. Throws StorageError.
    [[nodiscard]] EventBatch listAfter(domain::EventPosition after, int limit);
    /// Returns the start position for a new listener. Throws StorageError.
    [[nodiscard]] domain::EventPosition newest();
    /// Returns whether a client can resume at this position without missing events. Returns false
    /// if too many events have happened since, or if the position is in the future, for example
    /// after switching databases.
    [[nodiscard]] bool canResume(domain::EventPosition position);

private:
    using Clock = std::chrono::steady_clock;

    [[nodiscard]] EventBatch read(domain::EventPosition after, int limit);
    [[nodiscard]] EventBatch listCached(domain::EventPosition after, int limit) const;
    void refresh();
    [[nodiscard]] bool readPage();
    void resetCache();

    const UnitOfWork &m_unitOfWork;
    memory::Budget &m_budget;
    memory::BatchSize m_batchSize;
    std::atomic<quint64> m_changes = 1;

    std::mutex m_mutex;
    quint64 m_seenChanges = 0;
    Clock::time_point m_refreshed = {};
    /// Contains the events after `m_begin` up to `m_end`.
    std::deque<SharedEvent> m_events;
    memory::Claim m_cacheMemory;
    domain::EventPosition m_begin = {};
    domain::EventPosition m_end = {};
};

} // namespace sb::services
