// Table request_reminders. A trigger adds a row for each request whose workflow wants a reminder.
#pragma once

#include "server/notifications/notification.h"
#include "server/platform/database/transaction.h"

namespace sb::storage {

namespace reminders {

/// Takes up to `limit` due rows, and queues one message for each person for whom one of their
/// requests waits. Nobody gets one for a request that an earlier reminder has listed. A pending
/// request is due again in a minute, for people who can decide it by then. Returns the number
/// of rows.
[[nodiscard]] int queueDue(Transaction &tx, int limit);
/// Returns what waits for the person now, and notes that they are reminded of it.
[[nodiscard]] domain::Reminder takeList(Transaction &tx, const QUuid &userId);

} // namespace reminders

} // namespace sb::storage
