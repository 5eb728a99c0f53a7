#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::sweepers {

/// Adds a sweeper that marks agents as stale if they haven't sent a heartbeat for `staleAfter`,
/// counting from creation for agents that never sent one. It also revokes agents whose enrollment
/// token expired unused.
void addAgentSweepers(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                      std::chrono::seconds staleAfter, std::chrono::milliseconds interval);

} // namespace sb::sweepers
