// Text for the events of a request.
#pragma once

#include "console/parts/timeline.h"
#include "shared/api/access_request.h"

#include <optional>
#include <vector>

namespace sb::console {

/// `request` contains the comments and reasons, which events lack.
[[nodiscard]] TimelineEntry timelineEntry(const api::TimelineEvent &event,
                                          const api::AccessRequest &request);

/// Returns how a finished request ended and who ended it, e.g. `Approved by Abe`. If the outcome is
/// unknown, another line says what to check. Empty for a pending request.
[[nodiscard]] QString outcomeText(const api::AccessRequest &request);

/// Values that an agent has read for the requester.
struct ReadValues
{
    /// Number of values that have not been revealed yet.
    int waiting = 0;
    /// The server deletes the last one then, or later if the agent needed long.
    core::Timestamp end = {};
};

/// `events` are those of a request to read. Returns nothing if they do not tell it.
[[nodiscard]] std::optional<ReadValues> readValuesIn(const std::vector<api::TimelineEvent> &events);

} // namespace sb::console
