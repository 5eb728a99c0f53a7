// Errors that a route may return: its own, and those implied by its entry in the route table.
#pragma once

#include "server/openapi/api_description.h"
#include "server/platform/http/route.h"

#include <map>

namespace sb::openapi {

/// Returns the codes by status, in the order of docs/errors.md. Throws std::logic_error for an
/// unknown code.
[[nodiscard]] std::map<int, QStringList> errorsOf(const http::Route &route,
                                                  const Operation &operation);

/// Returns the errors that can occur at any path, before a route is matched.
[[nodiscard]] std::map<int, QStringList> edgeErrors();

} // namespace sb::openapi
