// An order in words. They come from the order alone, never from the server.
#pragma once

#include "shared/lock/order.h"

namespace sb::lock {

inline constexpr QStringView confirmedText = u"Executed. The agent has confirmed it.";
inline constexpr QStringView unconfirmedText =
    u"The server says executed, but the agent has not confirmed it. Check the secret.";
inline constexpr QStringView withoutOrderText =
    u"The server says executed, but this locked secret had no order for it. Unless the request is "
    u"older than the lock, check the secret.";
/// For a machine that has not made the order.
inline constexpr QStringView uncheckedText =
    u"The server says executed. Only the requester's machine can check that.";

/// Returns lines of plain text. The first is like `Change PASSWORD of vault eu kv/prod/db for
/// carl@example.org, until Mon 2027-01-11 09:00.` Times are local.
[[nodiscard]] QStringList linesOf(const Order &order);

} // namespace sb::lock
