// Reads values again within a running access.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// If the caller can use an access of this request, submits a repeat reveal, waits until an agent
/// has read the values, and returns its id. Otherwise returns nothing. Without `key`, the repeat
/// reveal covers all of the request's keys.
[[nodiscard]] QString requestRepeatReveal(Session &session, const QString &requestId,
                                          const QString &key);

} // namespace sb::cli
