// Schema check for bodies with parts that are read after the root.
#pragma once

#include "server/platform/http/request.h"

namespace sb::handlers {

/// Call this after all readers have succeeded: they find more errors and describe them better. The
/// reader of the root alone would check too early. Returns 400 invalid_field on failure.
[[nodiscard]] core::Result<void> checkBodySchema(const http::Request &request,
                                                 const codec::JsonDocument &body);

} // namespace sb::handlers
