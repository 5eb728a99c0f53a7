#include "server/requests/decide/emergency_rules.h"

#include "server/platform/common/scope_match.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/values/asked_value_rules.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;

bool hasPersonalLogin(const Caller &actor)
{
    return actor.kind == IdentityKind::Person && !actor.tokenId;
}

bool holdsEmergencyRole(const Caller &actor, const std::optional<QUuid> &roleId,
                        const ScopeTarget &place)
{
    return hasPersonalLogin(actor) && std::ranges::any_of(actor.grants, [&](const Grant &grant) {
               return grant.roleId == roleId && scopeCovers(grant.scope, place);
           });
}

bool holdsEmergencyRole(const Caller &actor, const AccessRequest &request)
{
    return holdsEmergencyRole(actor, request.snapshot.emergencyRoleId, placeOf(request));
}

core::Result<void> checkMayUseEmergency(const Caller &actor, const AccessRequest &request)
{
    if (!request.isPending())
        return failure(ErrorCode::NotPending,
                       u"This request is already %1."_s.arg(toName(request.status)));
    if (request.deletesSecret)
        return failure(
            ErrorCode::NotEligible,
            u"Deletions are not eligible for emergency approval and require the usual approvals."_s);
    if (!request.snapshot.emergencyRoleId)
        return failure(ErrorCode::NotEligible,
                       u"This request requires the usual approvals because its workflow had no "
                       u"emergency role when it was submitted."_s);
    if (!hasPersonalLogin(actor))
        return failure(
            ErrorCode::NotEligible,
            u"Emergency approval requires a recent interactive login. API tokens are not allowed."_s);
    if (!holdsEmergencyRole(actor, request))
        return failure(
            ErrorCode::NotEligible,
            u"Only people with the %1 role for this secret can give emergency approval."_s.arg(
                core::quoted(request.snapshot.emergencyRoleName)));
    return checkHasValues(request);
}

std::int64_t emergencyLoginSeconds(const Snapshot &snapshot)
{
    constexpr qint64 oldest = 300;
    return snapshot.freshLoginSeconds > 0 ? std::min(snapshot.freshLoginSeconds, oldest) : oldest;
}

core::Result<void> checkMayReview(const Caller &actor, const AccessRequest &request)
{
    if (!request.isToReview())
        return failure(
            ErrorCode::WrongState,
            request.emergency
                ? u"This request has already been reviewed."_s
                : u"This request did not use emergency approval, so there is nothing to review."_s);
    if (actor.id == request.emergency->userId || actor.id == request.requesterId)
        return failure(ErrorCode::SelfApproval,
                       u"You created or approved this request, so someone else must review it."_s);
    return checkIsVoter(actor, request);
}

} // namespace sb::domain
