// Warns when policies with the same priority won't be evaluated in the order that the files list
// them. Existing policies keep their rank, so the same files would produce different rules on a new
// server.
#pragma once

#include "cli/config/config_source.h"
#include "shared/api/policy_tie.h"

#include <set>

namespace sb::cli {

/// Returns the priorities whose policies may be evaluated out of file order once `wanted` is
/// applied. Only the server can determine whether those policies overlap. `current` must list its
/// policies by rank.
[[nodiscard]] std::set<int> prioritiesOutOfOrder(const ConfigDocument &current,
                                                 const ConfigDocument &wanted);

/// Returns one warning for each policy that loses a tie to a policy listed after it.
[[nodiscard]] std::vector<ConfigFinding> orderWarnings(const ConfigSource &source,
                                                       const std::vector<api::PolicyTie> &ties);

/// Returns the warning to show instead of orderWarnings() if the server didn't report its ties.
[[nodiscard]] ConfigFinding uncheckedOrderWarning(const std::set<int> &priorities);

} // namespace sb::cli
