// Read jobs, which send a secret's values to the server.
#pragma once

#include "agent/jobs/job_execution.h"
#include "agent/providers/bundle.h"

#include <vector>

namespace sb::agent {

/// Reads the requested keys and completes the job with their values. A request for all keys skips
/// those that the server would reject, so that the requester still gets the others.
[[nodiscard]] core::Result<JobResult> readSecret(const JobTools &tools, const ParsedJob &job,
                                                 JobState &state, const std::stop_token &stop);

/// Sends the values and reports `result`, in a single call unless the values are large. Returns
/// `result` with `isReported` set.
[[nodiscard]] core::Result<JobResult> completeRead(const JobTools &tools, const ParsedJob &job,
                                                   const std::vector<Bundle::Value> &values,
                                                   JobResult result, const std::stop_token &stop);

} // namespace sb::agent
