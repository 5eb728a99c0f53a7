// Tells callers whether they may approve in an emergency or close its review, and why not
// (invariant S1). The SQL functions sb_may_use_emergency and sb_may_review have the last word.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Emergencies are not for service accounts and API tokens.
[[nodiscard]] bool hasPersonalLogin(const Caller &actor);

/// Returns whether a person with a login has a grant of the emergency role that covers the request.
[[nodiscard]] bool holdsEmergencyRole(const Caller &actor, const std::optional<QUuid> &roleId,
                                      const ScopeTarget &place);
[[nodiscard]] bool holdsEmergencyRole(const Caller &actor, const AccessRequest &request);

/// Fails with NotEligible or NotPending.
[[nodiscard]] core::Result<void> checkMayUseEmergency(const Caller &actor,
                                                      const AccessRequest &request);

/// Returns how old the login may be for an emergency, in seconds. Never 0.
[[nodiscard]] std::int64_t emergencyLoginSeconds(const Snapshot &snapshot);

/// Fails with WrongState without an open review, with SelfApproval for the requester and for
/// whoever has used the emergency, and with NotEligible for others who could not have voted.
[[nodiscard]] core::Result<void> checkMayReview(const Caller &actor, const AccessRequest &request);

} // namespace sb::domain
