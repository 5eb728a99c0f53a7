// Finds what gains reach by default mounts. Both lists are empty where Vault was not used before.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/policies/reach_gain.h"

#include <vector>

namespace sb::storage {

namespace reach_gains {

/// Lists what may gain once agents report their default mounts. The list is empty in a database
/// that knows stores, and for a role that may not migrate. Reads only what the first version had.
[[nodiscard]] std::vector<domain::ReachGain> listBeforeUpgrade(Transaction &tx);
/// Lists what has gained in the last 30 days, because a store got or changed its default mount.
[[nodiscard]] std::vector<domain::ReachGain> listRecent(Transaction &tx);

} // namespace reach_gains

} // namespace sb::storage
