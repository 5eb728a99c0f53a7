// Queries for delivering the messages in table notification_outbox. A trigger on access_requests
// inserts the rows, in the same transaction that changes the request. A server whose claim has
// lapsed can't change the row.
#pragma once

#include "server/notifications/notification.h"
#include "server/platform/database/transaction.h"

#include <chrono>
#include <vector>

#include <QHash>

namespace sb::storage {

/// Number of deliveries that may start now.
struct DeliveryRoom
{
    int overall = 0;
    /// The limit per receiver. Deliveries in `running` count towards it.
    int each = 0;
    QHash<QString, int> running = {};
    /// Channels with a delivery in progress, or whose receiver requested a pause.
    QStringList busyChannels = {};
    /// Kinds of channels that this server can't deliver to. Their messages are left to other
    /// servers for the first five minutes.
    QStringList lackingKinds = {};
    /// A burst ends once its requester hasn't triggered a message for this long.
    std::chrono::milliseconds burstPause{0};
};

/// Duration of a claim. Longer than any attempt takes.
struct DeliveryLease
{
    std::chrono::seconds call{0};
    std::chrono::seconds mail{0};
};

namespace deliveries {

/// Claims due messages within the limits in `room` for the duration of `lease`, and counts the
/// attempt. Other servers skip them. Messages with the fewest attempts come first, then the longest
/// overdue. Claims one message per channel. Only `requestIds` is filled in, not `requests`.
[[nodiscard]] std::vector<domain::Notification> claimDue(Transaction &tx, const QUuid &claimId,
                                                         const DeliveryRoom &room,
                                                         const DeliveryLease &lease);
/// Returns false if another server has taken over the claim.
bool markDelivered(Transaction &tx, const QUuid &id, const QUuid &claimId);
bool postpone(Transaction &tx, const QUuid &id, const QUuid &claimId, std::chrono::seconds pause,
              const QString &fault);
bool giveUp(Transaction &tx, const QUuid &id, const QUuid &claimId, const QString &fault);

/// Disables a channel whose receiver no longer accepts messages: gives up on its waiting messages
/// and prevents new ones.
void leaveOut(Transaction &tx, const QString &channel);

} // namespace deliveries

} // namespace sb::storage
