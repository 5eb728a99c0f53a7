// Text for the events of a request.
#pragma once

#include "console/style/colours.h"
#include "shared/api/access_request.h"

#include <optional>
#include <vector>

namespace sb::console {

struct EventText
{
    QString icon = {};
    Tone tone = Tone::Muted;
    /// Actor and action.
    QString title = {};
    /// Further facts, such as the comment of an approver.
    QString detail = {};
};

/// `request` contains the comments and reasons, which events lack.
[[nodiscard]] EventText eventText(const api::TimelineEvent &event,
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
