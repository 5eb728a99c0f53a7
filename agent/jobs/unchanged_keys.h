// Finds the keys that a patch sets to the value they already have, as happens when someone pastes a
// .env file. Anyone who knew such a value still knows it (docs/agent-protocol.md).
#pragma once

#include "agent/jobs/new_values.h"

#include <optional>

namespace sb::agent {

/// Returns the keys whose values wouldn't change. For a patch of the whole secret, also compares
/// the keys within it. Returns nullopt if the agent can't compare the values, or must not reveal
/// the result.
[[nodiscard]] std::optional<QStringList> unchangedKeysOf(const JobTools &tools, const Work &work,
                                                         const std::vector<NewValue> &values,
                                                         const StoredSecret &before);

} // namespace sb::agent
