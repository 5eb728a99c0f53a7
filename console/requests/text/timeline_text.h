// Text for the events of a request.
#pragma once

#include "console/parts/timeline.h"
#include "shared/api/access_request.h"

#include <optional>
#include <vector>

namespace sb::console {

/// Returns the timeline entry for an event. `request` supplies the comments and reasons, which
/// events don't include.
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
    /// When the server deletes the last value. The actual time may be later if the agent was slow.
    core::Timestamp end = {};
};

/// Works out the state of a read request's values from its events. Returns std::nullopt if they
/// don't show it.
[[nodiscard]] std::optional<ReadValues> readValuesIn(const std::vector<api::TimelineEvent> &events);

} // namespace sb::console
