// Gets the values of a patch from the server.
#pragma once

#include "agent/jobs/new_values.h"

namespace sb::agent {

/// Fetches and decrypts all of the job's values, in the order of its `wraps`. That takes a single
/// call, unless they are large. If `write` is set, the same call also does what recordWrite() does.
[[nodiscard]] core::Result<std::vector<NewValue>>
fetchValues(const JobTools &tools, const ParsedJob &job,
            const std::optional<client::WriteRecord> &write, const std::stop_token &stop);

} // namespace sb::agent
