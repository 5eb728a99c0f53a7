#include "server/notifications/delivery_attempts.h"

#include <QScopeGuard>

namespace sb::sweepers {

void DeliveryAttempts::start(const QUuid &claimId, const domain::Notification &notification)
{
    const AttemptIterator place = m_running.insert(
        m_running.end(), DeliveryAttempt{.claimId = claimId, .notification = notification});
    auto forget = qScopeGuard([&] { m_running.erase(place); });
    place->outcome = std::async(std::launch::async, [this, place] {
        const auto markEnded = qScopeGuard([&] {
            const std::lock_guard lock(m_mutex);
            m_ended.push_back(place);
            m_attemptEnded.notify_one();
        });
        return m_deliver(place->notification);
    });
    forget.dismiss();
}

std::vector<DeliveryAttempt> DeliveryAttempts::takeEnded(std::chrono::milliseconds timeout)
{
    std::vector<AttemptIterator> ended;
    {
        std::unique_lock lock(m_mutex);
        m_attemptEnded.wait_for(lock, timeout, [this] { return !m_ended.empty(); });
        ended.swap(m_ended);
    }
    std::vector<DeliveryAttempt> attempts;
    for (const AttemptIterator place : ended) {
        attempts.push_back(std::move(*place));
        m_running.erase(place);
    }
    return attempts;
}

QHash<QString, int> DeliveryAttempts::countByReceiver() const
{
    QHash<QString, int> counts;
    for (const DeliveryAttempt &attempt : m_running)
        ++counts[attempt.notification.receiver];
    return counts;
}

QStringList DeliveryAttempts::channels() const
{
    QStringList all;
    for (const DeliveryAttempt &attempt : m_running)
        all.append(attempt.notification.channel);
    return all;
}

} // namespace sb::sweepers
