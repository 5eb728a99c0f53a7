#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::sweepers {

/// Marks agents as stale when they have sent no heartbeat for a while. For agents that never sent
/// one, the time counts from their creation.
void addAgentSweepers(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                      std::chrono::seconds staleAfter, std::chrono::milliseconds interval);

} // namespace sb::sweepers
