// Deletion of old rows in tables that only grow: sessions, idempotency_keys, login_counters,
// call_rates, issued_deks, notification_outbox and outside_versions.
#pragma once

#include "server/platform/database/transaction.h"

namespace sb::storage {

/// Number of deleted rows per table.
struct Forgotten
{
    int sessions = 0;
    int idempotencyKeys = 0;
    int loginCounters = 0;
    int callRates = 0;
    int issuedDeks = 0;
    int notifications = 0;
    int outsideVersions = 0;

    [[nodiscard]] int total() const
    {
        return sessions + idempotencyKeys + loginCounters + callRates + issuedDeks + notifications +
               outsideVersions;
    }
};

namespace housekeeping {

/// Deletes at most `limit` rows from each table. Stored responses and call rates are deleted when
/// they expire, data keys a day after they expire, and sessions a week after. Login counters are
/// kept for a day after the last attempt, and for 90 days after a successful login. Messages are
/// deleted a month after they were delivered or abandoned, and outside versions once their secret
/// has no open change.
[[nodiscard]] Forgotten forgetOld(Transaction &tx, int limit);

} // namespace housekeeping

} // namespace sb::storage
