// OpenAPI 3.1 document of a server, made from its route table and the description of its routes.
#pragma once

#include "server/openapi/api_description.h"
#include "server/platform/http/route.h"

namespace sb::openapi {

/// Paths, permissions, query parameters and limits come from `table`, and everything else from
/// `description`. Throws std::logic_error if a route or one of its parameters has no description.
[[nodiscard]] QJsonObject openApiDocument(const http::RouteTable &table,
                                          const ApiDescription &description);

/// Returns `public`, `bearer`, `session` or `agent`.
[[nodiscard]] QString nameOf(http::AuthClass auth);

} // namespace sb::openapi
