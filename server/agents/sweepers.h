#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::sweepers {

/// Marks agents as stale that have sent no heartbeat for `staleAfter`. For an agent that has never
/// sent a heartbeat, the time counts from the agent's creation. Also revokes agents whose
/// enrollment token has expired unused.
void addAgentSweepers(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                      std::chrono::seconds staleAfter, std::chrono::milliseconds interval);

} // namespace sb::sweepers
