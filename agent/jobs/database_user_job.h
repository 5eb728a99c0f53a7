// Jobs that create and remove temporary database users (docs/agent-protocol.md).
#pragma once

#include "agent/jobs/job_execution.h"

namespace sb::agent {

/// Runs a read in a store with ProviderType::createsDatabaseUsers.
[[nodiscard]] core::Result<JobResult>
createDatabaseUser(const JobTools &tools, const ParsedJob &job, const std::stop_token &stop);

/// Runs a job of the type `revoke`.
[[nodiscard]] core::Result<JobResult> removeDatabaseUser(const JobTools &tools,
                                                         const ParsedJob &job, JobState &state,
                                                         const std::stop_token &stop);

} // namespace sb::agent
