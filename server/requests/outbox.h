// Puts messages into the table notification_outbox, in the transaction of their cause.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/notification_event.h"

namespace sb::storage {

namespace outbox {

/// Adds a message that is no change of the request's status, for each channel. It may repeat an
/// earlier one.
void add(Transaction &tx, const QUuid &requestId, domain::NotificationEvent event,
         const QStringList &channels, const std::optional<QUuid> &actorId = {});

} // namespace outbox

} // namespace sb::storage
