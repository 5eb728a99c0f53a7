// Finds agents that may serve one store under different names.
#pragma once

#include "shared/api/agent.h"

namespace sb::api {

/// Returns a warning for each provider type whose agents disagree about their store's name. If the
/// agents are limited to a cluster or list several stores, the difference is taken to be
/// intentional.
[[nodiscard]] QStringList storeNameWarnings(const std::vector<Agent> &agents);

} // namespace sb::api
