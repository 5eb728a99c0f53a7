#include "server/requests/request_permissions.h"

#include "server/inventory/team_rule.h"
#include "server/requests/decide/emergency_rules.h"
#include "shared/model/permission.h"

using namespace Qt::StringLiterals;

namespace sb::domain {

bool seesOwnRequests(const Caller &user)
{
    return user.mayUse(model::permissions::secretRequest) ||
           user.mayUse(model::permissions::secretApprove);
}

RequestAudience audienceOf(const AccessRequest &request)
{
    return {.requesterId = request.requesterId,
            .place = placeOf(request),
            .emergencyRoleId = request.snapshot.emergencyRoleId,
            .isPending = request.isPending(),
            .emergencyUserId =
                request.emergency ? std::optional(request.emergency->userId) : std::nullopt};
}

bool maySeeOthersRequests(const Caller &user, const ScopeTarget &place)
{
    return user.holdsGlobally(model::permissions::requestReadAll) ||
           holdsFor(user, model::permissions::secretApprove, place);
}

bool maySee(const Caller &user, const RequestAudience &request)
{
    const bool isUser = user.kind == IdentityKind::Person || user.kind == IdentityKind::Service;
    return isUser && ((user.id == request.requesterId && seesOwnRequests(user)) ||
                      maySeeOthersRequests(user, request.place) ||
                      ((request.isPending || request.emergencyUserId == user.id) &&
                       holdsEmergencyRole(user, request.emergencyRoleId, request.place)));
}

bool maySee(const Caller &user, const AccessRequest &request)
{
    return maySee(user, audienceOf(request));
}

void hideUndo(const Caller &user, api::AccessRequest &request, std::optional<bool> isTeammate)
{
    if (!request.undo || request.undo->requesterId == user.id ||
        maySeeOthersRequests(user, placeOf(request)))
        return;
    if (isTeammate.value_or(isOnTeam(user, placeOf(request))))
        request.undo->requestId.reset();
    else
        request.undo = api::Undo{.at = request.undo->at};
}

core::Result<void> checkMayRequest(const Caller &user, const ScopeTarget &place)
{
    if (!holdsFor(user, model::permissions::secretRequest, place))
        return core::failure(core::ErrorCode::MissingPermission,
                             u"You need the permission secret.request for this secret."_s);
    return {};
}

core::Result<void> checkActsAsRequester(const Caller &user)
{
    if (!user.mayUse(model::permissions::secretRequest))
        return core::failure(core::ErrorCode::MissingPermission,
                             u"This API token does not have the secret.request permission."_s);
    return {};
}

bool maySeeRollout(const Caller &user, const QUuid &requesterId)
{
    return user.id == requesterId && checkActsAsRequester(user);
}

} // namespace sb::domain
