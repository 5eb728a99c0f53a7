// Sentences that explain which policy applies to a request.
#pragma once

#include "shared/api/explanation.h"

namespace sb::console {

/// Names the policy, its workflow and the number of approvals, and whether the requester may
/// approve.
[[nodiscard]] QString ruleText(const api::Explanation &explanation);
/// Returns e.g. `1 of 2 matching agents online`.
[[nodiscard]] QString agentsText(const api::AgentCount &agents);
/// Returns e.g. `Ann (admin), Abe (approver)`, or `nobody`.
[[nodiscard]] QString approversText(const api::Explanation &explanation);
/// Says who can approve in an emergency. Empty if the workflow has no role for that.
[[nodiscard]] QString emergencyApproversText(const api::Explanation &explanation);

} // namespace sb::console
