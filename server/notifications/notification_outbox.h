// Queue of messages to deliver, shared by all servers. A claim assigns each message to one server.
// If that server dies, another server picks up the message once the claim expires.
#pragma once

#include "server/notifications/notification_outbox_repository.h"
#include "server/platform/transactions/unit_of_work.h"

#include <vector>

namespace sb::services {

struct ClaimedNotifications
{
    QUuid claimId = {};
    std::vector<domain::Notification> notifications = {};
};

class NotificationOutbox
{
public:
    /// A message older than `maxAge` is discarded after a failed attempt.
    NotificationOutbox(const UnitOfWork &unitOfWork, std::chrono::seconds maxAge)
        : m_unitOfWork(unitOfWork), m_maxAge(maxAge)
    {}

    /// Queues reminders for up to `limit` requests, and returns how many requests it processed.
    int remindApprovers(const domain::CallContext &system, int limit) const;
    /// Queues the lists of due secrets, and returns the number of environments that got one.
    int notifyAboutDueSecrets(const domain::CallContext &system) const;
    /// Takes one job that detected outside changes, and queues the messages about them. Returns
    /// false if no such job is left.
    bool notifyAboutOutsideChanges(const domain::CallContext &system) const;
    /// Claims due messages within the limits in `room`. A claim lasts 6 min for emails and 1 min
    /// for other messages, so deliver them within that time.
    [[nodiscard]] ClaimedNotifications claimDue(const domain::CallContext &system,
                                                const storage::DeliveryRoom &room) const;
    void markDelivered(const domain::CallContext &system, const QUuid &claimId,
                       const domain::Notification &notification) const;
    /// Records a failed attempt and schedules a retry, no sooner than the error's
    /// `retryAfterSeconds`. There is no retry after InvalidValue or for a message that is too old.
    /// NotFound disables the whole channel.
    ///
    /// The error text is stored for operators. It must contain no secrets, and at most the host of
    /// a URL. Returns the delay before the retry, or nullopt if there won't be one.
    std::optional<std::chrono::seconds> markFailed(const domain::CallContext &system,
                                                   const QUuid &claimId,
                                                   const domain::Notification &notification,
                                                   const core::Error &fault) const;
    /// Records an aborted attempt. Another server may deliver the message immediately.
    void release(const domain::CallContext &system, const QUuid &claimId,
                 const domain::Notification &notification) const;

private:
    /// Claims due messages and loads their requests. Outdated messages are marked as finished
    /// without being sent.
    [[nodiscard]] std::vector<domain::Notification>
    claimCurrent(storage::Transaction &tx, const QUuid &claimId,
                 const storage::DeliveryRoom &room) const;

    const UnitOfWork &m_unitOfWork;
    std::chrono::seconds m_maxAge;
};

} // namespace sb::services
