// Table request_reminders. A trigger adds a row for each request whose workflow wants a reminder.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request_repository.h"

#include <QList>
#include <QUuid>

namespace sb::storage {

namespace reminders {

/// Takes up to `limit` due rows, and queues one message for each person for whom one of their
/// requests waits. Nobody gets one for a request that an earlier reminder has listed. A pending
/// request is due again in a minute, for people who can decide it by then. Returns the number
/// of rows.
[[nodiscard]] int queueDue(Transaction &tx, int limit);
/// Returns what waits for the person now, the first to expire first, and notes that they are
/// reminded of it.
[[nodiscard]] QList<QUuid> takeList(Transaction &tx, const RequestViewer &person);

} // namespace reminders

} // namespace sb::storage
