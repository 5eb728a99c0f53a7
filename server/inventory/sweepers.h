#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"

#include <chrono>
#include <optional>

namespace sb::services {
class PlainSettings;
}

namespace sb::sweepers {

/// Marks secrets as missing once partial discoveries have left them out for a while.
void addInventorySweepers(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                          std::chrono::seconds staleAfter, std::chrono::milliseconds interval);
/// Deletes the stored values of keys that are no longer plain. They're already hidden by then.
void addPlainValueSweeper(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                          const services::PlainSettings &plainSettings,
                          std::chrono::milliseconds interval);
/// Sets the initial default mount of stores, fills in the mount of provisional secrets, and then
/// queues the discoveries that are due.
void addStoreSweeper(Sweepers &sweepers, const services::UnitOfWork &unitOfWork,
                     std::optional<std::chrono::milliseconds> discoverInterval);

} // namespace sb::sweepers
