// Warns when policies with the same priority will not rank in the order of the files. Existing
// policies keep their rank, so the same files would give a new server different rules.
#pragma once

#include "cli/config/config_source.h"
#include "shared/api/policy_tie.h"

#include <set>

namespace sb::cli {

/// Returns the priorities whose policies may rank out of file order once `wanted` is applied. Only
/// the server can tell whether they overlap. `current` lists its policies by rank.
[[nodiscard]] std::set<int> prioritiesOutOfOrder(const ConfigDocument &current,
                                                 const ConfigDocument &wanted);

/// Returns one warning for each policy that loses a tie to a policy listed after it.
[[nodiscard]] std::vector<ConfigFinding> orderWarnings(const ConfigSource &source,
                                                       const std::vector<api::PolicyTie> &ties);

/// The warning to show instead when the server did not report its ties.
[[nodiscard]] ConfigFinding uncheckedOrderWarning(const std::set<int> &priorities);

} // namespace sb::cli
