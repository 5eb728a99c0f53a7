#include "server/requests/decide/request_reminder.h"

#include "server/platform/common/not_found.h"
#include "server/requests/decide/reminder_rules.h"
#include "server/requests/outbox.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/sets/set_state.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;

namespace {

Result<void> checkIsWaitingRequester(const domain::Caller &caller,
                                     const storage::OpenedRequest &opened)
{
    if (caller.id != opened.request.requesterId)
        return failure(ErrorCode::Forbidden, u"Only the requester can send this message."_s);
    if (!opened.request.isPending() || opened.isOverdue)
        return failure(ErrorCode::NotPending,
                       u"This request is no longer waiting for a decision."_s);
    return domain::checkActsAsRequester(caller);
}

/// Returns the other members of the set that still need approvals.
std::vector<AccessRequest> othersToApprove(storage::Transaction &tx, const domain::StoredSet &set,
                                           const QUuid &namedId)
{
    std::vector<AccessRequest> others;
    for (const domain::SetMember &member : set.members) {
        if (member.id != namedId && member.needsApproval())
            others.push_back(storage::requests::find(tx, member.id).value());
    }
    return others;
}

/// Queues notifications for the requests that pass `checkMayNotify`, and returns their audit
/// events. If none passes, returns the error for the last request.
Result<std::vector<AuditEvent>> queueReminders(storage::Transaction &tx, const RequestQuery &query,
                                               const domain::Caller &caller,
                                               const std::vector<AccessRequest> &requests,
                                               domain::NotificationEvent event,
                                               const QString &action)
{
    std::vector<AuditEvent> events;
    Result<void> may;
    for (const AccessRequest &request : requests) {
        const domain::ReminderFacts facts = query.reminderFacts(tx, request);
        may = domain::checkMayNotify(request, facts, event);
        if (!may)
            continue;
        const QStringList &channels = facts.of(event).channels;
        storage::outbox::add(tx, request.id, event, channels, caller.id);
        events.push_back(requestEvent(
            action, request.id, {{u"message_count"_s, static_cast<qint64>(channels.size())}}));
    }
    if (events.empty())
        return failure(may);
    return events;
}

} // namespace

Result<AccessRequest> remindOfRequest(const UnitOfWork &unitOfWork, const RequestQuery &query,
                                      const domain::CallContext &call, const QUuid &id,
                                      domain::NotificationEvent event)
{
    const QString action = event == domain::NotificationEvent::Reminded
                               ? u"request.remind"_s
                               : u"request.call_emergency"_s;
    return unitOfWork.write(call, [&](storage::Transaction &tx) -> Result<Audited<AccessRequest>> {
        // If two calls arrive at once, the second one waits for this lock and then sees the first
        // one's messages.
        auto opened =
            storage::requests::lock(tx, id) ? storage::requests::open(tx, id) : std::nullopt;
        if (!opened || !domain::maySee(call.actor, opened->request))
            return notVisible(u"request");
        const auto set = addSetState(tx, opened->request);
        if (const auto may = checkIsWaitingRequester(call.actor, *opened); !may)
            return auditedRefusal(may.error(), action, requestResource(id), id);
        // A reminder covers the whole set. An emergency alert doesn't need to, because approving a
        // set of changes requires the emergency role for every member anyway.
        std::vector<AccessRequest> requests{opened->request};
        if (set && event == domain::NotificationEvent::Reminded)
            std::ranges::move(othersToApprove(tx, *set, id), std::back_inserter(requests));
        auto events = queueReminders(tx, query, call.actor, requests, event, action);
        if (!events)
            return auditedRefusal(events.error(), action, requestResource(id), id);
        auto details = query.details(tx, call, id);
        if (!details)
            return failure(details);
        details->reminders =
            domain::remindersOf(opened->request, query.reminderFacts(tx, opened->request));
        return Audited<AccessRequest>(std::move(*details), std::move(*events));
    });
}

} // namespace sb::services
