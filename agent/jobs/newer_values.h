// Keeps a patch from overwriting values that someone set in the store after its request was
// submitted (docs/agent-protocol.md).
#pragma once

#include "agent/jobs/new_values.h"

namespace sb::agent {

/// Fails with InvalidValue if `now` has a different value for one of the keys than the job's base
/// version, unless that is the value being written. If the two can't be compared, any other version
/// fails. `checked` is an earlier read of this claim that passed, or null.
[[nodiscard]] core::Result<void>
checkAgainstBases(const JobTools &tools, const ParsedJob &job, const Work &work,
                  const std::vector<NewValue> &values, const StoredSecret &now,
                  const StoredSecret *checked, const std::stop_token &stop);

/// Returns whether checkAgainstBases() accepts `now` whatever the values are.
[[nodiscard]] bool isAtBases(const JobTools &tools, const ParsedJob &job, const Work &work,
                             const StoredSecret &now, const std::stop_token &stop);

} // namespace sb::agent
