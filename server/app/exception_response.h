// Translates exceptions into API errors without internal details.
#pragma once

#include "server/platform/common/caller.h"
#include "shared/core/error.h"

#include <exception>

namespace sb::app {

/// Logs the exception with the IDs of the call. Returns Unavailable when the database or memory is
/// the cause, otherwise Internal.
[[nodiscard]] core::Error faultResponse(const std::exception &fault,
                                        const domain::CallContext &call);

} // namespace sb::app
