// Finds the rules whose reach is extended by default mounts. The list is empty if Vault wasn't
// in use before.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/policies/reach_gain.h"

#include <vector>

namespace sb::storage {

namespace reach_gains {

/// Lists the rules whose reach has grown in the last 30 days because a store got a default mount or
/// changed it.
[[nodiscard]] std::vector<domain::ReachGain> listRecent(Transaction &tx);

} // namespace reach_gains

} // namespace sb::storage
