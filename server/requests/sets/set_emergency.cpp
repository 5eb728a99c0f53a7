#include "server/requests/sets/set_emergency.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/sets/set_repository.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using domain::AccessRequest;

core::Result<std::vector<AccessRequest>> requestsInEmergency(storage::Transaction &tx,
                                                             const domain::Caller &caller,
                                                             const AccessRequest &request,
                                                             const QList<QUuid> &shownIds)
{
    if (!domain::isInSetOfChanges(request))
        return std::vector{request};
    if (shownIds.isEmpty())
        return failure(ErrorCode::WrongState,
                       u"This request is part of a set, which needs one emergency approval for all "
                       u"its requests. Use POST /api/v1/decisions."_s);
    QList<QUuid> neededIds;
    for (const domain::SetMember &member : storage::sets::get(tx, *request.setId).members) {
        if (member.needsApproval())
            neededIds.append(member.id);
    }
    auto found = storage::requests::findMany(tx, {neededIds.begin(), neededIds.end()});
    std::vector<AccessRequest> covered;
    for (const QUuid &id : std::as_const(neededIds)) {
        // The caller may not be allowed to see this member, so the error reveals nothing about it.
        if (!domain::checkMayUseEmergency(caller, covered.emplace_back(found.take(id))))
            return failure(ErrorCode::NotEligible,
                           u"Emergency approval must cover every request in this set that still "
                           u"needs approval, but you cannot give it for all of them."_s);
    }
    if (!neededIds.contains(request.id) || !std::ranges::is_permutation(neededIds, shownIds))
        return failure(ErrorCode::PreconditionFailed,
                       u"An emergency approval must list exactly the requests in this set that "
                       u"still need approval. Review the set again."_s,
                       u"/request_ids"_s);
    return covered;
}

} // namespace sb::services
