// Delivers the notifications that workflows trigger. It needs its own SweeperRunner, because
// receivers can be slow.
#pragma once

#include "server/notifications/delivery_attempts.h"
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notifier.h"
#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/fingerprint_key.h"

#include <stop_token>

namespace sb::sweepers {

class NotificationDelivery final : public Sweeper
{
public:
    /// All references must outlive this object. `stop` aborts running attempts.
    NotificationDelivery(const services::NotificationOutbox &outbox,
                         const notify::Notifier &notifier,
                         const services::FingerprintKey &fingerprints,
                         std::chrono::milliseconds interval, std::stop_token stop);

    [[nodiscard]] QString name() const override { return QStringLiteral("notifications"); }

    [[nodiscard]] std::chrono::milliseconds interval() const override { return m_interval; }

    /// All servers deliver at the same time, and a claim assigns each message to one of them. A
    /// server that had to wait for the sweeper lock might record its outcomes too late.
    [[nodiscard]] bool isShared() const override { return true; }

    [[nodiscard]] Swept sweep() override;
    /// Waits for the running attempts and records their outcomes. If `stop` aborted an attempt, its
    /// message is released to other servers.
    void finish() override;

private:
    using Clock = std::chrono::steady_clock;

    void startDue();
    /// Returns the channels that must not receive a message now.
    [[nodiscard]] QStringList busyChannels();
    /// Records one outcome. When the database fails, the outcome is logged as lost, and the message
    /// is delivered again after its claim expires.
    [[nodiscard]] bool record(const DeliveryAttempt &attempt, const core::Result<void> &outcome);

    const services::NotificationOutbox &m_outbox;
    QStringList m_lackingKinds;
    std::chrono::milliseconds m_interval;
    std::stop_token m_stop;
    /// Channels whose receiver sent Retry-After, with the time when they may be used again.
    QHash<QString, Clock::time_point> m_resting;
    DeliveryAttempts m_attempts;
};

} // namespace sb::sweepers
