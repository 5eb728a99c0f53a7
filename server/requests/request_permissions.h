// Permission checks for viewing and making requests (invariant S9).
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// False for an API token whose permissions have nothing to do with requests.
bool seesOwnRequests(const Caller &user);

/// The request fields that determine who may see it.
struct RequestAudience
{
    QUuid requesterId = {};
    ScopeTarget place = {};
    std::optional<QUuid> emergencyRoleId = {};
    bool isPending = false;
    /// The user who approved it in an emergency.
    std::optional<QUuid> emergencyUserId = {};
};

RequestAudience audienceOf(const AccessRequest &request);

/// Returns whether the user may see everyone's requests for the secret at this place.
bool maySeeOthersRequests(const Caller &user, const ScopeTarget &place);

/// Returns whether the user may see the request. It is visible to the requester, to anyone with
/// request.read_all, and to anyone with a secret.approve grant that covers it. Users with its
/// emergency role can see it while it is pending, or after they have used the role on it. Routes
/// return 404 for everyone else.
bool maySee(const Caller &user, const RequestAudience &request);
bool maySee(const Caller &user, const AccessRequest &request);

/// Fails with 403 missing_permission unless the user has a secret.request grant that covers the
/// place.
core::Result<void> checkMayRequest(const Caller &user, const ScopeTarget &place);

/// Checks that an API token includes secret.request. Without it, the token may not use the
/// requester's rights on existing requests. Fails with 403 missing_permission.
core::Result<void> checkActsAsRequester(const Caller &user);

/// Returns whether the user may see the rollout of a patch. Only the requester may. Every route
/// that returns rollouts uses this rule.
bool maySeeRollout(const Caller &user, const QUuid &requesterId);

/// If the user may not see the request's undo, clears everything about the undo except its time
/// and, for the secret's team, its requester. An undo is for the same secret as its request, so the
/// same grants apply. Pass `isTeammate` if the secret's current place is known.
void hideUndo(const Caller &user, api::AccessRequest &request, std::optional<bool> isTeammate = {});

} // namespace sb::domain
