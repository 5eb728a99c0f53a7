// Finds the rules whose reach is extended by default mounts. Both lists are empty if Vault wasn't
// in use before.
#pragma once

#include "server/platform/database/transaction.h"
#include "server/policies/reach_gain.h"

#include <vector>

namespace sb::storage {

namespace reach_gains {

/// Lists the rules whose reach may grow once agents report their default mounts. The list is empty
/// if the database already has the table stores, or if the database role may not run migrations.
/// Only relies on the schema of the first version.
[[nodiscard]] std::vector<domain::ReachGain> listBeforeUpgrade(Transaction &tx);
/// Lists the rules whose reach has grown in the last 30 days because a store got a default mount or
/// changed it.
[[nodiscard]] std::vector<domain::ReachGain> listRecent(Transaction &tx);

} // namespace reach_gains

} // namespace sb::storage
