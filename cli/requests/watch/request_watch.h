// Waits for a request, or for the whole set that it belongs to.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Prints each new state until the request or its set has ended. Returns
/// the exit code, which is `done` only if every request was executed.
[[nodiscard]] int watchRequest(Session &session, const QUuid &id);

} // namespace sb::cli
