#include "server/requests/sets/set_access.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_state.h"
#include "server/requests/request_stop.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/values/timed_access_rules.h"

#include <map>

namespace sb::services {

using namespace Qt::StringLiterals;
using domain::AccessRequest;
using domain::RequestStatus;
using storage::Transaction;

namespace {

/// Returns the first request of each access. They're sorted by ID, so that concurrent calls lock
/// them in the same order.
std::map<QUuid, AccessRequest> firstRequestsOfSets(Transaction &tx, const AccessRequest &named,
                                                   const AccessRequest &first)
{
    // A command that runs again during its access submits a new set, made of repeat reveals.
    QSet<QUuid> setIds;
    for (const auto &setId : {named.setId, first.setId}) {
        if (setId)
            setIds.insert(*setId);
    }
    std::map<QUuid, AccessRequest> found{{first.id, first}};
    for (const domain::StoredSet &set : storage::sets::findMany(tx, setIds)) {
        for (const domain::SetMember &member : set.members) {
            auto request = storage::requests::find(tx, member.id);
            if (request && request->accessRequestId)
                request = storage::requests::find(tx, *request->accessRequestId);
            if (request)
                found.emplace(request->id, *request);
        }
    }
    return found;
}

bool canStartAccess(const AccessRequest &request)
{
    return request.accessSeconds && !request.accessEndsAt &&
           domain::mayTransition(request.type, request.status, RequestStatus::Rejected);
}

/// Stops a request before its first reveal starts the access.
std::vector<AuditEvent> stopUnstartedAccess(Transaction &tx, const QUuid &id, AccessEnder by)
{
    const AccessRequest request = storage::requests::findForUpdate(tx, id).value();
    const auto to =
        by == AccessEnder::Requester ? RequestStatus::Cancelled : RequestStatus::Rejected;
    if (canStartAccess(request)) {
        if (auto metadata = RequestStop().end(tx, request, to, u"Access was ended."_s)) {
            metadata->insert(u"target"_s, domain::toName(to));
            metadata->insert(u"cause"_s, u"access ended"_s);
            return {requestEvent(u"request.transition"_s, id, *metadata)};
        }
    }
    // A concurrent reveal may have started the access after all.
    return RequestStop().endAccess(tx, request, by);
}

} // namespace

EndedAccesses endAccessesOfSet(Transaction &tx, const domain::Caller &caller,
                               const AccessRequest &named, const AccessRequest &first)
{
    const AccessEnder by =
        caller.id == first.requesterId ? AccessEnder::Requester : AccessEnder::Approver;
    EndedAccesses ended;
    std::vector<QUuid> unstarted;
    for (const auto &[id, request] : firstRequestsOfSets(tx, named, first)) {
        const bool isRunning = request.accessIsRunning.value_or(false);
        if (!isRunning && !canStartAccess(request))
            continue;
        if (!domain::maySee(caller, request) || !domain::checkMayEndAccess(request, caller))
            ++ended.remaining;
        else if (isRunning)
            std::ranges::move(RequestStop().endAccess(tx, request, by),
                              std::back_inserter(ended.events));
        else
            unstarted.push_back(id);
    }
    if (ended.events.empty())
        return ended;
    // These come last, because accesses are locked before requests.
    for (const QUuid &id : unstarted)
        std::ranges::move(stopUnstartedAccess(tx, id, by), std::back_inserter(ended.events));
    return ended;
}

} // namespace sb::services
