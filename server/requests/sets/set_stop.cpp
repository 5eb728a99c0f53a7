#include "server/requests/sets/set_stop.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_stop.h"
#include "server/requests/sets/set_repository.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::Result;
using domain::AccessRequest;
using domain::RequestStatus;
using domain::SetMember;
using storage::Transaction;

namespace {

/// Locks the set's jobs and values and returns the set. Agents can't change it until the
/// transaction ends.
domain::StoredSet frozenSetOf(Transaction &tx, const AccessRequest &member)
{
    storage::sets::lockJobsAndValues(tx, member.setId.value());
    return storage::sets::get(tx, member.setId.value());
}

QString endingOfMember(RequestStatus status)
{
    if (status == RequestStatus::Rejected)
        return u"was rejected"_s;
    return status == RequestStatus::Cancelled ? u"was withdrawn"_s : domain::toName(status);
}

} // namespace

Result<AccessRequest> requestToStop(Transaction &tx, const domain::Caller &caller,
                                    const AccessRequest &request, RequestStatus to)
{
    if (!domain::isInSetOfChanges(request) || request.isPending() || request.correctedById)
        return request;
    const domain::StoredSet set = frozenSetOf(tx, request);
    const auto first = std::ranges::find_if(set.members, &SetMember::canBeStopped);
    if (first == set.members.end())
        return request;
    if (to == RequestStatus::Cancelled && set.isFetched())
        return core::failure(core::ErrorCode::NotPending,
                             u"Too late: an agent has already fetched a value from this set and "
                             u"may have written it. An approver can still reject the rest."_s);
    if (std::ranges::find(set.members, request.id, &SetMember::id)->canBeStopped())
        return request;
    // Prefer a member that the caller can vote on, so that the voter and their team can read the
    // rejection and its reason.
    for (const SetMember &member : set.members) {
        if (to != RequestStatus::Rejected || !member.canBeStopped())
            continue;
        AccessRequest candidate = storage::requests::find(tx, member.id).value();
        if (domain::checkIsVoter(caller, candidate))
            return candidate;
    }
    return storage::requests::find(tx, first->id).value();
}

std::vector<AuditEvent> stopRestOfSet(Transaction &tx, const AccessRequest &ended, RequestStatus to)
{
    std::vector<AuditEvent> events;
    if (!domain::isInSetOfChanges(ended))
        return events;
    const domain::StoredSet set = frozenSetOf(tx, ended);
    if (set.isFetched() && (to == RequestStatus::Expired || to == RequestStatus::Failed))
        return events;
    // Use a generic cause rather than copying a rejection's reason, because a redaction wouldn't
    // find the copies.
    const QString cause = u"request in the set "_s + endingOfMember(to);
    for (const SetMember &member : set.members) {
        if (!member.canBeStopped())
            continue;
        QJsonObject metadata = RequestStop()
                                   .end(tx, storage::requests::find(tx, member.id).value(), to,
                                        u"Another %1."_s.arg(cause))
                                   .value();
        metadata.insert(u"target"_s, domain::toName(to));
        metadata.insert(u"cause"_s, QString(u"another "_s + cause));
        metadata.insert(u"set_id"_s, core::toText(set.id));
        metadata.insert(u"ended_request_id"_s, core::toText(ended.id));
        events.push_back(requestEvent(u"request.transition"_s, member.id, metadata));
    }
    return events;
}

} // namespace sb::services
