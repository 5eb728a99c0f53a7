#pragma once

#include "server/execution/job_admin.h"
#include "server/execution/job_queue.h"
#include "server/inventory/discovery.h"
#include "server/platform/sweepers/sweeper.h"

namespace sb::sweepers {

/// Returns jobs with an expired lease to the queue, or fails them after too many attempts.
void addJobRecovery(Sweepers &sweepers, const services::JobQueue &jobs,
                    std::chrono::milliseconds interval);
/// Queues discovery jobs for the targets in SB_DISCOVER_TARGETS_JSON, if there are any.
void addDiscoverSchedule(Sweepers &sweepers, const services::JobAdmin &jobs,
                         const std::vector<domain::DiscoverTarget> &targets,
                         std::chrono::milliseconds interval);

} // namespace sb::sweepers
