// Queue of messages to deliver, shared by all servers. A claim assigns each message to one server.
// If that server dies, another one claims the message after the expiry.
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
    /// Messages older than `maxAge` are discarded after a failed attempt.
    NotificationOutbox(const UnitOfWork &unitOfWork, std::chrono::seconds maxAge)
        : m_unitOfWork(unitOfWork), m_maxAge(maxAge)
    {}

    /// Queues the reminders of up to `limit` requests, and returns the number of these requests.
    int remindApprovers(const domain::CallContext &system, int limit) const;
    /// Queues the lists of due secrets, and returns the number of their environments.
    int notifyAboutDueSecrets(const domain::CallContext &system) const;
    /// Queues the changes outside that one job has noticed. Returns false if no job is left.
    bool notifyAboutOutsideChanges(const domain::CallContext &system) const;
    /// Claims due messages within the limits in `room`. A claim lasts 6 min for mails and 1 min for
    /// others, so deliver them within that time.
    [[nodiscard]] ClaimedNotifications claimDue(const domain::CallContext &system,
                                                const storage::DeliveryRoom &room) const;
    void markDelivered(const domain::CallContext &system, const QUuid &claimId,
                       const domain::Notification &notification) const;
    /// Records a failed attempt and schedules a retry, not before `retryAfterSeconds` of the error.
    /// There is no retry after InvalidValue or for a message that is too old. NotFound disables the
    /// whole channel.
    ///
    /// The error text is stored for operators. It must contain no secrets, and at most the host of
    /// a URL. Returns the pause before the retry, or nullopt without a retry.
    std::optional<std::chrono::seconds> markFailed(const domain::CallContext &system,
                                                   const QUuid &claimId,
                                                   const domain::Notification &notification,
                                                   const core::Error &fault) const;
    /// Records an aborted attempt. Another server may deliver the message immediately.
    void release(const domain::CallContext &system, const QUuid &claimId,
                 const domain::Notification &notification) const;

private:
    /// Claims due messages, and gives each its requests. Finishes outdated ones unsent.
    [[nodiscard]] std::vector<domain::Notification>
    claimCurrent(storage::Transaction &tx, const QUuid &claimId,
                 const storage::DeliveryRoom &room) const;

    const UnitOfWork &m_unitOfWork;
    std::chrono::seconds m_maxAge;
};

} // namespace sb::services
