// Concurrent delivery attempts, each on its own thread.
#pragma once

#include "server/notifications/notification.h"
#include "shared/core/result.h"

#include <chrono>
#include <condition_variable>
#include <functional>
#include <future>
#include <list>
#include <mutex>
#include <vector>

#include <QHash>
#include <QStringList>

namespace sb::sweepers {

struct DeliveryAttempt
{
    QUuid claimId = {};
    domain::Notification notification = {};
    /// Ready when the attempt has ended.
    std::future<core::Result<void>> outcome = {};
};

/// Not thread-safe: use it from one thread. The destructor waits for all attempts.
class DeliveryAttempts
{
public:
    using Deliver = std::function<core::Result<void>(const domain::Notification &)>;

    explicit DeliveryAttempts(Deliver deliver) : m_deliver(std::move(deliver)) {}

    void start(const QUuid &claimId, const domain::Notification &notification);
    /// Removes and returns the finished attempts, in the order in which they finished. Waits up to
    /// `timeout` for the first one.
    [[nodiscard]] std::vector<DeliveryAttempt> takeEnded(std::chrono::milliseconds timeout);

    [[nodiscard]] int count() const { return static_cast<int>(m_running.size()); }

    [[nodiscard]] QHash<QString, int> countByReceiver() const;
    [[nodiscard]] QStringList channels() const;

private:
    using AttemptIterator = std::list<DeliveryAttempt>::iterator;

    Deliver m_deliver;
    std::mutex m_mutex;
    std::condition_variable m_attemptEnded;
    std::vector<AttemptIterator> m_ended;
    /// Declared last, so that it is destroyed first: its threads use the members above.
    std::list<DeliveryAttempt> m_running;
};

} // namespace sb::sweepers
