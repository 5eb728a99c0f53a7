// Queues notifications in the table notification_outbox, in the transaction that triggers them.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/notification_event.h"

namespace sb::storage {

namespace outbox {

/// Queues one notification per channel for an event other than a status change. Doesn't check
/// whether the same notification was queued before.
void add(Transaction &tx, const QUuid &requestId, domain::NotificationEvent event,
         const QStringList &channels, const std::optional<QUuid> &actorId = {});

} // namespace outbox

} // namespace sb::storage
