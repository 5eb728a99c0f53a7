#pragma once

#include "server/platform/common/caller.h"
#include "shared/core/result.h"

#include <cstdint>

namespace sb::domain {

/// Fails with FreshLoginRequired unless the caller has proven their identity in this session within
/// the last `seconds`. An API token never counts as proof. If `seconds` is 0, every caller passes.
[[nodiscard]] core::Result<void> checkFreshLogin(const CallContext &call, std::int64_t seconds);

} // namespace sb::domain
