// Lets users' calls wait for requests and sets to change. One database read serves all of them.
#pragma once

#include "server/platform/common/concurrency_limit.h"
#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/query/state_tag_repository.h"

#include <atomic>
#include <chrono>
#include <memory>
#include <mutex>

namespace sb::services {

/// All functions are safe from any thread.
class RequestWatch
{
public:
    /// Delays a response if there is no room to wait, so that a client that retries at once doesn't
    /// spin.
    static constexpr std::chrono::seconds pauseWithoutRoom{2};

    /// One waiting call.
    struct Watcher
    {
        storage::StateTags seen = {};
        Slot ownSlot = {};
        Slot connectionSlot = {};
        std::atomic<bool> hasChanged = false;
    };

    /// Watchers count toward `connections`, the limit for all of users' long-running calls. This
    /// leaves the remaining connections to agents and other calls.
    RequestWatch(const UnitOfWork &unitOfWork, ConcurrencyLimit watchers,
                 ConcurrencyLimit connections)
        : m_unitOfWork(unitOfWork), m_limit(std::move(watchers)),
          m_connections(std::move(connections))
    {}

    /// Returns the current tags of the targets that the caller may see.
    [[nodiscard]] storage::StateTags tagsOf(const domain::Caller &caller,
                                            const std::vector<contract::WaitTarget> &targets) const;

    /// Watches the targets in `seen` for as long as the result exists. Returns null if the caller
    /// or the server has too many watchers.
    [[nodiscard]] std::shared_ptr<const Watcher> add(const domain::Caller &caller,
                                                     storage::StateTags seen);

    /// Updates `hasChanged` in all watchers. Throws StorageError.
    void check();

private:
    [[nodiscard]] std::vector<std::shared_ptr<Watcher>> currentWatchers();

    const UnitOfWork &m_unitOfWork;
    ConcurrencyLimit m_limit;
    ConcurrencyLimit m_connections;
    std::mutex m_mutex;
    std::vector<std::weak_ptr<Watcher>> m_watchers;
};

} // namespace sb::services
