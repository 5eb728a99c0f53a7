// What the server's events can have changed, so that views load nothing else.
// resources/web/event_effects.js has the same rules.
#pragma once

#include "shared/api/access_request.h"
#include "shared/client/event_stream.h"

#include <vector>

namespace sb::console {

/// Events that arrived together. Empty if no event identifies the change, such as after an
/// interruption. In that case, anything may have changed.
using ReceivedEvents = std::vector<client::ChangeNotice>;

/// Returns the set of the event's request, if it is in one.
[[nodiscard]] std::optional<QUuid> setIdOf(const client::ChangeNotice &event);

/// True for a step of a job, a value or a rollout. Only the details of its request show it.
[[nodiscard]] bool isStep(const client::ChangeNotice &event);

/// True if the event is the submission or the vote for which `user` follows its request. Whoever
/// follows a request fetches it once after that action.
[[nodiscard]] bool isOwnAction(const client::ChangeNotice &event, const QUuid &user);

/// True unless all events are about requests. A new grant, for example, can change every view.
[[nodiscard]] bool mayChangeAnything(const ReceivedEvents &events);
/// Other requests for the same secret count too, because they can cause warnings. So do
/// the other members of its set.
[[nodiscard]] bool mayChangeRequest(const ReceivedEvents &events,
                                    const api::AccessRequest &request);
[[nodiscard]] bool mayChangeList(const ReceivedEvents &events);
/// For a list of requests that wait for a decision or a review. It has these `rows` now.
[[nodiscard]] bool mayChangeQueue(const ReceivedEvents &events,
                                  const std::vector<api::AccessRequest> &rows);
/// True if the user may be able to approve a further request in an emergency.
[[nodiscard]] bool mayAddEmergency(const ReceivedEvents &events);

/// True if the request waits for an agent, or if one of its times has passed since it was loaded.
/// No event, or only a late one, tells what becomes of the request then.
[[nodiscard]] bool changesUnheard(const api::AccessRequest &request, core::Timestamp now);

} // namespace sb::console
