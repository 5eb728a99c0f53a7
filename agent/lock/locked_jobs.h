// Jobs of an agent that has a lock file.
#pragma once

#include "agent/jobs/job_execution.h"
#include "agent/lock/lock_guard.h"

namespace sb::agent {

/// Like executeJob(), but only runs signed orders, listings, and jobs that an `unsigned` place
/// allows. Returns NotInLock for any other job, before touching a store. A running job also fails
/// with NotInLock if the file stops allowing it.
[[nodiscard]] core::Result<JobResult> executeUnderLock(LockGuard &guard, const JobTools &tools,
                                                       const ParsedJob &job, JobState &state,
                                                       const std::stop_token &stop);

} // namespace sb::agent
