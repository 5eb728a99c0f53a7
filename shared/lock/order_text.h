// An order in words. They come from the order alone, never from the server.
#pragma once

#include "shared/lock/order.h"

namespace sb::lock {

/// Returns lines of plain text. The first is like `Change PASSWORD of vault eu kv/prod/db for
/// carl@example.org, until Mon 2027-01-11 09:00.` Times are local.
[[nodiscard]] QStringList linesOf(const Order &order);

} // namespace sb::lock
