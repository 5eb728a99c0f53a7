// Submits the read requests whose values a command then waits for.
#pragma once

#include "cli/requests/read/awaited_read.h"

namespace sb::cli {

/// Requests a read of each target, using the element of `keys` at the same index, and adds it to
/// `reads`. Multiple targets are submitted as a set, or as several if there are too many. If one
/// can't be submitted, the earlier ones are already in `reads`, for awaitReads() to withdraw.
void requestTogether(Session &session, AwaitedReads &reads, const RequestTargets &targets,
                     const std::vector<QStringList> &keys);

} // namespace sb::cli
