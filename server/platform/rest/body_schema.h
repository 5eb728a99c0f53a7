// Validates a body against its schema, for bodies with nested parts that are read after the root.
#pragma once

#include "server/platform/http/request.h"

namespace sb::handlers {

/// Call this after all readers have succeeded, because they find more errors and describe them
/// better. Leaving the check to the root's reader would run it too early. Returns 400 invalid_field
/// on failure.
[[nodiscard]] core::Result<void> checkBodySchema(const http::Request &request,
                                                 const codec::JsonDocument &body);

} // namespace sb::handlers
