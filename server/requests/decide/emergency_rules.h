// Checks whether a caller may approve in an emergency or close its review, and explains why not
// (invariant S1). The SQL functions sb_may_use_emergency and sb_may_review are authoritative.
#pragma once

#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/access_request.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Service accounts and API tokens cannot be used for emergencies.
[[nodiscard]] bool hasPersonalLogin(const Caller &actor);

/// Returns whether the caller has a personal login and a grant of the emergency role that covers
/// the request.
[[nodiscard]] bool holdsEmergencyRole(const Caller &actor, const std::optional<QUuid> &roleId,
                                      const ScopeTarget &place);
[[nodiscard]] bool holdsEmergencyRole(const Caller &actor, const AccessRequest &request);

/// Fails with NotEligible or NotPending.
[[nodiscard]] core::Result<void> checkMayUseEmergency(const Caller &actor,
                                                      const AccessRequest &request);

/// Returns the maximum login age for an emergency approval, in seconds. Never 0.
[[nodiscard]] std::int64_t emergencyLoginSeconds(const Snapshot &snapshot);

/// Fails with WrongState if no review is open, SelfApproval for the requester and the emergency
/// approver, and NotEligible for anyone else who could not have voted.
[[nodiscard]] core::Result<void> checkMayReview(const Caller &actor, const AccessRequest &request);

} // namespace sb::domain
