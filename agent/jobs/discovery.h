// Reports a provider's secrets to the server's inventory: names and metadata, no values.
#pragma once

#include "agent/jobs/job_execution.h"

namespace sb::agent {

/// Lists the store's secrets and reports them. Fails if the payload is invalid or the provider
/// can't list its secrets. The server treats unreported secrets as missing. The returned note names
/// the places that the listing skipped.
[[nodiscard]] core::Result<JobResult> discover(const JobTools &tools, const ParsedJob &job,
                                               const std::stop_token &stop);

/// True if the job is a discovery of a single secret.
[[nodiscard]] bool isInspection(const ParsedJob &job);

/// Reads one secret as a read job does, but returns only its state. Skips reading the value if the
/// store shows that the secret is still at the version whose keys the server knows.
[[nodiscard]] core::Result<JobResult> inspect(const JobTools &tools, const ParsedJob &job,
                                              JobState &state, const std::stop_token &stop);

} // namespace sb::agent
