// Runs a comparison of two secrets or folders, for `sbctl compare` and `sbctl copy`.
#pragma once

#include "cli/core/session.h"
#include "shared/api/comparison.h"

namespace sb::cli {

/// Starts a comparison and waits for the agents, showing progress if standard error is a terminal.
/// If they don't finish in time, the result isn't complete, and the keys that they haven't reported
/// are unknown. Doesn't print errors, so that the caller can continue without a comparison.
[[nodiscard]] client::ApiResult<api::Comparison> awaitComparison(const Session &session,
                                                                 const api::ComparisonInput &sides);

} // namespace sb::cli
