// Validates a body against its schema, for bodies with nested parts that are read after the root.
#pragma once

#include "server/platform/http/request.h"

namespace sb::handlers {

/// Call this after all ObjectReaders for the body have succeeded, because they find more errors
/// than the schema and describe them better. Leaving the check to the root's reader would run it
/// before the nested parts are read. Returns 400 invalid_field on failure.
[[nodiscard]] core::Result<void> checkBodySchema(const http::Request &request,
                                                 const codec::JsonDocument &body);

} // namespace sb::handlers
