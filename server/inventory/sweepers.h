#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::sweepers {

/// Marks discovered secrets as missing when no agent has reported them for a while.
void addInventorySweepers(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                          std::chrono::seconds staleAfter, std::chrono::milliseconds interval);

} // namespace sb::sweepers
