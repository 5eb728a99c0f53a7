// Queries for the `call_rates` table, which implements rate limits across all servers. A full
// minute's quota can be used in a burst, and is then replenished one call at a time.
#pragma once

#include "server/platform/database/transaction.h"

#include <chrono>
#include <optional>

#include <QString>

namespace sb::storage {

namespace call_rates {

/// Takes one call from the subject's quota. Returns nullopt on success, or otherwise the number of
/// seconds until a call is available. The row lock serializes concurrent calls.
[[nodiscard]] std::optional<int> take(Transaction &tx, const QString &subject, int perMinute);
/// Refunds a call that `take` deducted.
void giveBack(Transaction &tx, const QString &subject, int perMinute);
/// Charges calls that were already made, even beyond the quota. Returns the time until the
/// whole quota is available, which is more than a minute if it was exceeded.
[[nodiscard]] std::chrono::microseconds spend(Transaction &tx, const QString &subject,
                                              int perMinute, int calls);

} // namespace call_rates

} // namespace sb::storage
