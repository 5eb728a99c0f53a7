// Reads values again within a running access.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// If the caller can use an access of this request, submits a repeat reveal, waits until an agent
/// has read the values, and returns its id. Otherwise returns nothing. Without `key`, the look has
/// all keys of the request.
[[nodiscard]] QString lookAgain(Session &session, const QString &requestId, const QString &key);

} // namespace sb::cli
