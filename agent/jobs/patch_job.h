// Patch jobs, which merge new values into a secret without ever applying them twice.
#pragma once

#include "agent/jobs/job_execution.h"

namespace sb::agent {

/// Writes the job's values. If an earlier claim may already have written them, first checks the
/// store for the outcome, and writes nothing if that can't be determined.
[[nodiscard]] core::Result<JobResult> patch(const JobTools &tools, const ParsedJob &job,
                                            JobState &state, const std::stop_token &stop);

} // namespace sb::agent
