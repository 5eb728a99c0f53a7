// Compares selectors by their keys and values alone. To find the places that they match, see
// coverage/place_search.h.
#pragma once

#include "shared/api/policy.h"
#include "shared/api/project.h"

#include <vector>

namespace sb::domain {

/// Returns whether `whole` matches everything that `part` matches.
bool covers(const api::Selector &whole, const api::Selector &part);

/// Returns whether some place could match both selectors.
bool mayOverlap(const api::Selector &one, const api::Selector &other);

/// Adds environment_type to a selector that names an environment, if all matching environments have
/// the same type.
api::Selector withImpliedType(api::Selector selector,
                              const std::vector<api::Environment> &environments);

/// Returns a mistake that keeps the selector from matching any request, or an empty string.
QString validateSelector(const api::Selector &selector, const std::vector<api::Project> &projects,
                         const std::vector<api::Environment> &environments);

/// Returns whether the selector's conditions on project and environment match an environment that
/// has targets.
bool matchesAnyTarget(const api::Selector &selector,
                      const std::vector<api::Environment> &environments);

} // namespace sb::domain
