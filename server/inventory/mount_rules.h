// What the reports of a store's agents mean for its default mount.
#pragma once

#include "shared/api/store.h"

namespace sb::domain {

/// Sets `reportedMount` and `mountNote`. `agentMounts` has each reported mount once, and an empty
/// text if an agent reports none.
void judgeMounts(api::Store &store, QStringList agentMounts);

} // namespace sb::domain
