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

} // namespace

Result<AccessRequest> remindOfRequest(const UnitOfWork &unitOfWork, const RequestQuery &query,
                                      const domain::CallContext &call, const QUuid &id,
                                      domain::NotificationEvent event)
{
    const QString action = event == domain::NotificationEvent::Reminded
                               ? u"request.remind"_s
                               : u"request.call_emergency"_s;
    return unitOfWork.write(call, [&](storage::Transaction &tx) -> Result<Audited<AccessRequest>> {
        // Of two calls at once, the second waits here, and then sees the messages of the first.
        auto opened =
            storage::requests::lock(tx, id) ? storage::requests::open(tx, id) : std::nullopt;
        if (!opened || !domain::maySee(call.actor, opened->request))
            return notVisible(u"request");
        (void)addSetState(tx, opened->request);
        const domain::ReminderFacts facts = query.reminderFacts(tx, opened->request);
        auto may = checkIsWaitingRequester(call.actor, *opened);
        if (may)
            may = domain::checkMayNotify(opened->request, facts, event);
        if (!may)
            return auditedRefusal(may.error(), action, requestResource(id), id);
        const QStringList &channels = facts.of(event).channels;
        storage::outbox::add(tx, id, event, channels, call.actor.id);
        auto details = query.details(tx, call, id);
        if (!details)
            return failure(details);
        details->reminders =
            domain::remindersOf(opened->request, query.reminderFacts(tx, opened->request));
        return Audited<AccessRequest>(
            std::move(*details),
            requestEvent(action, id, {{u"message_count"_s, static_cast<qint64>(channels.size())}}));
    });
}

} // namespace sb::services
