// Validation of request bodies against the published schemas.
#pragma once

#include "server/platform/http/route.h"

namespace sb::openapi {

/// Assigns a schema to each route in `table` that reads a body. Schemas are compiled once per
/// process. Throws std::logic_error if a route has no description.
void holdBodiesToSchemas(http::RouteTable &table);

} // namespace sb::openapi
