// Collects the routes of all subjects.
#pragma once

#include "server/app/service_set.h"
#include "server/platform/rest/routes.h"

namespace sb::app {

/// Adds the routes that the API's description has. `routes` must stay where it is, because some
/// handlers read it.
void addApiRoutes(handlers::Routes &routes, ServiceSet &set);
/// Adds the paths that routes had in earlier versions. They are not part of the API's description.
[[nodiscard]] http::RouteTable withFormerPaths(http::RouteTable table);

} // namespace sb::app
