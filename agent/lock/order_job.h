// Executes a signed order.
#pragma once

#include "agent/jobs/job_execution.h"
#include "agent/lock/lock_guard.h"

namespace sb::agent {

/// Runs the order. The only things taken from the job are the order itself, the signatures, the
/// request ID and the wrap IDs. Everything else comes from the order and the journal.
[[nodiscard]] core::Result<JobResult> executeOrder(LockGuard &guard, const JobTools &tools,
                                                   const ParsedJob &job, JobState &state,
                                                   const std::stop_token &stop);

} // namespace sb::agent
