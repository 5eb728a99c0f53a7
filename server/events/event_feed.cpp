#include "server/events/event_feed.h"

#include "server/audit/audit_stream_repository.h"
#include "server/platform/memory/call_memory.h"
#include "server/requests/access_request_repository.h"

#include <algorithm>

namespace sb::services {

using domain::EventPosition;
using storage::Transaction;

namespace {

constexpr int pageOfRefresh = 1000;
constexpr int maxPages = 4;
constexpr std::size_t maxInMemory = maxPages * pageOfRefresh;
constexpr qint64 maxCacheBytes = 16 * memory::mebibyte;
/// Every listener gets its own copy of a batch, so it ends once its events reach this size.
constexpr qint64 cachedBatchBytes = 64 * 1024;
/// A client that missed more events than this must reload its data instead of resuming.
constexpr int maxBacklog = 10'000;
/// Minimum time between two database reads if no change was reported. Listeners poll every 2 s.
constexpr std::chrono::milliseconds freshness{1000};

/// Estimates the memory of a cached event. Text takes up to twice as much in UTF-16.
qint64 memoryOf(const FeedEvent &event)
{
    constexpr qint64 overhead = 2048;
    return overhead + 2 * event.size;
}

/// Returns at most `limit` events after the position.
EventBatch readEvents(Transaction &tx, EventPosition after, int limit)
{
    const EventPosition horizon = storage::audit_stream::horizon(tx);
    std::vector<domain::ChangeEvent> page = storage::audit_stream::listChanges(tx, after, limit);
    QSet<QUuid> ids;
    for (const domain::ChangeEvent &event : page) {
        if (event.accessRequest)
            ids.insert(*event.accessRequest);
    }
    const auto requests = storage::requests::findMany(tx, ids);

    // A full page may stop short of the horizon, so only a partial page advances `upTo` that far.
    const bool isFull = std::ssize(page) == limit;
    EventBatch batch{.upTo = isFull ? after : std::max(after, horizon), .hasMore = isFull};
    for (domain::ChangeEvent &change : page) {
        FeedEvent event{std::move(change)};
        if (const auto request = requests.find(event.accessRequest.value_or(QUuid()));
            request != requests.end()) {
            event.audience = domain::audienceOf(*request);
            event.effectiveRef = request->effectiveRef;
            event.setId = request->setId;
            event.secretId = request->secretId;
        }
        batch.upTo = std::max(batch.upTo, event.position);
        batch.events.push_back(std::make_shared<const FeedEvent>(std::move(event)));
    }
    return batch;
}

} // namespace

EventFeed::EventFeed(const UnitOfWork &unitOfWork, memory::Budget &budget)
    : m_unitOfWork(unitOfWork), m_budget(budget), m_batchSize(pageOfRefresh), m_cacheMemory(budget)
{}

EventBatch EventFeed::read(EventPosition after, int limit)
{
    // Waiting for memory while holding the mutex would stall all streams.
    const memory::CallMemory charged(m_budget, memory::WhenFull::Continue);
    return m_batchSize.load(limit, [&](int rows) {
        return m_unitOfWork.read([&](Transaction &tx) { return readEvents(tx, after, rows); });
    });
}

/// Loads new events. Runs with the mutex held, so that concurrent callers share one read. To keep
/// that short, it reads no more events than fit in the cache, even after a long time without
/// listeners.
void EventFeed::refresh()
{
    const quint64 changes = m_changes;
    const bool isFirst = m_refreshed == Clock::time_point();
    if (!isFirst && changes == m_seenChanges && Clock::now() - m_refreshed < freshness)
        return;
    const auto began = Clock::now();
    bool isBehind = !isFirst;
    for (int page = 0; isBehind && page < maxPages; ++page)
        isBehind = readPage();
    if (isFirst || isBehind)
        resetCache();
    m_refreshed = began;
    m_seenChanges = changes;
}

/// Reads the next page into the cache. Returns whether there may be more events.
bool EventFeed::readPage()
{
    const EventBatch page = read(m_end, pageOfRefresh);
    qint64 bytes = m_cacheMemory.bytes();
    for (const SharedEvent &event : page.events)
        bytes += memoryOf(*event);
    m_events.append_range(page.events);
    m_end = page.upTo;
    while (m_events.size() > maxInMemory || bytes > maxCacheBytes) {
        bytes -= memoryOf(*m_events.front());
        m_begin = m_events.front()->position;
        m_events.pop_front();
    }
    m_cacheMemory.resize(bytes);
    return page.hasMore;
}

/// Clears the cache and restarts at the newest position. Clients with an older position are served
/// by separate reads.
void EventFeed::resetCache()
{
    // Read first, so that the cache stays intact if the read fails.
    const EventPosition now = m_unitOfWork.readOnce(storage::audit_stream::horizon);
    m_events.clear();
    m_cacheMemory.resize(0);
    m_begin = m_end = now;
}

/// Needs the mutex.
EventBatch EventFeed::listCached(EventPosition after, int limit) const
{
    EventBatch batch;
    auto next = std::ranges::upper_bound(m_events, after, std::less(),
                                         [](const SharedEvent &event) { return event->position; });
    for (qint64 bytes = 0;
         next != m_events.end() && std::ssize(batch.events) < limit && bytes < cachedBatchBytes;
         ++next) {
        bytes += (*next)->size;
        batch.events.push_back(*next);
    }
    batch.hasMore = next != m_events.end();
    batch.upTo = batch.hasMore ? batch.events.back()->position : std::max(after, m_end);
    return batch;
}

EventBatch EventFeed::listAfter(EventPosition after, int limit)
{
    {
        const std::lock_guard lock(m_mutex);
        refresh();
        if (after >= m_begin)
            return listCached(after, limit);
    }
    // This client's position is older than the cache. Query for it separately, without blocking
    // other listeners.
    return read(after, limit);
}

EventPosition EventFeed::newest()
{
    noteChange();
    const std::lock_guard lock(m_mutex);
    refresh();
    // The cache is ahead of a database that has gone back to an earlier state.
    if (m_unitOfWork.readOnce(storage::audit_stream::horizon) < m_end)
        resetCache();
    return m_end;
}

bool EventFeed::canResume(EventPosition position)
{
    if (position > newest())
        return false;
    {
        const std::lock_guard lock(m_mutex);
        if (position >= m_begin)
            return true;
    }
    return m_unitOfWork.read([&](Transaction &tx) {
        // If the database was moved or restored from a dump, it may lack changes that the client
        // has already seen.
        return position >= storage::audit_stream::origin(tx) &&
               (position.seq == 0 || storage::audit_stream::hasRowAt(tx, position)) &&
               storage::audit_stream::countBehind(tx, position, maxBacklog + 1) <= maxBacklog &&
               !storage::audit_stream::hasGapAfter(tx, position);
    });
}

} // namespace sb::services
