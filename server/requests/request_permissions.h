// Permission checks for viewing and making requests (invariant S9).
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// False for an API token whose permissions have nothing to do with requests.
bool seesOwnRequests(const Caller &user);

/// The part of a request that decides who may see it.
struct RequestAudience
{
    QUuid requesterId = {};
    ScopeTarget place = {};
    std::optional<QUuid> emergencyRoleId = {};
    bool isPending = false;
    /// Who has approved it in an emergency.
    std::optional<QUuid> emergencyUserId = {};
};

RequestAudience audienceOf(const AccessRequest &request);

/// Returns whether the user may see the request. The requester may. So may a holder of
/// request.read_all, or of a secret.approve that covers the request. A holder of its emergency role
/// may while it is pending, or after using it. Routes return 404 for all others.
bool maySee(const Caller &user, const RequestAudience &request);
bool maySee(const Caller &user, const AccessRequest &request);

/// Fails with 403 missing_permission unless a secret.request grant of the user covers the place.
core::Result<void> checkMayRequest(const Caller &user, const ScopeTarget &place);

/// Checks that an API token includes secret.request. Without it, the token may not use the
/// requester's rights on existing requests. Fails with 403 missing_permission.
core::Result<void> checkActsAsRequester(const Caller &user);

/// Returns whether the user may see the rollout of a patch. Only the requester may. Every route
/// that returns rollouts uses this rule.
bool maySeeRollout(const Caller &user, const QUuid &requesterId);

/// Leaves only the time of an undo that the user may not see. It has the place of its request.
void hideUndo(const Caller &user, api::AccessRequest &request);

} // namespace sb::domain
