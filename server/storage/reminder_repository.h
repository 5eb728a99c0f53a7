// Table request_reminders. A trigger adds a row for each request whose workflow wants a reminder.
#pragma once

#include "server/domain/notification.h"
#include "server/storage/transaction.h"

namespace sb::storage {

class ReminderRepository
{
public:
    /// Takes up to `limit` due rows, and queues one message for each person for whom one of their
    /// requests waits. Nobody gets one for a request that an earlier reminder has listed. A request
    /// that nobody can decide is due again after the same time. Returns the number of rows.
    [[nodiscard]] int queueDue(Transaction &tx, int limit) const;
    /// Returns what waits for the person now.
    [[nodiscard]] domain::Reminder waitingFor(Transaction &tx, const QUuid &userId) const;
};

} // namespace sb::storage
