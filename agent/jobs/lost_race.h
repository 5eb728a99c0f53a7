// What users see when a write replaced a different version from the one that the agent read.
#pragma once

#include "agent/jobs/job_work.h"

namespace sb::agent {

/// Adds the store's findings about a race to the write's result. We never repeat a write to repair
/// a lost race, because the second write could lose a race too.
[[nodiscard]] JobResult withWriteRace(const JobTools &tools, const Work &work, JobResult result,
                                      const WriteRace &race, const std::stop_token &stop);

} // namespace sb::agent
