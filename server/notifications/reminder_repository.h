// Table request_reminders. A trigger adds a row for each request whose workflow wants a reminder.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/requests/access_request_repository.h"

#include <QList>
#include <QUuid>

namespace sb::storage {

namespace reminders {

/// Takes up to `limit` due rows, and queues one message for each person that any of those requests
/// is waiting for. A request triggers no reminder for people who already saw it in an earlier
/// reminder. A pending request becomes due again in a minute, to catch people who can decide it by
/// then. Returns the number of rows.
[[nodiscard]] int queueDue(Transaction &tx, int limit);
/// Returns the requests that are currently waiting for the person, soonest to expire first, and
/// records that the person was reminded of them.
[[nodiscard]] QList<QUuid> takeList(Transaction &tx, const RequestViewer &person);

} // namespace reminders

} // namespace sb::storage
