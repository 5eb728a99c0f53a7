// Works out what the server's events may have changed, so that views only reload what they need.
// resources/web/event_effects.js uses the same rules.
#pragma once

#include "shared/api/access_request.h"
#include "shared/client/event_stream.h"

#include <vector>

namespace sb::console {

/// Events that arrived together. Empty if no event identifies the change, such as after an
/// interruption. In that case, anything may have changed.
using ReceivedEvents = std::vector<client::ChangeNotice>;

/// Returns the ID of the set that the event's request belongs to, if any.
[[nodiscard]] std::optional<QUuid> setIdOf(const client::ChangeNotice &event);

/// True for an intermediate step of a job, value or rollout. These steps are only shown in the
/// request's details.
[[nodiscard]] bool isStep(const client::ChangeNotice &event);

/// True if the event is `user`'s own submission or vote. Callers can ignore it, because that action
/// starts following the request, which fetches it once anyway.
[[nodiscard]] bool isOwnAction(const client::ChangeNotice &event, const QUuid &user);

/// True unless all of the events are about requests. A new grant, for example, can change every
/// view.
[[nodiscard]] bool mayChangeAnything(const ReceivedEvents &events);
/// True if the events may have changed `request`. Events about other requests for the same secret
/// count too, because they can cause warnings, and so do events about other members of its set.
[[nodiscard]] bool mayChangeRequest(const ReceivedEvents &events,
                                    const api::AccessRequest &request);
[[nodiscard]] bool mayChangeList(const ReceivedEvents &events);
/// True if the events may have changed a list of requests awaiting a decision or review. `rows` is
/// the list's current content.
[[nodiscard]] bool mayChangeQueue(const ReceivedEvents &events,
                                  const std::vector<api::AccessRequest> &rows);
/// True if there may be another request that the user can approve in an emergency.
[[nodiscard]] bool mayAddEmergency(const ReceivedEvents &events);

/// True if the request may change without a timely event, because it's waiting for an agent or one
/// of its deadlines has passed since it was loaded.
[[nodiscard]] bool changesUnheard(const api::AccessRequest &request, core::Timestamp now);

} // namespace sb::console
