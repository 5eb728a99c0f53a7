#include "server/requests/sets/set_rules.h"

#include "server/requests/decide/approval_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_state.h"
#include "server/requests/values/database_user_rules.h"
#include "shared/api/later_text.h"

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

namespace {

/// Returns an InvalidValue error that points at the body field that put the request into a set.
core::Failure setMembershipError(const api::AccessRequest &request, const QString &why)
{
    const QString pointer = request.correctsId                                 ? u"/corrects_id"_s
                            : request.setId.value_or(request.id) == request.id ? u"/set_size"_s
                                                                               : u"/set_id"_s;
    return failure(ErrorCode::InvalidValue, why, pointer);
}

} // namespace

core::Result<void> checkSetFields(const api::AccessRequest &request)
{
    if (!request.setSize)
        return {};
    const auto refuse = [](const QString &why) {
        return failure(ErrorCode::InvalidValue, why, u"/set_size"_s);
    };
    if (request.setId)
        return refuse(u"Send “set_size” with the first request of a set, and only “set_id” with "
                      u"the others."_s);
    if (request.correctsId)
        return refuse(u"A correction cannot start a set."_s);
    if (*request.setSize < api::minSetSize || *request.setSize > api::maxSetSize)
        return refuse(
            u"A set must have %1 to %2 requests."_s.arg(api::minSetSize).arg(api::maxSetSize));
    return {};
}

core::Result<void> checkCanBeInSet(const api::AccessRequest &request)
{
    if (request.isSigned())
        return setMembershipError(request,
                                  u"Requests for locked secrets cannot be part of a set."_s);
    if (request.deletesOrRestores())
        return setMembershipError(request,
                                  u"Delete and restore requests cannot be part of a set."_s);
    if (createsDatabaseUser(request))
        return setMembershipError(request,
                                  u"Requests for database users cannot be part of a set."_s);
    if (!request.askedValues.empty())
        return setMembershipError(
            request, u"A request in a set cannot ask someone else to enter a value."_s);
    return {};
}

core::Result<void> checkMatchesMember(const api::AccessRequest &request,
                                      const api::AccessRequest &member, core::Timestamp now)
{
    if (request.type != member.type)
        return setMembershipError(request, u"A set cannot contain both changes and reads."_s);
    if (request.storeId != member.storeId)
        return setMembershipError(request, u"All secrets in a set must be in the same store."_s);
    if (request.projectId != member.projectId || request.environment != member.environment ||
        request.environmentType != member.environmentType)
        return setMembershipError(request,
                                  u"All secrets in a set must be in the same environment."_s);
    // The time may be omitted once the set's scheduled time has passed, because a past time can't
    // be submitted again.
    if (request.notBefore != member.notBefore &&
        (request.notBefore || api::waitsUntil(member, now)))
        return setMembershipError(request,
                                  u"All changes in a set must be scheduled for the same time."_s);
    return {};
}

core::Result<void> checkHasRoom(const StoredSet &set)
{
    // A read that needs no approval can finish or fail before the next one is submitted, so that
    // doesn't end a set of reads.
    const auto endsSet = [&](const SetMember &member) {
        return set.isOfChanges ? !member.isPending()
                               : member.status == RequestStatus::Rejected ||
                                     member.status == RequestStatus::Cancelled ||
                                     member.status == RequestStatus::Expired;
    };
    if (set.isFull())
        return failure(ErrorCode::WrongState,
                       u"This set already has all %1 of its requests."_s.arg(set.size));
    if (std::ranges::any_of(set.members, endsSet))
        return failure(ErrorCode::WrongState, u"This set has ended. Submit a new one."_s);
    return {};
}

core::Result<void> checkIsFull(int submitted, int size)
{
    if (submitted == size)
        return {};
    return failure(ErrorCode::WrongState,
                   u"This set cannot be approved until all its requests have been submitted (%1 of "
                   u"%2 so far)."_s.arg(submitted)
                       .arg(size));
}

bool needsVotes(const api::AccessRequest &request)
{
    return !request.set || (request.set->isFull() && !request.waitsForSet.value_or(false));
}

void adjustActions(AccessRequest &member, const StoredSet &set, const Caller &caller)
{
    if (!set.isOfChanges || member.correctedById || member.isPending())
        return;
    const bool canBeStopped = std::ranges::any_of(set.members, &SetMember::canBeStopped);
    member.mayCorrect = false;
    member.mayReject = canBeStopped && checkIsVoter(caller, member);
    member.mayCancel = canBeStopped && !set.isFetched() && checkActsAsRequester(caller) &&
                       checkMayCancel(member, caller);
}

} // namespace sb::domain
