// Compares the requirements of two workflows. The second workflow counts as weaker unless each
// requirement provably stays or grows. So each of two workflows can be weaker than the other.
#pragma once

#include "shared/api/access_request.h"
#include "shared/api/workflow.h"

namespace sb::domain {

/// Returns the requirements that a request loses from `before` to `after`, in words that can follow
/// the name of a folder, such as `needs 1 of anybody instead of 2 of leads`. Channels, reminders
/// and times of waiting are no requirements.
[[nodiscard]] QStringList lossesOf(const api::Workflow &before, const api::Workflow &after,
                                   api::RequestType type);

} // namespace sb::domain
