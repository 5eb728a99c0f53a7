#pragma once

#include "server/maintenance/rewind_watch.h"
#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::sweepers {

/// Deletes expired sessions, stored idempotent responses, counters, data keys and notifications.
/// Failed attempts are deleted once the audit trail contains their count.
void addHousekeeping(Sweepers &sweepers, const services::UnitOfWork &unitOfWork);
void addRewindWatch(Sweepers &sweepers, services::RewindWatch &watch);

} // namespace sb::sweepers
