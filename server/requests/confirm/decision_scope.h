// Which requests a decision can cover.
#pragma once

#include "server/platform/common/caller.h"
#include "server/requests/confirm/decision_facts.h"
#include "shared/core/result.h"

namespace sb::domain {

/// Checks that one confirmation may cover all of these requests. Fails with InvalidValue.
[[nodiscard]] core::Result<void> checkTogether(DecisionAction action,
                                               const std::vector<AccessRequest> &named);

/// Keeps the named candidates, and fills up with the oldest routine ones that the caller can
/// decide. `whyNot` must be set.
void keepRoutine(DecisionFacts &facts);

/// Sets `whyNot` of each candidate. With `isOnlyNamed`, the others are left out, unless the action
/// is all or none.
void markDecidable(DecisionFacts &facts, const Caller &caller, bool isOnlyNamed);

/// Whether the action would give the request all the approvals that it needs.
[[nodiscard]] bool isLastApproval(DecisionAction action, const Candidate &candidate);

/// Whether the action would start the writes of a set of changes, if it covers all that it can.
[[nodiscard]] bool releasesSet(const DecisionFacts &facts);

/// Whether the caller has voted on the request.
[[nodiscard]] bool hasVoted(const AccessRequest &request, const QUuid &callerId);

} // namespace sb::domain
