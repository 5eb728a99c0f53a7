#include "server/notifications/notification_delivery.h"

#include "server/platform/channels/notification_channel.h"
#include "server/platform/database/storage_error.h"

#include <QLoggingCategory>
#include <QRegularExpression>

namespace sb::sweepers {

namespace {

Q_LOGGING_CATEGORY(notificationsLog, "sb.notifications")

/// Limits for concurrent attempts, in total and per receiver. The second one keeps a slow receiver
/// from blocking the others.
constexpr int maxAtOnce = 32;
constexpr int maxPerReceiver = 4;
/// The pause that ends a burst, in sweep intervals. It usually comes to 6 s, which is enough for a
/// script to send its next request.
constexpr int intervalsOfBurstPause = 3;

/// Returns the prefix for log lines about an attempt. The channel is redacted, because anyone
/// reading the log could post to the full URL.
QByteArray attemptText(const domain::Notification &notification)
{
    return QStringLiteral("notification %1 to %2, attempt %3")
        .arg(notification.id.toString(QUuid::WithoutBraces),
             domain::redactedText(notification.channel))
        .arg(notification.attempts)
        .toUtf8();
}

core::Result<void> deliverWithLink(const notify::Notifier &notifier,
                                   const services::FingerprintKey &fingerprints,
                                   domain::Notification notification, const std::stop_token &stop)
{
    domain::InvitationMail &invitation = notification.invitation.value();
    const auto link = fingerprints.openInvitationLink(notification.channel.section(u':', 1),
                                                      invitation.sealedLink);
    if (!link)
        return core::failure(core::ErrorCode::InvalidValue,
                             QStringLiteral("its link or address was changed in the database"));
    invitation.link = core::toText(*link);
    auto outcome = notifier.deliver(notification, stop);
    // A spam filter may quote the link in its rejection, which is stored and logged, so redact the
    // link's secret.
    static const QRegularExpression secret(QStringLiteral("(#|%23)[\\w-]{8,}"));
    if (!outcome)
        outcome.error().message.replace(secret, QStringLiteral("#…"));
    return outcome;
}

} // namespace

NotificationDelivery::NotificationDelivery(const services::NotificationOutbox &outbox,
                                           const notify::Notifier &notifier,
                                           const services::FingerprintKey &fingerprints,
                                           std::chrono::milliseconds interval, std::stop_token stop)
    : m_outbox(outbox), m_lackingKinds(notifier.lackingKinds()), m_interval(interval),
      m_stop(std::move(stop)),
      m_attempts([this, &notifier, &fingerprints](const domain::Notification &notification) {
          if (notification.invitation && !notification.invitation->sealedLink.isEmpty())
              return deliverWithLink(notifier, fingerprints, notification, m_stop);
          return notifier.deliver(notification, m_stop);
      })
{}

/// Returns as soon as one attempt ends or new notifications may be due, so that free slots are
/// filled. The other attempts continue.
Swept NotificationDelivery::sweep()
{
    if (!m_stop.stop_requested())
        startDue();
    if (m_attempts.count() == 0)
        return {};
    int delivered = 0;
    bool isRecorded = true;
    for (DeliveryAttempt &attempt : m_attempts.takeEnded(m_interval)) {
        const auto outcome = attempt.outcome.get();
        delivered += outcome ? 1 : 0;
        isRecorded = record(attempt, outcome) && isRecorded;
    }
    if (!isRecorded)
        throw storage::StorageError({}, QStringLiteral("results of notifications were not stored"));
    return {.changed = delivered, .more = true};
}

void NotificationDelivery::finish()
{
    while (m_attempts.count() > 0) {
        // `record` already logs any result that it can't store.
        for (DeliveryAttempt &attempt : m_attempts.takeEnded(m_interval))
            (void)record(attempt, attempt.outcome.get());
    }
}

QStringList NotificationDelivery::busyChannels()
{
    const auto now = Clock::now();
    m_resting.removeIf([now](const auto &entry) { return entry.value() <= now; });
    return m_attempts.channels() + m_resting.keys();
}

/// Claims one message per channel at a time, which keeps the messages of a channel in order. Each
/// round only claims for channels without a running attempt.
void NotificationDelivery::startDue()
{
    for (bool isNew = true; isNew && m_attempts.count() < maxAtOnce;) {
        const auto claimed =
            m_outbox.claimDue(systemCall(), {.overall = maxAtOnce - m_attempts.count(),
                                             .each = maxPerReceiver,
                                             .running = m_attempts.countByReceiver(),
                                             .busyChannels = busyChannels(),
                                             .lackingKinds = m_lackingKinds,
                                             .burstPause = intervalsOfBurstPause * m_interval});
        for (const domain::Notification &notification : claimed.notifications)
            m_attempts.start(claimed.claimId, notification);
        isNew = !claimed.notifications.empty();
    }
}

bool NotificationDelivery::record(const DeliveryAttempt &attempt, const core::Result<void> &outcome)
{
    const domain::CallContext system = systemCall();
    const domain::Notification &notification = attempt.notification;
    const QByteArray text = attemptText(notification);
    try {
        if (outcome) {
            m_outbox.markDelivered(system, attempt.claimId, notification);
            qCInfo(notificationsLog, "%s: delivered", text.constData());
            return true;
        }
        if (m_stop.stop_requested()) {
            m_outbox.release(system, attempt.claimId, notification);
            return true;
        }
        const core::Error &fault = outcome.error();
        if (fault.retryAfterSeconds > 0)
            m_resting[notification.channel] =
                Clock::now() + std::chrono::seconds(fault.retryAfterSeconds);
        const auto pause = m_outbox.markFailed(system, attempt.claimId, notification, fault);
        const QByteArray next =
            pause ? "again in " + QByteArray::number(pause->count()) + " s" : "giving up";
        qCWarning(notificationsLog, "%s: %s; %s", text.constData(), qUtf8Printable(fault.message),
                  next.constData());
        return true;
    } catch (const storage::StorageError &error) {
        qCWarning(notificationsLog, "%s: its result could not be stored: %s", text.constData(),
                  error.what());
        return false;
    }
}

} // namespace sb::sweepers
