// Table call_rates: rate limits over all servers. The calls of one minute may be used at once. They
// become available again one by one.
#pragma once

#include "server/platform/database/transaction.h"

#include <chrono>
#include <optional>

#include <QString>

namespace sb::storage {

namespace call_rates {

/// Takes one call from the subject's quota. Returns nullopt on success, otherwise the seconds
/// until a call is available. The row lock decides between concurrent calls.
[[nodiscard]] std::optional<int> take(Transaction &tx, const QString &subject, int perMinute);
/// Returns a call that `take` has taken.
void giveBack(Transaction &tx, const QString &subject, int perMinute);
/// Charges calls that were already made, even beyond the quota. Returns the time until the
/// whole quota is available, which is more than a minute if it was exceeded.
[[nodiscard]] std::chrono::microseconds spend(Transaction &tx, const QString &subject,
                                              int perMinute, int calls);

} // namespace call_rates

} // namespace sb::storage
