// Assembles the route table from all parts of the API.
#pragma once

#include "server/app/service_set.h"
#include "server/platform/rest/routes.h"

namespace sb::app {

/// Adds the routes that are part of the API description. Some handlers read `routes`, so it must
/// not be moved or destroyed.
void addApiRoutes(handlers::Routes &routes, ServiceSet &set);

} // namespace sb::app
