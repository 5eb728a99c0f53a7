#include "console/session/event_effects.h"

#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using client::ChangeNotice;

namespace {

bool touchesRequest(const ChangeNotice &event, const api::AccessRequest &request)
{
    if (event.requestId() == core::toText(request.id))
        return true;
    if (request.setId && setIdOf(event) == request.setId && !isStep(event))
        return true;
    // Assume a match if the event doesn't name the secret.
    const QString path = event.content.value("effective_ref"_L1).toString();
    return !isStep(event) &&
           (path.isEmpty() || request.effectiveRef.isEmpty() || path == request.effectiveRef);
}

/// True if this type of event only occurs after a request was decided. By then, the request has
/// left the lists of waiting requests, unless it needs a review.
bool followsTheDecision(const ChangeNotice &event)
{
    const QString target = event.content.value("data"_L1)["target"_L1].toString();
    return event.type.startsWith("wrap."_L1) ||
           (event.type == "request.transition"_L1 && target == "executed"_L1);
}

} // namespace

std::optional<QUuid> setIdOf(const ChangeNotice &event)
{
    return core::uuidFromText(event.content.value("set_id"_L1).toString());
}

bool isStep(const ChangeNotice &event)
{
    if (event.type == "wrap.retrieve"_L1)
        return event.content.value("actor"_L1).toString().startsWith("agent:"_L1);
    if (event.type.startsWith("wrap."_L1))
        return event.type != "wrap.expire"_L1;
    if (event.type == "request.gitops_observation_finished"_L1)
        return event.content.value("data"_L1)["polling_state"_L1].toString() != "failed"_L1;
    return event.type.startsWith("job."_L1) || event.type.startsWith("request.gitops"_L1);
}

bool isOwnAction(const ChangeNotice &event, const QUuid &user)
{
    const QString id = core::toText(user);
    // Self-approvals don't count, because the requester may have approved in another program.
    const bool isVote = event.type == "request.approve"_L1 &&
                        event.content.value("requester_id"_L1).toString(id) != id;
    return event.content.value("actor"_L1).toString() == u"user:"_s + id &&
           (isVote || event.type == "request.submit"_L1);
}

bool mayChangeAnything(const ReceivedEvents &events)
{
    return events.empty() || std::ranges::any_of(events, [](const ChangeNotice &event) {
               return event.requestId().isEmpty();
           });
}

bool mayChangeRequest(const ReceivedEvents &events, const api::AccessRequest &request)
{
    return mayChangeAnything(events) || std::ranges::any_of(events, [&](const ChangeNotice &event) {
               return touchesRequest(event, request);
           });
}

bool mayChangeList(const ReceivedEvents &events)
{
    return mayChangeAnything(events) || !std::ranges::all_of(events, isStep);
}

bool mayChangeQueue(const ReceivedEvents &events, const std::vector<api::AccessRequest> &rows)
{
    const auto changesRows = [&rows](const ChangeNotice &event) {
        const auto isTouched = [&event](const api::AccessRequest &row) {
            return touchesRequest(event, row);
        };
        return !isStep(event) &&
               (!followsTheDecision(event) || std::ranges::any_of(rows, isTouched));
    };
    return mayChangeAnything(events) || std::ranges::any_of(events, changesRows);
}

bool mayAddEmergency(const ReceivedEvents &events)
{
    return mayChangeAnything(events) || std::ranges::any_of(events, [](const ChangeNotice &event) {
               return event.type == "request.submit"_L1 || event.type == "request.place"_L1 ||
                      event.type == "value.enter"_L1;
           });
}

bool changesUnheard(const api::AccessRequest &request, core::Timestamp now)
{
    const auto hasPassed = [now](const std::optional<core::Timestamp> &time) {
        return time && *time <= now;
    };
    if (request.isPending())
        return request.expiresAt <= now || hasPassed(request.notBefore);
    if (request.status == api::RequestStatus::Approved)
        return !request.notBefore || hasPassed(request.notBefore);
    return hasPassed(request.valuesExpireAt) ||
           (request.accessIsRunning.value_or(false) && hasPassed(request.accessEndsAt));
}

} // namespace sb::console
