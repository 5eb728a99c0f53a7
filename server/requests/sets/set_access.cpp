#include "server/requests/sets/set_access.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_stop.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "server/requests/values/timed_access_rules.h"

#include <algorithm>
#include <map>
#include <utility>

namespace sb::services {

using namespace Qt::StringLiterals;
using domain::AccessRequest;
using domain::RequestStatus;
using storage::Transaction;

namespace {

/// Returns the members of the request's set. Each repeat reveal is replaced by the request that
/// started its access, and that request's set is included too. The result is sorted by ID, so that
/// concurrent calls lock the requests in the same order.
std::map<QUuid, AccessRequest> coveredRequests(Transaction &tx, const AccessRequest &named,
                                               const AccessRequest &first)
{
    std::map<QUuid, AccessRequest> found{{first.id, first}};
    QSet<QUuid> seenSets;
    QSet<QUuid> nextSets;
    const auto addSetOf = [&](const AccessRequest &request) {
        if (request.setId && !seenSets.contains(*request.setId)) {
            seenSets.insert(*request.setId);
            nextSets.insert(*request.setId);
        }
    };
    const auto addMember = [&](const QUuid &id) {
        auto request = storage::requests::find(tx, id);
        if (request && request->accessRequestId)
            request = storage::requests::find(tx, *request->accessRequestId);
        if (request && found.emplace(request->id, *request).second)
            addSetOf(*request);
    };
    addSetOf(named);
    addSetOf(first);
    while (!nextSets.isEmpty()) {
        for (const domain::StoredSet &set :
             storage::sets::findMany(tx, std::exchange(nextSets, {}))) {
            for (const domain::SetMember &member : set.members)
                addMember(member.id);
        }
    }
    return found;
}

/// Locks the member, or the request that a concurrent correction has replaced it with.
AccessRequest lockMember(Transaction &tx, const QUuid &id)
{
    AccessRequest request = storage::requests::findForUpdate(tx, id).value();
    while (request.correctedById)
        request = storage::requests::findForUpdate(tx, *request.correctedById).value();
    return request;
}

/// Returns whether a locked read can still reveal a value, now or once it has been executed.
bool canStillReveal(Transaction &tx, const AccessRequest &request)
{
    if (request.status != RequestStatus::Executed)
        return request.isPending() || request.status == RequestStatus::Approved;
    // Lock the values to wait for a concurrent reveal, which may start the access.
    (void)storage::wraps::lockTraces(tx, request.id);
    const auto isUnrevealed = [](const domain::SecretWrap &wrap) {
        return !wrap.consumedAt && !wrap.shreddedAt && !wrap.expired;
    };
    return std::ranges::any_of(storage::wraps::listByRequest(tx, request.id), isUnrevealed) ||
           storage::requests::find(tx, request.id).value().accessIsRunning.value_or(false);
}

/// Stops a read that had no running access when the call began. The read must be locked.
std::vector<AuditEvent> stopRead(Transaction &tx, const AccessRequest &request, AccessEnder by)
{
    const auto to =
        by == AccessEnder::Requester ? RequestStatus::Cancelled : RequestStatus::Rejected;
    if (auto metadata = RequestStop().end(tx, request, to, u"Access was ended."_s)) {
        metadata->insert(u"target"_s, domain::toName(to));
        metadata->insert(u"cause"_s, u"access ended"_s);
        return {requestEvent(u"request.transition"_s, request.id, *metadata)};
    }
    // A concurrent reveal has started the access after all.
    if (request.accessSeconds)
        return RequestStop().endAccess(tx, request, by);
    // A partly revealed one-time read stays executed, but loses its other values.
    return {decisionEvent(u"request.end_access"_s, request,
                          {{u"stopped_looks"_s, 0},
                           {u"shredded_wraps"_s, storage::wraps::shredByRequest(tx, request.id)}})};
}

} // namespace

EndedAccesses endAccessesOfSet(Transaction &tx, const domain::Caller &caller,
                               const AccessRequest &named, const AccessRequest &first)
{
    const auto covered = coveredRequests(tx, named, first);
    if (std::ranges::none_of(covered,
                             [](const auto &each) { return each.second.accessEndsAt.has_value(); }))
        return {};
    const AccessEnder by =
        caller.id == first.requesterId ? AccessEnder::Requester : AccessEnder::Approver;
    const auto mayEnd = [&](const AccessRequest &request) {
        return domain::maySee(caller, request) &&
               domain::checkMayEndAccess(request, caller).has_value();
    };
    EndedAccesses ended;
    for (const auto &[id, request] : covered) {
        if (!request.accessIsRunning.value_or(false))
            continue;
        if (mayEnd(request))
            std::ranges::move(RequestStop().endAccess(tx, request, by),
                              std::back_inserter(ended.events));
        else
            ++ended.remaining;
    }
    // Handle the reads without an access last, because accesses must be locked before requests.
    for (const auto &[id, member] : covered) {
        if (member.accessEndsAt)
            continue;
        const AccessRequest request = lockMember(tx, id);
        if (!canStillReveal(tx, request))
            continue;
        if (mayEnd(request))
            std::ranges::move(stopRead(tx, request, by), std::back_inserter(ended.events));
        else
            ++ended.remaining;
    }
    return ended;
}

} // namespace sb::services
