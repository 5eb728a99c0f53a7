// Reads values again within a running access.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// If the request has a running access that the caller can use, submits a repeat reveal, waits for
/// an agent to read the values, and returns its ID. Otherwise returns an empty string. If `key` is
/// empty, the repeat reveal covers all of the request's keys.
[[nodiscard]] QString requestRepeatReveal(Session &session, const QString &requestId,
                                          const QString &key);

} // namespace sb::cli
