// Jobs that create and remove temporary database users (docs/agent-protocol.md).
#pragma once

#include "agent/jobs/job_execution.h"

namespace sb::agent {

/// Creates a temporary database user and posts its credentials. This is what a read job does in a
/// store with ProviderType::createsDatabaseUsers.
[[nodiscard]] core::Result<JobResult>
createDatabaseUser(const JobTools &tools, const ParsedJob &job, const std::stop_token &stop);

/// Removes a temporary database user by revoking its lease. This is a job of type `revoke`.
[[nodiscard]] core::Result<JobResult> removeDatabaseUser(const JobTools &tools,
                                                         const ParsedJob &job, JobState &state,
                                                         const std::stop_token &stop);

} // namespace sb::agent
