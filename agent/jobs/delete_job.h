// Jobs that delete a secret in a recoverable way, and jobs that restore it.
#pragma once

#include "agent/jobs/job_execution.h"

namespace sb::agent {

[[nodiscard]] bool isDeleteOrRestore(const ParsedJob &job);

/// Runs a delete or restore job, with the same error handling as executeJob(). api::DeletedVersion
/// describes the results.
[[nodiscard]] core::Result<JobResult> deleteOrRestore(const JobTools &tools, const ParsedJob &job,
                                                      JobState &state, const std::stop_token &stop);

} // namespace sb::agent
