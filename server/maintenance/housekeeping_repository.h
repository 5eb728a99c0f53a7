// Deletion of old rows in tables that only grow: sessions, idempotency_keys, login_counters,
// call_rates, issued_deks and notification_outbox.
#pragma once

#include "server/platform/database/transaction.h"

namespace sb::storage {

/// Deleted rows per table.
struct Forgotten
{
    int sessions = 0;
    int idempotencyKeys = 0;
    int loginCounters = 0;
    int callRates = 0;
    int issuedDeks = 0;
    int notifications = 0;

    [[nodiscard]] int total() const
    {
        return sessions + idempotencyKeys + loginCounters + callRates + issuedDeks + notifications;
    }
};

namespace housekeeping {

/// Deletes at most `limit` rows of each table. Stored responses and call rates go when they
/// expire. Data keys go a day after their expiry and sessions a week after it. Login counters
/// go a day after the last attempt, or 90 days after a successful login. Messages go a month
/// after delivery or after the server gave up.
[[nodiscard]] Forgotten forgetOld(Transaction &tx, int limit);

} // namespace housekeeping

} // namespace sb::storage
