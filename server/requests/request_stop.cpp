#include "server/requests/request_stop.h"

#include "server/agents/job_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_state.h"
#include "server/requests/request_transitions.h"
#include "server/requests/values/database_user_removal.h"
#include "server/requests/values/database_user_rules.h"
#include "server/requests/values/open_ask_repository.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "server/requests/values/timed_access_repository.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using domain::AccessRequest;
using domain::RequestStatus;
using storage::Transaction;

Result<void> RequestStop::checkInTime(Transaction &tx, const AccessRequest &request) const
{
    // All code locks in this order: request, job, wraps.
    (void)storage::jobs::findLiveByRequestForUpdate(tx, request.id);
    return domain::checkCanBeEnded(request, storage::wraps::lockTraces(tx, request.id));
}

Result<QJsonObject> RequestStop::end(Transaction &tx, const AccessRequest &request,
                                     RequestStatus to, const QString &reason) const
{
    if (const auto inTime = checkInTime(tx, request); !inTime)
        return failure(inTime);
    const storage::TransitionFields fields{
        .rejectReason = to == RequestStatus::Rejected ? std::optional(reason) : std::nullopt,
        .failureReason = to == RequestStatus::Failed || to == RequestStatus::Expired
                             ? std::optional(reason)
                             : std::nullopt};
    if (!storage::requests::transition(tx, request.id, request.status, to, fields))
        return failure(core::ErrorCode::NotPending,
                       u"Someone else just changed this request. Review it again."_s);
    QJsonObject metadata{{u"shredded_wraps"_s, storage::wraps::shredByRequest(tx, request.id)}};
    if (request.status != RequestStatus::Pending)
        metadata.insert(u"from"_s, domain::toName(request.status));
    if (request.status == RequestStatus::Approved && request.jobId)
        metadata.insert(u"job_expired"_s,
                        storage::jobs::finish(tx, *request.jobId, api::JobStatus::Expired,
                                              u"The request was stopped."_s));
    return metadata;
}

std::vector<AuditEvent> RequestStop::endAccess(Transaction &tx, const AccessRequest &first,
                                               AccessEnder by) const
{
    // Wait for any transaction that is disabling the requester, because such a transaction may lock
    // an access after its requests, which is the reverse of the usual order.
    storage::users::holdUnchanged(tx, first.requesterId);
    if (!storage::timed_access::stop(tx, first.id))
        return {};
    const auto to =
        by == AccessEnder::Requester ? RequestStatus::Cancelled : RequestStatus::Rejected;
    std::vector<AuditEvent> events;
    int shredded = 0;
    for (const QUuid &id : storage::timed_access::lockOpenRepeatReveals(tx, first.id)) {
        auto metadata =
            end(tx, storage::requests::find(tx, id).value(), to, u"Access was ended."_s);
        // `end` fails for a request with a revealed value. That request stays executed, so just
        // shred its values.
        if (!metadata) {
            shredded += storage::wraps::shredByRequest(tx, id);
            continue;
        }
        shredded += metadata->value("shredded_wraps"_L1).toInt();
        metadata->insert(u"target"_s, domain::toName(to));
        metadata->insert(u"cause"_s, u"access ended"_s);
        events.push_back(requestEvent(u"request.transition"_s, id, *metadata));
    }
    QJsonObject metadata{{u"stopped_looks"_s, static_cast<qint64>(events.size())},
                         {u"shredded_wraps"_s, shredded}};
    if (by == AccessEnder::Disabling)
        metadata.insert(u"cause"_s, u"requester disabled"_s);
    events.insert(events.begin(), decisionEvent(u"request.end_access"_s, first, metadata));
    // Do this after the jobs have ended, so that it sees every database user that they recorded.
    if (domain::createsDatabaseUser(first))
        std::ranges::move(queueRemovalsOfAccess(tx, first.id), std::back_inserter(events));
    return events;
}

EndedRequests endRequestsOfDisabled(Transaction &tx, const QUuid &userId)
{
    EndedRequests ended;
    std::vector<AuditEvent> accessEvents;
    const auto endAccesses = [&] {
        for (const QUuid &id : storage::timed_access::listRunning(tx, userId, std::nullopt)) {
            for (AuditEvent &event : RequestStop().endAccess(
                     tx, storage::requests::find(tx, id).value(), AccessEnder::Disabling))
                accessEvents.push_back(std::move(event));
        }
    };
    // End the accesses first, because they must be locked before requests.
    endAccesses();
    for (const QUuid &id : storage::requests::lockOpenOf(tx, userId)) {
        const auto request = storage::requests::find(tx, id);
        // A pending request needs no action: it cannot be approved while its requester is disabled.
        if (!request || request->status == RequestStatus::Pending)
            continue;
        auto metadata = RequestStop().end(tx, *request, RequestStatus::Rejected,
                                          u"The requester's account was disabled."_s);
        if (!metadata) {
            ++ended.tooLate;
            continue;
        }
        metadata->insert(u"target"_s, domain::toName(RequestStatus::Rejected));
        metadata->insert(u"cause"_s, u"requester disabled"_s);
        ended.events.push_back(requestEvent(u"request.transition"_s, id, *metadata));
    }
    // End the accesses again, because the loop may have waited for a reveal that started one. That
    // reverses the lock order but can't deadlock: anyone who locks a running access has locked its
    // requester first.
    endAccesses();
    ended.stopped = static_cast<int>(ended.events.size());
    ended.events.append_range(accessEvents);
    // End the links after locking the requests, so that this also catches a link that was being
    // created. A link that was made with a stolen login must not work again when the account is
    // re-enabled.
    ended.links = storage::open_asks::endLinksOf(tx, userId);
    return ended;
}

} // namespace sb::services
