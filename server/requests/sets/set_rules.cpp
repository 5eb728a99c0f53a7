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

core::Failure setMembershipError(const api::AccessRequest &request, const QString &why)
{
    return request.correctsId ? failure(ErrorCode::InvalidValue, why, u"/corrects_id"_s)
                              : failure(ErrorCode::InvalidValue, why);
}

/// Compares two requests for the same store. An unknown mount may turn out to be the other one's.
bool mayBeForSameSecret(const api::AccessRequest &one, const api::AccessRequest &other)
{
    return one.effectiveRef == other.effectiveRef &&
           (!one.kvMount || !other.kvMount || one.kvMount == other.kvMount);
}

} // namespace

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
    // In a dry run, a store that awaits its first agent may have no ID yet.
    if (request.storeId != member.storeId ||
        (!request.storeId && request.clusterName != member.clusterName))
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

core::Result<void> checkMayJoin(const api::AccessRequest &request,
                                std::span<const AccessRequest> earlier, core::Timestamp now)
{
    if (auto fits = checkCanBeInSet(request); !fits || earlier.empty())
        return fits;
    if (auto same = checkMatchesMember(request, earlier.front(), now); !same)
        return same;
    if (std::ranges::any_of(earlier, [&](const AccessRequest &member) {
            return mayBeForSameSecret(request, member);
        }))
        return failure(ErrorCode::InvalidValue, u"This secret is already part of the set."_s,
                       request.undoesId ? u"/undoes_id"_s : u"/target_secret_ref"_s);
    return {};
}

bool needsVotes(const api::AccessRequest &request)
{
    return !request.waitsForSet.value_or(false);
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
